/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeSet;

/**
 * Compares the items of an {@linkplain Itemizer itemized} response with the local members, and finds what the reply must hold.
 *
 * <p>Neighbouring items on whose members the two sides agree are merged again, so that the reply has a few buckets for each
 * difference, and not one for each member.
 */
final class ItemComparison {
    /** The members that the peer does not list. */
    final List<NodeState> unlisted = new ArrayList<>();
    /** The ranges in which the peer has a member that this node does not know. */
    final List<HashRange> unknown = new ArrayList<>();
    /** The heartbeats that are greater here. */
    final List<Bucket> news = new ArrayList<>();
    /** The ranges of several members in which the peer has greater versions. */
    final List<HashRange> staleRanges = new ArrayList<>();
    /** The same for single members. They get entries, so that the reply does not look itemized. */
    final List<NodeState> staleMembers = new ArrayList<>();

    private final HashOrderedDigestIndex ordered;
    private final Digest.Builder resolved;
    /** The ranges with the same members on both sides, in ascending order. */
    private final List<HashRange> agreed = new ArrayList<>();

    // indexed by position
    private final BitSet hasGreaterHeartbeat = new BitSet();
    private final BitSet isStale = new BitSet();

    /** Creates a comparison that adds the peer's numbers of each known member to {@code resolved}. */
    ItemComparison(HashOrderedDigestIndex ordered, Digest.Builder resolved) {
        this.ordered = ordered;
        this.resolved = resolved;
    }

    /** Returns whether a digest that asks back has an item, and lists no range by name. */
    static boolean isItemized(Digest digest, List<Bucket> buckets, GossipAddress receiver) {
        if (buckets.stream().noneMatch(ItemComparison::isItem)) {
            return false;
        }
        TreeSet<Integer> places = new TreeSet<>();
        for (int i = 0; i < digest.size(); i++) {
            if (!digest.identity(i)
                    .gossipAddress()
                    .equals(receiver)) { // the initiator has an entry before it is in a bucket
                places.add(HashRange.placeOf(digest.identity(i).fingerprint()));
            }
        }
        return buckets.stream()
                .filter(Bucket.Names.class::isInstance)
                .map(Bucket::range)
                .allMatch(range -> places.subSet(range.start(), range.end()).isEmpty());
    }

    private static boolean isItem(Bucket bucket) {
        return bucket instanceof Bucket.Numbers numbers && numbers.members() == 1;
    }

    /** Reads the next bucket if it has at most one member, and returns whether it did. */
    boolean read(Bucket bucket) {
        if (bucket instanceof Bucket.Names) {
            readEmpty(bucket.range());
        } else if (isItem(bucket)) {
            readItem((Bucket.Numbers) bucket);
        } else {
            return false;
        }
        return true;
    }

    private void readEmpty(HashRange range) {
        int start = ordered.start(range);
        int end = ordered.end(range);
        if (start == end) {
            agree(range);
        }
        for (int at = start; at < end; at++) {
            unlisted.add(ordered.node(at));
        }
    }

    private void readItem(Bucket.Numbers item) {
        long[] numbers = item.numbers();
        int end = ordered.end(item.range());
        for (int at = ordered.start(item.range()); at < end; at++) {
            if (ordered.memberCheck(at, at + 1) == item.check()) {
                NodeState node = ordered.node(at);
                resolved.add(node.identity(), numbers[0], numbers[1], numbers[2]);
                isStale.set(at, ordered.lacks(at, numbers[2]));
                // As in the response to a brief bucket, a heartbeat without versions implies that they are equal.
                hasGreaterHeartbeat.set(
                        at,
                        numbers[2] == node.maxVersion() && Long.compareUnsigned(ordered.heartbeat(at), numbers[0]) > 0);
                isolate(at, item.range());
                return;
            }
        }
        NodeState omitted = ordered.findOmitted(item);
        if (omitted != null) {
            resolved.add(omitted.identity(), numbers[0], numbers[1], numbers[2]);
        }
        if (omitted == null || ordered.count(item.range()) > 0) {
            unknown.add(item.range());
        }
    }

    /** Separates the peer's only member in a range from the other local ones. */
    private void isolate(int at, HashRange range) {
        if (at < ordered.start(range) || at >= ordered.end(range)) {
            readEmpty(range);
        } else if (ordered.count(range) == 1) {
            agree(range);
        } else if (range.halves().isEmpty()) {
            unknown.add(range);
        } else {
            range.halves().forEach(half -> isolate(at, half));
        }
    }

    private void agree(HashRange range) {
        int last = agreed.size() - 1;
        if (last >= 0
                && range.prefix() % 2 == 1
                && agreed.get(last).equals(new HashRange(range.bits(), range.prefix() - 1))) {
            HashRange both = new HashRange(range.bits() - 1, range.prefix() / 2);
            if (ordered.count(both) <= Bucket.MOST_MEMBERS) {
                agreed.remove(last);
                agree(both);
                return;
            }
        }
        agreed.add(range);
    }

    /** Completes the results. Call it after the last bucket, before the member list changes. */
    void finish() {
        for (HashRange range : agreed) {
            int start = ordered.start(range);
            int end = ordered.end(range);
            BitSet told = hasGreaterHeartbeat.get(start, end);
            boolean lacksVersions = !isStale.get(start, end).isEmpty();
            if (lacksVersions && end - start == 1) {
                staleMembers.add(ordered.node(start));
            } else if (lacksVersions) {
                staleRanges.add(range);
            } else if (!told.isEmpty()) {
                news.add(ordered.news(range, start, end - start, told.toLongArray()[0]));
            }
        }
    }
}
