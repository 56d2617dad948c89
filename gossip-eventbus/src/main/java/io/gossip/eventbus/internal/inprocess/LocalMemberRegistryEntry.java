/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.eventbus.GossipService;
import io.gossip.transport.GossipNode;
import io.gossip.transport.StreamTransport;
import org.jspecify.annotations.Nullable;

/**
 * A member's entry in the {@link VertxLocalMemberRegistry}, through which other code in the same Vert.x instance reaches
 * its service, its snapshots and its connection settings.
 *
 * @param service handles the calls to the member; null if it only publishes snapshots
 * @param node for the operations that the service does not offer; null if the snapshots do not come from a node
 * @param streams carries direct messages; null for TCP
 */
public record LocalMemberRegistryEntry(
        InProcessSnapshotPublisher snapshots,
        @Nullable GossipService service,
        @Nullable GossipNode node,
        @Nullable StreamTransport streams) {}
