/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.cluster.internal.maps.MapHealthCheck;
import io.gossip.cluster.internal.maps.MapReplicationRuntime;
import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.core.identity.NodeIdentity;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a serving member that a starting one hears by gossip, but cannot reach on the peer port.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class PeerPortWatch {
    private final MapReplicationRuntime maps;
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
    Optional<String> poll() {
        for (NodeIdentity blocked : maps.replica().status().blockedPeers()) {
            GossipedReplicationPeerInfo peer = maps.member(blocked);
            if (peer != null && peer.serves() && !refusing.contains(blocked)) {
                logOnce(peer);
                return Optional.of(describe(peer) + ", and start this member again");
            }
        }
        return Optional.empty();
    }

    /** {@return whether a member is live and unreachable, for whatever reason} */
    boolean isUnreachable(NodeIdentity member) {
        return !refusing.contains(member)
                && maps.replica().status().unreachablePeers().contains(member);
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
