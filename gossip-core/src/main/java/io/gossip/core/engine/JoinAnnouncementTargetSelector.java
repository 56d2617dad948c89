/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.dissemination.ProtocolVersionNegotiator;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects the members that a joining node contacts in addition to its round targets. It contacts each member of a
 * running cluster once, because each would otherwise have to learn of it through gossip. Members that start together
 * meet in the ordinary rounds.
 */
final class JoinAnnouncementTargetSelector {
    /**
     * The heartbeat above which a member is considered older than this node. The fast first rounds bring a member to
     * about a hundred. The members of a cluster that takes seconds to start therefore do not all contact each other,
     * which would cause a message storm at the busiest time.
     */
    private static final int MAX_STARTUP_HEARTBEAT = 130;

    private static final int MAX_PER_ROUND = 50;

    /** The number of other new members that still counts as few: this many, or one member in this many. */
    private static final int FEW_NEW_MEMBERS = 10;

    private final MemberLifecycleRegistry members;
    private final ProtocolVersionNegotiator versions;
    private List<TrackedMember> last = List.of();

    JoinAnnouncementTargetSelector(MemberLifecycleRegistry members, ProtocolVersionNegotiator versions) {
        this.members = members;
        this.versions = versions;
    }

    /**
     * Returns the members to contact in addition to those in {@code written}. {@code isNew} is true in the first
     * rounds.
     */
    @SuppressWarnings("MixedMutabilityReturnType") // callers only read the result
    List<TrackedMember> due(boolean isNew, List<GossipAddress> written) {
        if (!isNew && last.isEmpty()) {
            return last;
        }
        List<TrackedMember> due = new ArrayList<>(last);
        // After one V2 SYN, its receiver may not have seen this node's heartbeat rise often enough.
        due.removeIf(member -> !member.equals(members.find(member.identity()))
                || versions.towards(member.identity().gossipAddress()) != ProtocolVersion.V2);
        last = isNew && isOneOfFewNewMembers() ? next() : List.of();
        due.addAll(last);
        due.removeIf(member -> written.contains(member.identity().gossipAddress()));
        return due;
    }

    private List<TrackedMember> next() {
        List<TrackedMember> next = new ArrayList<>();
        for (TrackedMember member : members.inOrder()) {
            GossipAddress address = member.identity().gossipAddress();
            if (next.size() < MAX_PER_ROUND
                    && !member.wasContactedOnJoin()
                    && !member.isUnlisted()
                    && !member.isLeaving()
                    && members.isPeerAddress(address)) {
                member.markContactedOnJoin();
                next.add(member);
            }
        }
        return next;
    }

    /**
     * Each contact raises a heartbeat. If hundreds joined at once, all would soon look old, and each would contact
     * every other.
     */
    private boolean isOneOfFewNewMembers() {
        List<TrackedMember> all = members.inOrder();
        long young = all.stream().filter(member -> !isOlder(members, member)).count();
        return young < all.size() && young <= Math.max(FEW_NEW_MEMBERS, all.size() / FEW_NEW_MEMBERS);
    }

    /** Returns whether a member's heartbeat shows that its start is over. */
    static boolean isOlder(MemberLifecycleRegistry members, TrackedMember member) {
        return Long.compareUnsigned(members.heartbeats.accepted(member.slot()), MAX_STARTUP_HEARTBEAT) > 0;
    }
}
