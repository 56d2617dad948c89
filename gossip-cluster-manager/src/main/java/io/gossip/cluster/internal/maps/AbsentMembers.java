/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.membership.IdentitySuccessionRule;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the members that may be running and have not exchanged all map writes with this one. Being declared dead is not
 * enough to stop counting, because that also happens to a member behind a partition.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
public final class AbsentMembers {
    /** Gossip does not show when two members have each other's keys, so a reader of the fallback gets this long. */
    private static final long FALLBACK_CATCH_UP_MILLIS = 60_000;

    /** The search for ended members copies the gossip state, so it is rare. */
    private static final long SEARCH_INTERVAL_MILLIS = 10_000;

    private final Collection<GossipedReplicationPeerInfo> others;
    private final Set<GossipedReplicationPeerInfo> ended = new HashSet<>();
    private List<GossipedReplicationPeerInfo> absent = List.of();
    private long nextSearchMillis;

    /** {@code others} is a live view. */
    AbsentMembers(Collection<GossipedReplicationPeerInfo> others) {
        this.others = others;
    }

    /** {@return whether a member that is not live has left, was replaced, or has a confirmed crash} */
    public static boolean hasEnded(NodeIdentity member, List<MemberSnapshot> members, ClusterAccess access) {
        return members.stream().anyMatch(listed -> {
            NodeIdentity other = listed.identity();
            if (other.equals(member)) {
                return listed.state() == MemberState.LEFT;
            }
            return IdentitySuccessionRule.hasTakenAddress(other, member)
                    || (listed.state() == MemberState.LIVE && IdentitySuccessionRule.hasTakenNodeId(other, member))
                    || access.getVersioned(other, ReservedKeys.GONE)
                            .filter(gone -> gone.value().lines().anyMatch(member.toString()::equals))
                            .isPresent();
        });
    }

    void update(List<NodeIdentity> unsynchronized, Set<NodeIdentity> fallbackReaders, long nowMillis) {
        ended.removeIf(GossipedReplicationPeerInfo::isLive);
        absent = others.stream()
                .filter(member -> (member.replicates() || member.isReady()) && !ended.contains(member))
                .filter(member -> fallbackReaders.contains(member.identity())
                        ? nowMillis - member.changedAtMillis() < FALLBACK_CATCH_UP_MILLIS
                        : !member.isLive() || unsynchronized.contains(member.identity()))
                .toList();
    }

    /** {@return whether it is time for {@link #searchEnded}; if so, the caller must do it} */
    boolean beginSearch(long nowMillis) {
        boolean isDue = nowMillis >= nextSearchMillis && !absent.stream().allMatch(GossipedReplicationPeerInfo::isLive);
        nextSearchMillis = isDue ? nowMillis + SEARCH_INTERVAL_MILLIS : nextSearchMillis;
        return isDue;
    }

    void searchEnded(ClusterAccess access) {
        List<MemberSnapshot> members = access.snapshot().members();
        ended.retainAll(new HashSet<>(others));
        absent.stream()
                .filter(member -> !member.isLive() && hasEnded(member.identity(), members, access))
                .forEach(ended::add);
    }

    boolean isEmpty() {
        return absent.isEmpty();
    }

    List<NodeIdentity> identities() {
        return absent.stream().map(GossipedReplicationPeerInfo::identity).toList();
    }
}
