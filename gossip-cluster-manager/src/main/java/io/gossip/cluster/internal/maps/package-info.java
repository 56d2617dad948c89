/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Runs the eventually consistent maps on a node, by connecting their state machines to clocks, sockets and gossip. It also
 * keeps members from serving one name as both a consistent and an eventually consistent map.
 */
@NullMarked
package io.gossip.cluster.internal.maps;

import org.jspecify.annotations.NullMarked;
