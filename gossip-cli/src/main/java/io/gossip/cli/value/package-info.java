/* SPDX-License-Identifier: Apache-2.0 */
/** Parsers for the values of command-line options. */
@NullMarked
package io.gossip.cli.value;

import org.jspecify.annotations.NullMarked;
