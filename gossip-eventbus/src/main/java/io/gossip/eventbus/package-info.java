/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The API for embedding a cluster member in a Vert.x application. {@link io.gossip.eventbus.GossipVerticle} runs the
 * member, {@link io.gossip.eventbus.GossipService} reads and writes keys, {@link io.gossip.eventbus.ClusterView}
 * reports changes, and {@link io.gossip.eventbus.ServiceRegistry} provides service discovery.
 */
@NullMarked
package io.gossip.eventbus;

import org.jspecify.annotations.NullMarked;
