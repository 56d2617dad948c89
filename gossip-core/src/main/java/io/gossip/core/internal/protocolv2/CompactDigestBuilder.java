/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.protocolv2;

import io.gossip.core.internal.encoding.CompactDigestWriter;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Builds a V2 digest within a size limit. A range that does not fit is halved, and the order is random so that each
 * part gets its turn.
 */
final class CompactDigestBuilder {
    private static final Comparator<Bucket> BY_PLACE =
            Comparator.comparingInt(bucket -> bucket.range().start());

    private final HashOrderedMembers roster;
    private final RandomGenerator random;
    private final List<NodeDigest> entries = new ArrayList<>();
    private final List<Bucket> buckets = new ArrayList<>();

    /** The members that are already listed individually, and need not be repeated in their range. */
    private final List<NodeState> introduced = new ArrayList<>();

    private int roomBytes;
    private boolean isCut;

    CompactDigestBuilder(HashOrderedMembers roster, int roomBytes, RandomGenerator random) {
        this.roster = roster;
        this.roomBytes = roomBytes - CompactDigestWriter.FRAME_BYTES;
        this.random = random;
    }

    static NodeDigest entryOf(NodeState node) {
        return new NodeDigest(node.identity(), node.heartbeat(), node.lastGcVersion(), node.maxVersion());
    }

    /** Returns whether something did not fit. */
    boolean isCut() {
        return isCut;
    }

    void leaveHalfOfTheRoom() {
        roomBytes /= 2;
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
        return inTurn(
                ranges,
                range -> (members(range) <= Bucket.MOST_MEMBERS && add(roster.numbers(range)))
                        || (members(range) > 1 && addNumbers(range.halves())));
    }

    /** Adds the ranges, and returns whether all of them fit. */
    boolean addNames(List<HashRange> ranges) {
        return inTurn(ranges, range -> name(range) || (members(range) > 1 && addNames(range.halves())));
    }

    private boolean inTurn(List<HashRange> ranges, Predicate<HashRange> fits) {
        int first = ranges.size() > 1 ? random.nextInt(ranges.size()) : 0;
        for (int i = 0; i < ranges.size(); i++) {
            if (!fits.test(ranges.get((first + i) % ranges.size()))) {
                return false;
            }
        }
        return true;
    }

    private int members(HashRange range) {
        return roster.end(range) - roster.start(range);
    }

    private boolean name(HashRange range) {
        Bucket bucket = new Bucket.Names(range);
        List<NodeDigest> named = new ArrayList<>();
        int bytes = CompactDigestWriter.bytesOf(bucket);
        int end = roster.end(range);
        for (int at = roster.start(range); at < end && bytes <= roomBytes; at++) {
            if (!introduced.contains(roster.node(at))) {
                NodeDigest entry = entryOf(roster.node(at));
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
        if (bytes > roomBytes) {
            isCut = true;
            return false;
        }
        roomBytes -= bytes;
        return true;
    }

    Digest finish(boolean asksBack) {
        buckets.sort(BY_PLACE);
        return Digest.of(entries).with(new Buckets(buckets, asksBack));
    }
}
