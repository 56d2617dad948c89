/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.cluster.internal.maps.MapHealthCheck;
import io.gossip.cluster.internal.maps.MapReplicationRuntime;
import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.MemberVitals;
import io.gossip.core.identity.NodeIdentity;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a serving member that a starting one hears by gossip, but cannot reach on the peer port.
 *
 * <p>A member that has just died or frozen is live and unreachable too, until the failure detector's verdict. So a port counts as blocked
 * only if the member's heartbeat has risen since it became unreachable.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class PeerPortWatch {
    private final MapReplicationRuntime maps;

    /** The heartbeat of each unreachable member when it became so. */
    private final Map<NodeIdentity, Long> heartbeats = new HashMap<>();

    private final Set<NodeIdentity> refusing = new HashSet<>();
    private boolean hasLogged;

    PeerPortWatch(MapReplicationRuntime maps) {
        this.maps = maps;
    }

    /** Exempts members that refuse this one's connections for a known reason. */
    void exempt(List<NodeIdentity> members) {
        refusing.addAll(members);
    }

    /** {@return the error that names a blocked port, if there is one} The first one is logged, because the start now waits for it. */
    Optional<String> poll(ClusterAccess access) {
        List<NodeIdentity> unreachable = maps.replica().status().unreachablePeers();
        heartbeats.keySet().retainAll(unreachable);
        Optional<String> error = Optional.empty();
        for (MemberVitals vitals : unreachable.isEmpty() ? List.<MemberVitals>of() : access.vitals()) {
            GossipedReplicationPeerInfo peer = maps.member(vitals.identity());
            if (peer != null && unreachable.contains(peer.identity()) && !refusing.contains(peer.identity())) {
                long first = heartbeats.computeIfAbsent(peer.identity(), identity -> vitals.heartbeat());
                if (error.isEmpty() && vitals.heartbeat() != first && peer.serves()) {
                    error = Optional.of(describe(peer) + ", and start this member again");
                    logOnce(peer);
                }
            }
        }
        return error;
    }

    /** {@return whether a member was live and unreachable at the last poll, for whatever reason} */
    boolean isUnreachable(NodeIdentity member) {
        return heartbeats.containsKey(member);
    }

    private void logOnce(GossipedReplicationPeerInfo peer) {
        if (!hasLogged) {
            hasLogged = true;
            ClusterManagerStatusRecorder.LOG.log(
                    Level.WARNING,
                    "The start waits for up to " + JoinSync.BLOCKED_MILLIS / 1_000 + " s, because " + describe(peer));
        }
    }

    private static String describe(GossipedReplicationPeerInfo peer) {
        return "member " + peer.identity().nodeId() + " serves and responds to gossip, but is unreachable at "
                + MapHealthCheck.peerPort(peer)
                + ". Make sure that peer-port is fixed and open between all data members";
    }
}
