/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.membership.Member;
import io.gossip.core.internal.membership.MemberRegistry;
import io.gossip.core.internal.negotiation.ProtocolNegotiator;
import io.gossip.core.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * Whom a newcomer writes to besides the targets of its rounds: once to each member of a cluster that ran before it came, for else
 * each would have to hear of it from others. Members that all start together meet in the rounds.
 */
final class JoinAnnouncer {
    /**
     * Whose heartbeat is beyond this was there before us. Quick rounds bring a member to about a hundred, so a cluster that
     * takes seconds to start does not greet itself: that would be a storm when there is the least time for it.
     */
    private static final int HEARTBEATS_OF_A_START = 130;

    private static final int MOST_PER_ROUND = 50;

    /** So many, or one member in so many. */
    private static final int FEW_NEWCOMERS = 10;

    private final MemberRegistry members;
    private final ProtocolNegotiator versions;
    private List<GossipAddress> last = List.of();

    JoinAnnouncer(MemberRegistry members, ProtocolNegotiator versions) {
        this.members = members;
        this.versions = versions;
    }

    /** Whom to greet in a round that has written to some already; {@code isNew} in the first rounds. */
    List<GossipAddress> due(boolean isNew, List<GossipAddress> written) {
        if (!isNew && last.isEmpty()) {
            return last;
        }
        List<GossipAddress> due = new ArrayList<>(last);
        // A question in version 2 names nobody: who was greeted so may have seen no rise of our heartbeat yet.
        due.removeIf(address -> versions.towards(address) != ProtocolVersion.V2);
        last = isNew && isOneOfFewNewcomers() ? next() : List.of();
        due.addAll(last);
        due.removeAll(written);
        return due;
    }

    private List<GossipAddress> next() {
        List<GossipAddress> next = new ArrayList<>();
        for (Member member : members.inOrder()) {
            GossipAddress address = member.identity().gossipAddress();
            if (next.size() < MOST_PER_ROUND
                    && !member.wasContactedOnJoin()
                    && !member.isUnlisted()
                    && members.canBeElsewhere(address)) {
                member.markContactedOnJoin();
                next.add(address);
            }
        }
        return next;
    }

    /** A greeting raises a heartbeat. Where hundreds come at once, all would soon look older, and each would greet each. */
    private boolean isOneOfFewNewcomers() {
        List<Member> all = members.inOrder();
        long young = all.stream().filter(member -> !isOlder(member)).count();
        return young < all.size() && young <= Math.max(FEW_NEWCOMERS, all.size() / FEW_NEWCOMERS);
    }

    private boolean isOlder(Member member) {
        return Long.compareUnsigned(members.heartbeats.believed(member.slot()), HEARTBEATS_OF_A_START) > 0;
    }
}
