/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import static io.gossip.core.internal.encoding.CompactDigestWriter.BITS;
import static io.gossip.core.internal.encoding.CompactDigestWriter.BRIEF;
import static io.gossip.core.internal.encoding.CompactDigestWriter.BUCKETS_ASKING_BACK;
import static io.gossip.core.internal.encoding.CompactDigestWriter.FORM;
import static io.gossip.core.internal.encoding.CompactDigestWriter.HAS_PREFIX;
import static io.gossip.core.internal.encoding.CompactDigestWriter.NAMES;
import static io.gossip.core.internal.encoding.CompactDigestWriter.NEWS;
import static io.gossip.core.internal.encoding.CompactDigestWriter.WHOLE;

import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.wire.DecodeError;
import java.util.ArrayList;
import java.util.List;

/** Decodes a V2 digest. Buckets must not overlap, so no datagram can make its receiver process a member twice. */
final class CompactDigestReader {
    private final BoundsCheckedWireReader in;
    private final IdentityTable known;

    CompactDigestReader(BoundsCheckedWireReader in, IdentityTable known) {
        this.in = in;
        this.known = known;
    }

    Digest read(Digest.Builder entries) throws MalformedDatagramException {
        int kind = in.u8("the kind of digest");
        if (kind > BUCKETS_ASKING_BACK) {
            throw invalidDigest(in.position() - 1, "the kind of digest must be 0 to 2, was " + kind);
        }
        for (long left = in.varint("the entry count"); left != 0; left--) {
            entries.add(
                    in.identity(known), in.varint("heartbeat"), in.varint("last gc version"), in.varint("max version"));
        }
        return kind == WHOLE
                ? entries.build()
                : entries.build().with(new Buckets(buckets(), kind == BUCKETS_ASKING_BACK));
    }

    private List<Bucket> buckets() throws MalformedDatagramException {
        List<Bucket> buckets = new ArrayList<>();
        int reached = 0;
        for (long left = in.varint("the bucket count"); left != 0; left--) {
            int head = in.u8("a bucket");
            HashRange range = range(head, reached);
            buckets.add(bucket(head & FORM, range));
            reached = range.end();
        }
        return buckets;
    }

    private HashRange range(int head, int reached) throws MalformedDatagramException {
        int at = in.position() - 1;
        int bits = head & BITS;
        if (bits > HashRange.MOST_BITS) {
            throw invalidDigest(at, "a prefix has at most " + HashRange.MOST_BITS + " bits, was " + bits);
        }
        long prefix = (head & HAS_PREFIX) != 0 ? in.varint("a prefix") : reached >>> (HashRange.MOST_BITS - bits);
        if (prefix >>> bits != 0) {
            throw invalidDigest(at, "a bucket lies beyond the last hash position");
        }
        HashRange range = new HashRange(bits, (int) prefix);
        if (range.start() < reached) {
            throw invalidDigest(at, "a bucket begins before the end of the one before it");
        }
        return range;
    }

    private Bucket bucket(int form, HashRange range) throws MalformedDatagramException {
        if (form == NAMES) {
            return new Bucket.Names(range);
        }
        int members = in.u8("the member count");
        if (members > Bucket.MOST_MEMBERS) {
            throw invalidDigest(
                    in.position() - 1, "a bucket has at most " + Bucket.MOST_MEMBERS + " members, was " + members);
        }
        int check = in.i32("a check");
        return switch (form) {
            case BRIEF -> new Bucket.Brief(range, check, in.i32("a check"), in.u16s(members, "heartbeats"));
            case NEWS -> news(range, members, check);
            default -> numbers(range, members, check);
        };
    }

    private Bucket news(HashRange range, int members, int check) throws MalformedDatagramException {
        long told = 0;
        for (int bit = 0; bit < members; bit += Byte.SIZE) {
            told |= (long) in.u8("a bitmap") << bit;
        }
        if (Long.SIZE - Long.numberOfLeadingZeros(told) > members) {
            throw invalidDigest(in.position() - 1, "a bitmap has a bit set beyond its " + members + " members");
        }
        return new Bucket.News(range, members, check, told, in.u16s(Long.bitCount(told), "heartbeats"));
    }

    private Bucket numbers(HashRange range, int members, int check) throws MalformedDatagramException {
        long[] numbers = new long[3 * members];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = in.varint("the numbers of a member");
        }
        return new Bucket.Numbers(range, check, numbers);
    }

    private MalformedDatagramException invalidDigest(int at, String reason) {
        return in.malformed(DecodeError.BAD_DIGEST, at, reason);
    }
}
