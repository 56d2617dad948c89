/* SPDX-License-Identifier: Apache-2.0 */
/**
 * A Vert.x cluster manager based on gossip, with the clustered event bus, shared maps, routing by key, a health check
 * and meters. Start with {@link io.gossip.cluster.GossipClusterManager}.
 *
 * <p>Each member publishes its event bus address and its consumers in reserved keys of its own. No member writes on
 * behalf of another.
 */
@NullMarked
package io.gossip.cluster;

import org.jspecify.annotations.NullMarked;
