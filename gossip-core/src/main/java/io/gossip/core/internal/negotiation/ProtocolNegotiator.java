/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.negotiation;

import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.membership.Member;
import io.gossip.core.internal.membership.MemberRegistry;
import io.gossip.core.state.NodeState;
import io.gossip.core.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * In which version handshakes are opened ({@link ProtocolChoice}).
 *
 * <p>Members of this project announce what they read in {@link ReservedKeys#PROTOCOL}. Whether the others read V1 we ask: now and
 * then one of them gets a SYN in V1 <i>besides</i> those of the round, so nothing is lost by a question that is not understood.
 * Each unanswered one doubles the time to the next to the same member. What was heard lapses unless it is heard again: a
 * datagram in V1 with a forged source does not keep us from a member that reads V0 only for ever.
 *
 * <p>What is known belongs to an identity: where nobody is live, any program may be. Such an address is asked in V2 and V0 by
 * turns. Everybody reads V0, but its digest has no room for a large cluster.
 */
public final class ProtocolNegotiator {
    private static final int FIRST_PAUSE_ROUNDS = 2;
    private static final int LONGEST_PAUSE_ROUNDS = 512;

    /** How long a member counts as a reader of V1 after it was heard; with many members each is heard more rarely. */
    private static final int SHORTEST_BELIEF_ROUNDS = 256;

    private static final int BELIEF_ROUNDS_PER_MEMBER = 4;

    /** Until then most of those that announce nothing are members whose keys have not arrived. */
    private static final int JOINING_ROUNDS = 10;

    private final MemberRegistry members;

    /** A live member if there is one at the address. */
    private MembersByAddress byAddress = new MembersByAddress(List.of(), this::decisive);

    /** The live members that announce nothing: only they are looked at in each round. */
    private final List<Member> unannounced = new ArrayList<>();

    /** Where nobody is live, and the last SYN was one in V2 that has not been answered. */
    private final Set<GossipAddress> askedInV2 = new HashSet<>();

    private long peersVersion = -1;
    private boolean announcesV2;
    private boolean isAlone = true;
    private ProtocolVersion leastAnnounced = ProtocolVersion.V2;
    private ProtocolVersion readByAll = ProtocolVersion.V2;
    private long round;

    public ProtocolNegotiator(MemberRegistry members) {
        this.members = members;
    }

    private ProtocolChoice choice() {
        return members.config().protocolVersion();
    }

    /** The version that was chosen; where each peer gets its own, the lowest that a live member gets. */
    public ProtocolVersion version() {
        return forReaderOf(isAlone && choice() != ProtocolChoice.V2 ? ProtocolVersion.V0 : readByAll);
    }

    /** Whether digests of V0 or V1 are daily work here, and not only for a first contact. */
    public boolean needsNames() {
        return forReaderOf(ProtocolVersion.V2) != ProtocolVersion.V2
                || (round > JOINING_ROUNDS && readByAll != ProtocolVersion.V2);
    }

    /** The version for a message that is sent once, and has to be understood by whoever is at the address. */
    public ProtocolVersion towards(GossipAddress target) {
        Member member = byAddress.get(target);
        return forReaderOf(
                member != null && (member.isLive() || !member.wasEverLive()) ? readBy(member) : ProtocolVersion.V0);
    }

    /** As {@link #inTurn}, of a member that was live when the round began. Where all read the same, it is not looked for. */
    public ProtocolVersion inTurnOfLive(GossipAddress target) {
        return !isAlone && readByAll == ProtocolVersion.V2 ? forReaderOf(readByAll) : inTurn(target);
    }

    /** The version for a SYN of a round, which more will follow. */
    public ProtocolVersion inTurn(GossipAddress target) {
        Member member = byAddress.get(target);
        if (member != null && member.isLive()) {
            return forReaderOf(readBy(member));
        }
        boolean mayReadV2 = member == null || member.node.maxVersion() == 0 || readBy(member) == ProtocolVersion.V2;
        if (!mayReadV2 || forReaderOf(ProtocolVersion.V2) != ProtocolVersion.V2 || askedInV2.remove(target)) {
            return forReaderOf(ProtocolVersion.V0);
        }
        askedInV2.add(target);
        return ProtocolVersion.V2;
    }

    private ProtocolVersion forReaderOf(ProtocolVersion best) {
        return switch (choice()) {
            case V0 -> ProtocolVersion.V0;
            case V1 -> ProtocolVersion.V1;
            case V2 -> best == ProtocolVersion.V2 ? best : ProtocolVersion.V0;
            case AUTO -> announcesV2 ? best : lower(best, ProtocolVersion.V1);
        };
    }

    /** Takes note of the version in which somebody spoke to us. */
    public void heard(ProtocolVersion version, GossipAddress source) {
        if (version == ProtocolVersion.V2 && !askedInV2.isEmpty()) {
            askedInV2.remove(source);
        }
        Member member = version == ProtocolVersion.V1 ? byAddress.get(source) : null;
        if (member != null && member.isLive()) {
            member.v1Probe()
                    .confirmUntil(round
                            + Math.max(SHORTEST_BELIEF_ROUNDS, BELIEF_ROUNDS_PER_MEMBER * (long) byAddress.size()));
        }
    }

    /** Decides for this round; whom to ask in V1 besides, null for nobody. */
    public @Nullable GossipAddress roundBegins() {
        if (choice() == ProtocolChoice.V0 || choice() == ProtocolChoice.V1) {
            return null;
        }
        round++;
        announcesV2 = announcesV2 || announcedIn(members.self) == ProtocolVersion.V2;
        if (peersVersion != members.peersVersion()) {
            peersVersion = members.peersVersion();
            collect();
        }
        if (askedInV2.size() > byAddress.size() + members.config().maxMembers()) {
            askedInV2.clear(); // mostly addresses that nobody writes to any more
        }
        unannounced.removeIf(this::announces);
        readByAll = leastAnnounced;
        boolean asks = choice() == ProtocolChoice.AUTO && (!announcesV2 || round > JOINING_ROUNDS);
        Member due = null;
        for (Member member : unannounced) {
            ProtocolVersion best = readBy(member);
            readByAll = lower(readByAll, best);
            if (asks
                    && best == ProtocolVersion.V0
                    && member.v1Probe().nextRound() <= round
                    && (due == null
                            || member.v1Probe().nextRound() < due.v1Probe().nextRound())) {
                due = member;
            }
        }
        return due == null ? null : ask(due);
    }

    private GossipAddress ask(Member member) {
        member.v1Probe().sent(round, FIRST_PAUSE_ROUNDS, LONGEST_PAUSE_ROUNDS);
        return member.identity().gossipAddress();
    }

    /** Whether a live member has announced its versions by now; takes them into account if so. */
    private boolean announces(Member member) {
        ProtocolVersion best = readBy(member);
        if (member.announcedVersion() == null) {
            return false;
        }
        leastAnnounced = lower(leastAnnounced, best);
        return true;
    }

    // What a program reads does not change while it runs, so its key is read once.
    private ProtocolVersion readBy(Member member) {
        ProtocolVersion announced = member.announcedVersion();
        if (announced == null) {
            announced = announcedIn(member.node);
            member.recordAnnouncedVersion(announced);
        }
        if (announced != null) {
            return announced;
        }
        return member.spokeV1(round) ? ProtocolVersion.V1 : ProtocolVersion.V0;
    }

    /** The best version beyond V0 that a state names; null for none. */
    private static @Nullable ProtocolVersion announcedIn(NodeState node) {
        List<String> codes =
                List.of(node.value(ReservedKeys.PROTOCOL).orElse("").split(",", -1));
        return codes.contains("2") ? ProtocolVersion.V2 : codes.contains("1") ? ProtocolVersion.V1 : null;
    }

    private static ProtocolVersion lower(ProtocolVersion left, ProtocolVersion right) {
        return left.code() < right.code() ? left : right;
    }

    private void collect() {
        List<Member> reachable = new ArrayList<>();
        unannounced.clear();
        for (Member member : members.inOrder()) {
            GossipAddress address = member.identity().gossipAddress();
            if (!member.isUnlisted() && members.canBeElsewhere(address)) {
                reachable.add(member);
                if (member.isLive()) {
                    unannounced.add(member);
                }
            }
        }
        byAddress = new MembersByAddress(reachable, this::decisive);
        isAlone = unannounced.isEmpty();
        leastAnnounced = ProtocolVersion.V2;
    }

    /** Of two at one address the live one; else the one that reads less. */
    private Member decisive(Member one, Member other) {
        if (one.isLive() != other.isLive()) {
            return one.isLive() ? one : other;
        }
        return readBy(one).code() < readBy(other).code() ? one : other;
    }
}
