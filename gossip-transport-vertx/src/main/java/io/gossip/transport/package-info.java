/* SPDX-License-Identifier: Apache-2.0 */
/**
 * A cluster member on Vert.x: {@link io.gossip.transport.GossipNode} runs the gossip engine over a
 * {@link io.gossip.transport.Transport}. The engine makes the decisions of the gossip protocol. Those of the life line
 * and of encryption are made in the node.
 */
@NullMarked
package io.gossip.transport;

import org.jspecify.annotations.NullMarked;
