/* SPDX-License-Identifier: Apache-2.0 */
/** Tests of console output. */
@NullMarked
package io.gossip.cli.console;

import org.jspecify.annotations.NullMarked;
