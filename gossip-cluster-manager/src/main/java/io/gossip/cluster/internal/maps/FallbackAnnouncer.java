/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.cluster.internal.maps.fallback.MapToGossipFallbackCoordinator;
import io.gossip.cluster.internal.maps.replication.MapReplicator;
import io.gossip.cluster.internal.maps.replication.ReplicationGossipKeys;
import io.gossip.cluster.internal.status.ControlKeyWriter;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.RefusedWriteException;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the control keys of the gossip fallback up to date.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class FallbackAnnouncer {
    /** The time for which a sync request or a response is sent to its receivers directly, ahead of the gossip rounds. */
    private static final Duration DELIVERY_TIME = Duration.ofSeconds(5);

    private final GossipNode node;
    private final ControlKeyWriter controlKeys;
    private final MapReplicator replica;
    private final MapToGossipFallbackCoordinator fallback;
    private final long limitBytes;

    private Optional<String> unreachable = Optional.empty();
    private Optional<String> published = Optional.empty();
    private Map<NodeIdentity, Long> responses = Map.of();

    FallbackAnnouncer(
            GossipNode node,
            ControlKeyWriter controlKeys,
            MapReplicator replica,
            MapToGossipFallbackCoordinator fallback,
            long limitBytes) {
        this.node = node;
        this.controlKeys = controlKeys;
        this.replica = replica;
        this.fallback = fallback;
        this.limitBytes = limitBytes;
    }

    /** Writes the keys that have changed, after the current step of the node. */
    void review() {
        List<NodeIdentity> peers = replica.status().unreachablePeers();
        long request = replica.syncRequest();
        Optional<String> value = peers.isEmpty()
                ? Optional.empty()
                : Optional.of(ReplicationGossipKeys.unreachableValue(peers, limitBytes)
                        + ReplicationGossipKeys.requestSuffix(request));
        if (!value.equals(unreachable)) {
            unreachable = value;
            node.withState(access -> {
                set(access, ReplicationGossipKeys.UNREACHABLE_KEY, value, request == 0 ? Set.of() : Set.copyOf(peers));
                return null;
            });
        }
        if (!fallback.publishedValue().equals(published)) {
            node.withState(access -> {
                announcePublished(access);
                return null;
            });
        }
    }

    /** Renews the checksum in the responses. Under steady writes, it matches only if it travels with the entries. */
    void entriesChanged(ClusterAccess access) {
        if (!fallback.fulfilledRequests().isEmpty()) {
            announcePublished(access);
        }
    }

    private void announcePublished(ClusterAccess access) {
        Optional<String> value = fallback.publishedValue();
        if (!value.equals(published)) {
            boolean hasNewResponse = !responses
                    .entrySet()
                    .containsAll(fallback.fulfilledRequests().entrySet());
            published = value;
            responses = Map.copyOf(fallback.fulfilledRequests());
            set(access, ReplicationGossipKeys.PUBLISHED_KEY, value, hasNewResponse ? responses.keySet() : Set.of());
        }
    }

    private void set(ClusterAccess access, String key, Optional<String> value, Set<NodeIdentity> receivers) {
        try {
            long version = controlKeys.set(access, key, value);
            if (!receivers.isEmpty()) {
                node.awaitKnown(version, receivers, DELIVERY_TIME);
            }
        } catch (RefusedWriteException stateFull) {
            // The writer of the control keys reports that, and retries.
        }
    }
}
