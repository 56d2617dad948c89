/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.hash.Fingerprints;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.NodeStates;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The members of the local digest, sorted by hash and stored in arrays. V2 buckets are built from it and resolved
 * against it.
 */
final class HashOrderedDigestIndex {
    /** The marker for the slot of the local node. */
    static final int SELF = -1;

    /** The names of so few members fit into a packet, and save the round trip that items need. */
    private static final int FEW_MEMBERS = 8;

    private final MemberLifecycleRegistry members;
    private final NodeStates nodes;
    private final long[] fingerprints;
    private final int[] slots;
    private final int ownPosition;

    /** The prefix sums of the membership checksum, by position. */
    private final int[] checksBefore;

    /** The prefix sums of the max version checksum, as of {@link #checkedChanges} changes of versions and members. */
    private final int[] versionChecksBefore;

    private long checkedChanges = -1;

    private final List<HashRange> ranges = new ArrayList<>();
    /** The known members that the digest omits, by checksum. It is built on demand. */
    private @Nullable Map<Integer, NodeIdentity> omitted;

    HashOrderedDigestIndex(MemberLifecycleRegistry members) {
        this.members = members;
        this.nodes = NodeStates.copyOf(byPlace(members.index.inDigest()));
        this.fingerprints = new long[nodes.size()];
        this.slots = new int[nodes.size()];
        this.ownPosition = nodes.indexOf(members.self);
        this.versionChecksBefore = new int[nodes.size() + 1];
        this.checksBefore = new int[nodes.size() + 1];
        for (int at = 0; at < slots.length; at++) {
            fingerprints[at] = nodes.identity(at).fingerprint();
            slots[at] = nodes.get(at).slot();
            checksBefore[at + 1] = checksBefore[at] + check(at, 0);
        }
        divide(HashRange.ALL);
    }

    // Sorts primitives that hold the hash and then the position, because a forming cluster does this for most
    // datagrams.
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
        if (end(range) - start(range) <= Bucket.MOST_MEMBERS) {
            ranges.add(range);
        } else {
            range.halves().forEach(this::divide);
        }
    }

    /** Returns the ranges of the buckets in a SYN, in ascending order. */
    List<HashRange> ranges() {
        return ranges;
    }

    int size() {
        return slots.length;
    }

    /** Returns the position of the first member in a range. */
    int start(HashRange range) {
        return position(range.start());
    }

    /** Returns the position after the last member in a range. */
    int end(HashRange range) {
        return position(range.end());
    }

    GossipAddress ownAddress() {
        return members.self.identity().gossipAddress();
    }

    int count(HashRange range) {
        return end(range) - start(range);
    }

    /** Returns whether this node compares member lists by {@linkplain Itemizer items}, with peers that can. */
    boolean usesItems() {
        return size() > FEW_MEMBERS && Itemizer.readsItems(members.self);
    }

    @Nullable
    TrackedMember liveMemberAt(GossipAddress address) {
        for (int at = 0; at < slots.length; at++) {
            if (at != ownPosition
                    && members.index.isAt(slots[at], address)
                    && members.index.at(slots[at]).isLive()) {
                return members.index.at(slots[at]);
            }
        }
        return null;
    }

    /** Returns the member of an item if it is known but not in the digest, like an archived one. Otherwise returns null. */
    @Nullable
    NodeState findOmitted(Bucket.Numbers item) {
        if (omitted == null) {
            omitted = new HashMap<>();
            for (TrackedMember member : members.index.unordered()) {
                if (!member.isInDigest() && !member.isUnverified()) {
                    omitted.put((int) Fingerprints.mix(member.identity().fingerprint()), member.identity());
                }
            }
        }
        NodeIdentity identity = omitted.get(item.check());
        if (identity == null) {
            return null;
        }
        int place = HashRange.placeOf(identity.fingerprint());
        return place >= item.range().start() && place < item.range().end() ? members.cluster.find(identity) : null;
    }

    /** Returns whether a peer with this unsigned max version of a member has entries that this node should fetch. */
    boolean lacks(int at, long maxVersion) {
        return Long.compareUnsigned(maxVersion, nodes.maxVersion(at)) > 0 && !isReplaced(slot(at));
    }

    /** Returns whether a range has exactly {@code count} members from its {@link #start}, without a search. */
    boolean hasExactly(HashRange range, int start, int count) {
        int end = start + count;
        return end <= size()
                && (count == 0 || place(end - 1) < range.end())
                && (end == size() || place(end) >= range.end());
    }

    private int place(int at) {
        return HashRange.placeOf(fingerprints[at]);
    }

    private int position(int place) {
        int low = 0;
        int high = fingerprints.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (place(middle) < place) {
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
        return at == ownPosition ? SELF : slots[at];
    }

    long heartbeat(int at) {
        return members.cluster.heartbeat(slots[at]);
    }

    /**
     * Returns how far the nearest heartbeat with these low bits is ahead of the local value. It is a guess until a
     * checksum confirms it.
     */
    int lead(int at, char lowBits) {
        return (short) (lowBits - heartbeat(at));
    }

    /** Returns the contribution of a member with a number to a checksum. */
    int check(int at, long number) {
        return (int) Fingerprints.mix(fingerprints[at] + number);
    }

    /** Returns the local node's bit among {@code count} members from a position, or 0 if it is not among them. */
    long ownBit(int start, int count) {
        return ownPosition >= start && ownPosition < start + count ? 1L << (ownPosition - start) : 0;
    }

    int memberCheck(int start, int end) {
        return checksBefore[end] - checksBefore[start];
    }

    /**
     * Returns the checksum of the max versions. It omits last GC versions, which can differ forever between complete
     * copies.
     */
    int versionCheck(int start, int end) {
        long changes = members.cluster.maxVersionChanges() + members.index.updates();
        if (checkedChanges != changes) {
            checkedChanges = changes;
            for (int at = 0; at < slots.length; at++) {
                versionChecksBefore[at + 1] = versionChecksBefore[at] + versionCheck(at);
            }
        }
        int check = versionChecksBefore[end] - versionChecksBefore[start];
        assert check == IntStream.range(start, end).map(this::versionCheck).sum() : "a change was not counted";
        return check;
    }

    private int versionCheck(int at) {
        return check(at, isReplaced(slot(at)) ? 0 : nodes.maxVersion(at));
    }

    /**
     * Returns whether another member has taken this one's node id or address, or its keys were evicted. Its keys are
     * then withheld from some peers, so that copies would differ for hours.
     */
    private boolean isReplaced(int slot) {
        if (slot == SELF || members.index.isOrdinary(slot)) {
            return false;
        }
        TrackedMember member = members.index.at(slot);
        GossipAddress address = member.identity().gossipAddress();
        return member.isRetired()
                || member.isEvicted()
                || (!member.isLive() && (members.trust.isLiveMember(address) || !members.isPeerAddress(address)));
    }

    Bucket.Brief brief(HashRange range) {
        int start = start(range);
        char[] heartbeats = new char[end(range) - start];
        int check = 0;
        for (int i = 0; i < heartbeats.length; i++) {
            long heartbeat = heartbeat(start + i);
            heartbeats[i] = (char) heartbeat;
            check += check(start + i, heartbeat);
        }
        return new Bucket.Brief(range, check, versionCheck(start, start + heartbeats.length), heartbeats);
    }

    /** Builds the response to a resolved bucket, with the heartbeats of the members that have a bit in {@code told}. */
    Bucket.News news(HashRange range, int start, int count, long told) {
        char[] heartbeats = new char[Long.bitCount(told)];
        int check = memberCheck(start, start + count);
        long left = told;
        for (int i = 0; i < heartbeats.length; i++, left &= left - 1) {
            int at = start + Long.numberOfTrailingZeros(left);
            heartbeats[i] = (char) heartbeat(at);
            check += check(at, heartbeat(at)) - memberCheck(at, at + 1);
        }
        return new Bucket.News(range, count, check, told, heartbeats);
    }

    Bucket.Numbers numbers(HashRange range) {
        int start = start(range);
        int end = end(range);
        long[] numbers = new long[3 * (end - start)];
        int next = 0;
        for (int at = start; at < end; at++) {
            numbers[next++] = heartbeat(at);
            numbers[next++] = nodes.lastGcVersion(at);
            numbers[next++] = nodes.maxVersion(at);
        }
        return new Bucket.Numbers(range, memberCheck(start, end), numbers);
    }
}
