/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.hash.Fingerprints;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.state.NodeStates;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the members for a V0 or V1 digest that cannot hold all of them.
 *
 * <p>A SYN lists the members that have been silent longest. Each member thus gets its turn, and inter-arrival times
 * stay as even as the failure detector needs. Listing the latest heartbeats in SYNs too would spread them faster on
 * average, but would lengthen the longest inter-arrival times and cause more false positives.
 *
 * <p>A response first lists a live or leaving initiator, whose ACK carries nothing about unlisted members. Next come the members
 * that the SYN listed without a new heartbeat, and then the others, most recently heard first. In both messages, dead
 * members come last, the most recently dead first. Some places are filled at random, so that information about dead
 * members spreads too.
 */
final class PartialDigestSelector {
    // A rank is a sort key. From the highest bits to the lowest, it holds the class, age, random tie-breaker and
    // position.
    private static final int POSITION_BITS = 20;
    private static final int RANDOM_BITS = 10;
    private static final int AGE_BITS = 31;
    private static final int AGE_SHIFT = POSITION_BITS + RANDOM_BITS;
    private static final int CLASS_SHIFT = AGE_SHIFT + AGE_BITS;

    private static final long FIRST = 0;
    private static final long ASKED = 1;
    private static final long LIVE = 1;
    private static final long OTHERS = 2;
    private static final long LAST = 3;

    private static final long MAX_AGE = (1L << AGE_BITS) - 1;

    /** Ages within about 8 ms count as equal, which is roughly the spread of the heartbeats in one datagram. */
    private static final int AGE_UNIT_BITS = 23;

    /** One in this many places is filled at random. */
    private static final int DRAWN_SHARE = 16;

    private final MemberLifecycleRegistry members;
    private final RandomGenerator random;
    private long[] ranks = new long[0];
    private int size;
    private int selfAt;

    PartialDigestSelector(MemberLifecycleRegistry members, RandomGenerator random) {
        this.members = members;
        this.random = random;
    }

    /**
     * Ranks all members except the local node.
     *
     * @param nodes the candidates
     * @param places the approximate number that will fit
     * @param initiator the source of the last processed digest if this one responds to it, or null for a SYN
     */
    void rank(NodeStates nodes, int places, @Nullable GossipAddress initiator, long nowNanos) {
        if (ranks.length < nodes.size()) {
            ranks = new long[nodes.size() + nodes.size() / 4];
        }
        size = 0;
        long salt = random.nextLong();
        long drawnBelow = (long) places * (1 << 16) / (DRAWN_SHARE * Math.max(1L, nodes.size()));
        for (int at = 0; at < nodes.size(); at++) {
            TrackedMember member = members.find(nodes.identity(at));
            if (member == null) {
                selfAt = at;
                continue;
            }
            long tieBreaker = Fingerprints.mix(salt + at); // one random number serves all positions
            boolean drawn = (tieBreaker >>> 48) < drawnBelow;
            boolean asks = initiator != null && members.sender.mayBeSender(member, initiator);
            long rank = drawn || asks ? FIRST << CLASS_SHIFT : classAndAge(member, initiator != null, nowNanos);
            ranks[size++] = rank | (tieBreaker & ((1 << RANDOM_BITS) - 1)) << POSITION_BITS | at;
        }
        Arrays.sort(ranks, 0, size);
    }

    private long classAndAge(TrackedMember member, boolean answering, long nowNanos) {
        long silenceNanos =
                members.detector.silenceNanos(member.slot(), members.hearing().listenedNanos(nowNanos));
        long age = silenceNanos < 0 ? MAX_AGE : age(silenceNanos);
        if (answering && members.index.isMentioned(member)) {
            // Zero silence means that the peer itself sent the latest heartbeat. Dead members are listed like live ones
            // here, because a peer that receives their last heartbeat late would count it as an arrival.
            return rank(silenceNanos == 0 ? LAST : ASKED, age);
        }
        if (member.wasEverLive() && !member.isLive()) {
            return rank(LAST, age(nowNanos - member.deadSinceNanos()));
        }
        return answering ? rank(OTHERS, age) : rank(LIVE, MAX_AGE - age);
    }

    private static long rank(long classOfRank, long age) {
        return classOfRank << CLASS_SHIFT | age << AGE_SHIFT;
    }

    private static long age(long nanos) {
        return Math.min(MAX_AGE, Math.max(0, nanos) >>> AGE_UNIT_BITS);
    }

    /** Returns the number of ranked members. */
    int size() {
        return size;
    }

    /** Returns the position of the member with a rank, counted from 0. */
    int position(int place) {
        return (int) (ranks[place] & ((1 << POSITION_BITS) - 1));
    }

    /** Returns the positions of the highest-ranked members and of the local node, in ascending order. */
    int[] first(int count) {
        int[] chosen = new int[count + 1];
        for (int i = 0; i < count; i++) {
            chosen[i] = position(i);
        }
        chosen[count] = selfAt;
        Arrays.sort(chosen);
        return chosen;
    }
}
