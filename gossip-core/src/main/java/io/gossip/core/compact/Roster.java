/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.compact;

import io.gossip.core.identity.Fingerprints;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.life.Members;
import io.gossip.core.member.Member;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.NodeStates;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The members of our digest in the order of their places, in columns: what buckets are made from and read with. */
final class Roster {
    /** Stands for our own slot. */
    static final int SELF = -1;

    /** Larger buckets save few bytes, and cost more when they have to be sent by name. */
    private static final int BUCKET_MEMBERS = 48;

    private final Members members;
    private final NodeStates nodes;
    private final long[] fingerprints;
    private final int[] slots;
    private final List<HashRange> ranges = new ArrayList<>();

    Roster(Members members) {
        this.members = members;
        this.nodes = NodeStates.copyOf(byPlace(members.index.inDigest()));
        this.fingerprints = new long[nodes.size()];
        this.slots = new int[nodes.size()];
        for (int at = 0; at < slots.length; at++) {
            fingerprints[at] = nodes.identity(at).fingerprint();
            slots[at] =
                    nodes.get(at).equals(members.self) ? SELF : nodes.get(at).slot();
        }
        divide(HashRange.ALL);
    }

    // Sorted as numbers, place before position: while a cluster forms this happens for most datagrams.
    private static List<NodeState> byPlace(List<NodeState> inIdentityOrder) {
        long[] ranks = new long[inIdentityOrder.size()];
        for (int i = 0; i < ranks.length; i++) {
            ranks[i] =
                    (long) HashRange.placeOf(inIdentityOrder.get(i).identity().fingerprint()) << Integer.SIZE | i;
        }
        Arrays.sort(ranks);
        List<NodeState> sorted = new ArrayList<>(ranks.length);
        for (long rank : ranks) {
            sorted.add(inIdentityOrder.get((int) rank));
        }
        return sorted;
    }

    private void divide(HashRange range) {
        if (end(range) - start(range) <= BUCKET_MEMBERS) {
            ranges.add(range);
        } else {
            range.halves().forEach(this::divide);
        }
    }

    /** The ranges that our questions are about, ascending. */
    List<HashRange> ranges() {
        return ranges;
    }

    int size() {
        return slots.length;
    }

    /** The position of the first member in a range. */
    int start(HashRange range) {
        return position(range.start());
    }

    /** The position behind the last member in a range. */
    int end(HashRange range) {
        return position(range.end());
    }

    private int position(int place) {
        int low = 0;
        int high = fingerprints.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (HashRange.placeOf(fingerprints[middle]) < place) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    NodeState node(int at) {
        return nodes.get(at);
    }

    int slot(int at) {
        return slots[at];
    }

    long heartbeat(int at) {
        return nodes.heartbeat(at);
    }

    /** The heartbeat with these low bits that is nearest to the one we have: a guess, until a check has confirmed it. */
    long completed(int at, char lowBits) {
        long own = nodes.heartbeat(at);
        return own + (short) (lowBits - own);
    }

    /** What a member with a number adds to a check. */
    int check(int at, long number) {
        return (int) Fingerprints.mix(fingerprints[at] + number);
    }

    int memberCheck(int start, int end) {
        int check = 0;
        for (int at = start; at < end; at++) {
            check += check(at, 0);
        }
        return check;
    }

    /** Last GC versions are not in it: they may differ for good between copies that lack nothing. */
    int versionCheck(int start, int end) {
        int check = 0;
        for (int at = start; at < end; at++) {
            check += check(at, isReplaced(slots[at]) ? 0 : nodes.maxVersion(at));
        }
        return check;
    }

    /**
     * Whether another member has taken its node id or its address. Its keys are then kept from some, so that copies would
     * differ for hours after each restart.
     */
    boolean isReplaced(int slot) {
        if (slot == SELF || members.index.isOrdinary(slot)) {
            return false;
        }
        Member member = members.index.at(slot);
        GossipAddress address = member.identity().gossipAddress();
        return member.retired
                || (!member.isLive() && (members.trust.isLiveMember(address) || !members.canBeElsewhere(address)));
    }

    Bucket.Brief brief(HashRange range) {
        int start = start(range);
        char[] heartbeats = new char[end(range) - start];
        int check = 0;
        for (int i = 0; i < heartbeats.length; i++) {
            long heartbeat = nodes.heartbeat(start + i);
            heartbeats[i] = (char) heartbeat;
            check += check(start + i, heartbeat);
        }
        return new Bucket.Brief(range, check, versionCheck(start, start + heartbeats.length), heartbeats);
    }

    /** Answers a question that we could read. Our own heartbeat is told even if it is lower: that refutes a lie about it. */
    Bucket.News news(Bucket.Brief question, int start) {
        char[] theirs = question.heartbeats();
        char[] heartbeats = new char[theirs.length];
        int count = 0;
        int check = 0;
        long told = 0;
        for (int i = 0; i < theirs.length; i++) {
            long heartbeat = nodes.heartbeat(start + i);
            // 1 or 0, without a branch: it would be taken for every other member, and no processor foresees for which.
            int isTold = slots[start + i] == SELF ? 1 : (short) (theirs[i] - heartbeat) >>> (Integer.SIZE - 1);
            heartbeats[count] = (char) heartbeat;
            count += isTold;
            told |= (long) isTold << i;
            check += check(start + i, heartbeat * isTold);
        }
        return new Bucket.News(question.range(), theirs.length, check, told, Arrays.copyOf(heartbeats, count));
    }

    Bucket.Numbers numbers(HashRange range) {
        int start = start(range);
        int end = end(range);
        long[] numbers = new long[3 * (end - start)];
        int next = 0;
        for (int at = start; at < end; at++) {
            numbers[next++] = nodes.heartbeat(at);
            numbers[next++] = nodes.lastGcVersion(at);
            numbers[next++] = nodes.maxVersion(at);
        }
        return new Bucket.Numbers(range, memberCheck(start, end), numbers);
    }
}
