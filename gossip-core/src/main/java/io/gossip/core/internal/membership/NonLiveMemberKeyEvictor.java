/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Evicts the keys of members that are not live, and tracks those members. Its memory is bounded by the member list.
 *
 * <p>An evicted copy has no entries but keeps its versions, because a peer sends a member again whenever a digest shows
 * less than the peer has. These versions only mean "do not send this". Readers see an empty state at version 0, and the
 * copy is never relayed. Its owner is shown version 0, because it would treat the versions as a confirmation.
 */
public final class NonLiveMemberKeyEvictor {
    private final MemberLifecycleRegistry members;
    private final Map<GossipAddress, List<TrackedMember>> byAddress = new HashMap<>();

    NonLiveMemberKeyEvictor(MemberLifecycleRegistry members) {
        this.members = members;
    }

    /** Drops all keys of a member that is neither live nor evicted. The caller reports it. */
    public void evict(TrackedMember member) {
        member.node.discard(member.node.lastGcVersion(), member.node.maxVersion());
        member.markEvicted();
        members.transfers.evicted(member.identity());
        byAddress
                .computeIfAbsent(member.identity().gossipAddress(), address -> new ArrayList<>(1))
                .add(member);
        members.index.update(member);
    }

    /** Moves the versions of an evicted copy past a delta, so that peers do not send it again. */
    public void skip(TrackedMember member, NodeDelta delta) {
        NodeState node = member.node;
        node.discard(max(node.lastGcVersion(), delta.lastGcVersion()), max(node.maxVersion(), delta.maxVersion()));
    }

    /** Ends the eviction of a member, if there is one. Its copy is at version 0 again, so peers send all of it. */
    public void release(TrackedMember member) {
        if (!member.isEvicted()) {
            return;
        }
        members.transfers.emptied(member, member.node.maxVersion());
        member.node.discard(0, 0);
        member.endEviction();
        byAddress.computeIfPresent(member.identity().gossipAddress(), (address, there) -> {
            there.remove(member);
            return there.isEmpty() ? null : there;
        });
        members.index.update(member);
    }

    /**
     * Returns whether the owner of an evicted copy may be listening at an address. It is not if it has been live, and another
     * member is now live there. One that has never been live may be the successor of that member, unless it is an earlier generation.
     * A successor whose clock was set back is taken for one until it is live.
     */
    public boolean mayHaveOwnerAt(GossipAddress address) {
        List<TrackedMember> there = byAddress.isEmpty() ? null : byAddress.get(address);
        return there != null
                && !(members.trust.isLiveMember(address)
                        && there.stream().allMatch(member -> member.wasEverLive() || members.hasLostAddress(member)));
    }

    /** Writes a message while the evicted copies whose owner may receive it are at version 0. */
    public <T extends @Nullable Object> T hiddenFrom(GossipAddress target, Supplier<T> message) {
        if (!mayHaveOwnerAt(target)) {
            return message.get();
        }
        List<Runnable> undo = new ArrayList<>();
        for (TrackedMember member : byAddress.getOrDefault(target, List.of())) {
            long lastGcVersion = member.node.lastGcVersion();
            long maxVersion = member.node.maxVersion();
            undo.add(() -> member.node.discard(lastGcVersion, maxVersion));
            member.node.discard(0, 0);
        }
        try {
            return message.get();
        } finally {
            undo.forEach(Runnable::run);
        }
    }

    private static long max(long left, long right) {
        return Long.compareUnsigned(left, right) > 0 ? left : right;
    }
}
