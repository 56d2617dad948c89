/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.internal.encoding.CompactDigestWriter;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Builds a V2 digest within a size limit. A range that does not fit is halved, and the order is random so that each
 * part gets its turn.
 */
final class CompactDigestBuilder {
    private static final Comparator<Bucket> BY_PLACE =
            Comparator.comparingInt(bucket -> bucket.range().start());

    private final HashOrderedDigestIndex ordered;
    private final RandomGenerator random;
    private final List<NodeDigest> entries = new ArrayList<>();
    private final List<Bucket> buckets = new ArrayList<>();

    /** The members that are already listed individually, and need not be repeated in their range. */
    private final Set<NodeState> introduced = new HashSet<>();

    private int availableBytes;
    private boolean isTruncated;

    CompactDigestBuilder(HashOrderedDigestIndex ordered, int availableBytes, RandomGenerator random) {
        this.ordered = ordered;
        this.availableBytes = availableBytes - CompactDigestWriter.FRAME_BYTES;
        this.random = random;
    }

    static NodeDigest entryOf(NodeState node) {
        return new NodeDigest(node.identity(), node.heartbeat(), node.lastGcVersion(), node.maxVersion());
    }

    /** Returns whether something did not fit. */
    boolean isTruncated() {
        return isTruncated;
    }

    void reserveHalf() {
        availableBytes /= 2;
    }

    /** Lists one member, and returns whether it fit. */
    boolean introduce(NodeState node) {
        NodeDigest entry = entryOf(node);
        if (!introduced.contains(node) && take(CompactDigestWriter.bytesOf(entry))) {
            introduced.add(node);
            entries.add(entry);
        }
        return introduced.contains(node);
    }

    /** Adds a bucket, and returns whether it fit. */
    boolean add(Bucket bucket) {
        return take(CompactDigestWriter.bytesOf(bucket)) && buckets.add(bucket);
    }

    /** Adds the ranges, and returns whether all of them fit. */
    boolean addNumbers(List<HashRange> ranges) {
        return forRound(
                ranges,
                range -> (ordered.count(range) <= Bucket.MOST_MEMBERS && add(ordered.numbers(range)))
                        || (ordered.count(range) > 1 && addNumbers(range.halves())));
    }

    /** Adds the ranges, and returns whether all of them fit. */
    boolean addNames(List<HashRange> ranges) {
        return forRound(ranges, range -> name(range) || (ordered.count(range) > 1 && addNames(range.halves())));
    }

    private boolean forRound(List<HashRange> ranges, Predicate<HashRange> fits) {
        int first = ranges.size() > 1 ? random.nextInt(ranges.size()) : 0;
        for (int i = 0; i < ranges.size(); i++) {
            if (!fits.test(ranges.get((first + i) % ranges.size()))) {
                return false;
            }
        }
        return true;
    }

    private boolean name(HashRange range) {
        Bucket bucket = new Bucket.Names(range);
        List<NodeDigest> named = new ArrayList<>();
        int bytes = CompactDigestWriter.bytesOf(bucket);
        int end = ordered.end(range);
        for (int at = ordered.start(range); at < end && bytes <= availableBytes; at++) {
            if (!introduced.contains(ordered.node(at))) {
                NodeDigest entry = entryOf(ordered.node(at));
                named.add(entry);
                bytes += CompactDigestWriter.bytesOf(entry);
            }
        }
        if (!take(bytes)) {
            return false;
        }
        entries.addAll(named);
        buckets.add(bucket);
        return true;
    }

    private boolean take(int bytes) {
        if (bytes > availableBytes) {
            isTruncated = true;
            return false;
        }
        availableBytes -= bytes;
        return true;
    }

    Digest finish(boolean asksBack) {
        buckets.sort(BY_PLACE);
        return Digest.of(entries).with(new Buckets(buckets, asksBack));
    }
}
