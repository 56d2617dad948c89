/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.state.NodeState;
import io.gossip.core.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the protocol version for each peer according to the {@link ProtocolChoice}.
 *
 * <p>Members that run this library announce their versions in {@link ReservedKeys#PROTOCOL}. Other members are probed
 * for V1: one of them occasionally gets a V1 SYN in addition to those of the round, so nothing is lost if it cannot
 * decode it. Each unanswered probe doubles the pause before the next one to that member. A confirmation expires unless
 * it is renewed, so a V1 datagram with a forged source cannot cut this node off from a V0 member forever.
 *
 * <p>This knowledge belongs to an identity, and any program may be listening at an address without a live member. Such
 * an address gets V2 and V0 in turn. Every implementation supports V0, but a V0 digest cannot hold a large cluster.
 */
public final class ProtocolVersionNegotiator {
    private static final int FIRST_PAUSE_ROUNDS = 2;
    private static final int MAX_PAUSE_ROUNDS = 512;

    /**
     * The rounds for which a V1 message counts as support. It grows with the cluster, in which each member is heard more
     * rarely.
     */
    private static final int MIN_CONFIRMED_ROUNDS = 256;

    private static final int CONFIRMED_ROUNDS_PER_MEMBER = 4;

    /** During these first rounds, most members that announce nothing are those whose keys have not arrived yet. */
    private static final int JOINING_ROUNDS = 10;
    /** When hundreds of members start together, their keys arrive many rounds after they have become live. */
    private static final int ANNOUNCING_ROUNDS = 40;

    private final MemberLifecycleRegistry members;

    /** The member at each address, which is the live one if there is one. */
    private MembersByAddress byAddress = new MembersByAddress(List.of(), this::decisive);

    /** The live members that announce no versions. Only these are inspected in each round. */
    private final List<TrackedMember> unannounced = new ArrayList<>();

    /** The addresses without a live member whose last SYN was an unanswered one in V2. */
    private final Set<GossipAddress> askedInV2 = new HashSet<>();

    private long peersVersion = -1;
    private boolean announcesV2;
    private boolean isAlone = true;
    private ProtocolVersion leastAnnounced = ProtocolVersion.V2;
    private ProtocolVersion readByAll = ProtocolVersion.V2;
    private boolean hasOlderPeer;
    private long round;

    public ProtocolVersionNegotiator(MemberLifecycleRegistry members) {
        this.members = members;
    }

    private ProtocolChoice choice() {
        return members.config().protocolVersion();
    }

    /** Returns the chosen version. If it varies by peer, this is the lowest that a live member gets. */
    public ProtocolVersion version() {
        return forReaderOf(isAlone && choice() != ProtocolChoice.V2 ? ProtocolVersion.V0 : readByAll);
    }

    /** Returns whether V0 or V1 digests are sent regularly, and not only on first contact. */
    public boolean needsFullDigests() {
        return forReaderOf(ProtocolVersion.V2) != ProtocolVersion.V2
                || (round > JOINING_ROUNDS && readByAll != ProtocolVersion.V2);
    }

    /** Like {@link #needsFullDigests}, but false while they only go to members whose announcements may still arrive. */
    boolean keepsNeedingFullDigests() {
        return forReaderOf(leastAnnounced) != ProtocolVersion.V2 || hasOlderPeer;
    }

    /** Returns the version for a message that is sent only once, and that the receiver must therefore understand. */
    public ProtocolVersion towards(GossipAddress target) {
        TrackedMember member = byAddress.get(target);
        return forReaderOf(
                member != null && (member.isLive() || !member.wasEverLive()) ? readBy(member) : ProtocolVersion.V0);
    }

    /**
     * Like {@link #forRound}, for a member that was live when the round began. It skips the lookup if all members support
     * V2.
     */
    public ProtocolVersion forLiveTarget(GossipAddress target) {
        return !isAlone && readByAll == ProtocolVersion.V2 ? forReaderOf(readByAll) : forRound(target);
    }

    /** Returns the version for the SYN of a round. It may be a guess, because more SYNs will follow. */
    public ProtocolVersion forRound(GossipAddress target) {
        TrackedMember member = byAddress.get(target);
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

    /** Records the version of a received message. */
    public void heard(ProtocolVersion version, GossipAddress source) {
        if (version == ProtocolVersion.V2 && !askedInV2.isEmpty()) {
            askedInV2.remove(source);
        }
        TrackedMember member = version == ProtocolVersion.V1 ? byAddress.get(source) : null;
        if (member != null && member.isLive()) {
            member.v1Probe()
                    .confirmUntil(round
                            + Math.max(MIN_CONFIRMED_ROUNDS, CONFIRMED_ROUNDS_PER_MEMBER * (long) byAddress.size()));
        }
    }

    /** Updates the versions for this round, and returns the address to probe for V1, or null for none. */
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
            askedInV2.clear(); // mostly addresses that are no longer contacted
        }
        unannounced.removeIf(this::announces);
        readByAll = leastAnnounced;
        boolean probes = choice() == ProtocolChoice.AUTO && (!announcesV2 || round > JOINING_ROUNDS);
        TrackedMember due = null;
        hasOlderPeer = false;
        for (TrackedMember member : unannounced) {
            hasOlderPeer |= member.v1Probe().countRound() > ANNOUNCING_ROUNDS;
            ProtocolVersion best = readBy(member);
            readByAll = lower(readByAll, best);
            if (probes
                    && best == ProtocolVersion.V0
                    && member.announcesNothing() // V1 needs zstd, which a member whose keys are late must not load
                    && member.v1Probe().nextRound() <= round
                    && (due == null
                            || member.v1Probe().nextRound() < due.v1Probe().nextRound())) {
                due = member;
            }
        }
        return due == null ? null : probe(due);
    }

    private GossipAddress probe(TrackedMember member) {
        member.v1Probe().sent(round, FIRST_PAUSE_ROUNDS, MAX_PAUSE_ROUNDS);
        return member.identity().gossipAddress();
    }

    /** Returns whether a live member has announced its versions by now, and if so takes them into account. */
    private boolean announces(TrackedMember member) {
        ProtocolVersion best = readBy(member);
        if (member.announcedVersion() == null) {
            return false;
        }
        leastAnnounced = lower(leastAnnounced, best);
        return true;
    }

    // The supported versions do not change while a member runs, so its key is parsed only once.
    private ProtocolVersion readBy(TrackedMember member) {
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

    /** Returns the highest version above V0 that a state announces, or null for none. */
    private static @Nullable ProtocolVersion announcedIn(NodeState node) {
        List<String> codes =
                List.of(node.value(ReservedKeys.PROTOCOL).orElse("").split(",", -1));
        return codes.contains("2") ? ProtocolVersion.V2 : codes.contains("1") ? ProtocolVersion.V1 : null;
    }

    private static ProtocolVersion lower(ProtocolVersion left, ProtocolVersion right) {
        return left.code() < right.code() ? left : right;
    }

    private void collect() {
        List<TrackedMember> reachable = new ArrayList<>();
        unannounced.clear();
        for (TrackedMember member : members.inOrder()) {
            GossipAddress address = member.identity().gossipAddress();
            if (!member.isUnlisted() && members.isPeerAddress(address)) {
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

    /** Chooses between two members at one address: the live one, or else the one with the lower version. */
    private TrackedMember decisive(TrackedMember one, TrackedMember other) {
        if (one.isLive() != other.isLive()) {
            return one.isLive() ? one : other;
        }
        return readBy(one).code() < readBy(other).code() ? one : other;
    }
}
