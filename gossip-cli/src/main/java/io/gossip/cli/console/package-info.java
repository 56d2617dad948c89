/* SPDX-License-Identifier: Apache-2.0 */
/** Console input and output: the standard streams, tables and one-line error messages. */
@NullMarked
package io.gossip.cli.console;

import org.jspecify.annotations.NullMarked;
