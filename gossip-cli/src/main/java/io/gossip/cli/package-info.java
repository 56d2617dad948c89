/* SPDX-License-Identifier: Apache-2.0 */
/** The entry point and the command tree of the {@code gossip} program. */
@NullMarked
package io.gossip.cli;

import org.jspecify.annotations.NullMarked;
