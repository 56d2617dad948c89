/* SPDX-License-Identifier: Apache-2.0 */
/**
 * A cluster member on Vert.x: {@link io.gossip.transport.GossipNode} runs the gossip engine over a
 * {@link io.gossip.transport.Transport}, and makes no protocol decisions itself.
 */
@NullMarked
package io.gossip.transport;

import org.jspecify.annotations.NullMarked;
