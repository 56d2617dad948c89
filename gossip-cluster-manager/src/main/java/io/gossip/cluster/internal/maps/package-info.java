/* SPDX-License-Identifier: Apache-2.0 */
/** Runs the eventually consistent maps on a node, by connecting their state machines to clocks, sockets and gossip. */
@NullMarked
package io.gossip.cluster.internal.maps;

import org.jspecify.annotations.NullMarked;
