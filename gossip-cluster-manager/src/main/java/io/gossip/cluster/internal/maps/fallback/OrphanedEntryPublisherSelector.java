/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.fallback;

import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.cluster.internal.maps.store.ReplicationHashFunctions;
import io.gossip.core.identity.NodeIdentity;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the one member that publishes an entry which no live member publishes.
 *
 * <p>The entries of a member that has just gone pass to its successor in identity order. Any
 * other entry belongs to one of the members that share it over TCP, chosen by rendezvous hashing.
 *
 * @param self this member
 * @param others all other listed members
 * @param connected the members that have this member's entries and publish their share of them
 */
record OrphanedEntryPublisherSelector(
        NodeIdentity self, Collection<GossipedReplicationPeerInfo> others, List<NodeIdentity> connected) {
    /** @param justGone the members that published the entry until a moment ago */
    boolean isPublisher(QualifiedMapKey key, List<GossipedReplicationPeerInfo> justGone) {
        return (justGone.isEmpty() || isReaderJoining())
                ? isOwner(key)
                : justGone.stream().anyMatch(this::isSuccessorOf);
    }

    /** Such a member may be the successor without having the entries, and completes its join when the shares are published. */
    private boolean isReaderJoining() {
        return others.stream().anyMatch(member -> member.isPresent() && !member.isReady() && member.cannotReach(self));
    }

    private boolean isOwner(QualifiedMapKey key) {
        long own = score(self, key);
        return connected.stream().allMatch(other -> score(other, key) < own);
    }

    private static long score(NodeIdentity member, QualifiedMapKey key) {
        return ReplicationHashFunctions.add(
                member.generation() + ReplicationHashFunctions.mix(key.hashCode()), member.nodeId());
    }

    private boolean isSuccessorOf(GossipedReplicationPeerInfo gone) {
        NodeIdentity former = gone.identity();
        Comparator<NodeIdentity> ring = Comparator.comparing((NodeIdentity member) -> member.compareTo(former) < 0)
                .thenComparing(Comparator.naturalOrder());
        Stream<NodeIdentity> candidates =
                others.stream().filter(member -> canInherit(member, gone)).map(GossipedReplicationPeerInfo::identity);
        return candidates.allMatch(candidate -> ring.compare(self, candidate) < 0);
    }

    /**
     * A member that joined later may not have the entries, and a restarted one is not sent the keys of its earlier
     * generation.
     */
    private static boolean canInherit(GossipedReplicationPeerInfo member, GossipedReplicationPeerInfo gone) {
        return member.isPresent()
                && member.changedAtMillis() <= gone.changedAtMillis()
                && !member.identity().nodeId().equals(gone.identity().nodeId())
                && !member.identity().gossipAddress().equals(gone.identity().gossipAddress());
    }
}
