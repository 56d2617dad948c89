/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.cluster.internal.maps.fallback.MapToGossipFallbackCoordinator;
import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.maps.replication.MapReplicator;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Forwards cluster events to the replica and the fallback. Confined to the context of the node. */
final class MapClusterEventForwarder {
    private final NodeIdentity self;
    private final Map<NodeIdentity, GossipedReplicationPeerInfo> others;
    private final MapReplicator replica;
    private final MapToGossipFallbackCoordinator fallback;

    /** This class maintains {@code others}, of which the fallback has a view. */
    MapClusterEventForwarder(
            NodeIdentity self,
            Map<NodeIdentity, GossipedReplicationPeerInfo> others,
            MapReplicator replica,
            MapToGossipFallbackCoordinator fallback) {
        this.self = self;
        this.others = others;
        this.replica = replica;
        this.fallback = fallback;
    }

    void begin(ClusterSnapshot snapshot, long nowMillis) {
        for (MemberSnapshot listed : snapshot.members()) {
            if (!listed.identity().equals(self)) {
                GossipedReplicationPeerInfo member = member(listed.identity(), nowMillis);
                member.setLive(listed.state() == MemberState.LIVE, nowMillis);
                listed.node().entries().forEach(entry -> keyChanged(member, KeyChange.of(entry)));
            }
        }
        update();
    }

    void changed(List<ClusterEvent> events, long nowMillis) {
        boolean isRelevant = false;
        for (ClusterEvent event : events) {
            if (!event.identity().equals(self)) {
                isRelevant |= apply(event, member(event.identity(), nowMillis), nowMillis);
            }
        }
        if (isRelevant) {
            update();
        }
    }

    private GossipedReplicationPeerInfo member(NodeIdentity identity, long nowMillis) {
        return others.computeIfAbsent(identity, absent -> new GossipedReplicationPeerInfo(identity, nowMillis));
    }

    /** {@return whether the event may have changed which members replicate the maps, or how} */
    private boolean apply(ClusterEvent event, GossipedReplicationPeerInfo member, long nowMillis) {
        if (event instanceof ClusterEvent.KeysChanged keys) {
            return keysChanged(member, keys);
        }
        if (event instanceof ClusterEvent.MemberAlive) {
            boolean isNew = !member.wasLive();
            member.setLive(true, nowMillis);
            if (isNew) {
                fallback.importAll(member);
            }
        } else if (!(event instanceof ClusterEvent.MemberJoined)) {
            member.setLive(false, nowMillis);
        }
        if (event instanceof ClusterEvent.MemberRemoved) {
            others.remove(member.identity());
            fallback.forget(member);
            replica.disconnect(member.identity());
        }
        return true;
    }

    private boolean keysChanged(GossipedReplicationPeerInfo member, ClusterEvent.KeysChanged keys) {
        boolean isRelevant = false;
        if (keys.reset()) {
            fallback.forget(member);
            // A reset without keys means that its signer was removed. After other resets, the keys arrive again.
            if (keys.changes().isEmpty() && keys.maxVersion() != 0) {
                member.clearKeys();
                replica.disconnect(member.identity());
                isRelevant = true;
            }
        }
        for (KeyChange change : keys.changes()) {
            isRelevant |= keyChanged(member, change);
        }
        return isRelevant;
    }

    private boolean keyChanged(GossipedReplicationPeerInfo member, KeyChange change) {
        boolean isGone = change.kind() == KeyChange.Kind.DELETED || change.kind() == KeyChange.Kind.EXPIRED;
        String value = isGone ? null : change.value();
        fallback.keyChanged(member, change.key(), value);
        return member.keyChanged(change.key(), value);
    }

    private void update() {
        replica.setLivePeers(others.values().stream()
                .filter(member -> member.isPresent() && member.replicates())
                .map(GossipedReplicationPeerInfo::identity)
                .collect(Collectors.toSet()));
        others.values().stream()
                .filter(GossipedReplicationPeerInfo::isReady)
                .forEach(member -> replica.peerIsReady(member.identity()));
        fallback.review();
    }
}
