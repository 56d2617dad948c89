/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.reconcile.NodeDigest;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** Encodes a V2 digest, and computes upper bounds for the lengths of its parts. */
public final class CompactDigestWriter {
    // The first byte of a digest is its kind.
    public static final int WHOLE = 0;
    static final int BUCKETS = 1;
    public static final int BUCKETS_ASKING_BACK = 2;

    // The first byte of a bucket holds its form, whether a prefix follows, and the length of the prefix.
    public static final int BRIEF = 0x00;
    public static final int NEWS = 0x40;
    static final int NUMBERS = 0x80;
    public static final int NAMES = 0xc0;
    public static final int FORM = 0xc0;
    public static final int HAS_PREFIX = 0x20;
    public static final int BITS = 0x1f;

    /** The maximum length of a digest without its entries and buckets: the kind and two counts. */
    public static final int FRAME_BYTES = 1 + 2 + 3;

    private final ByteBuffer out;

    /** Creates a writer for the given array. */
    public CompactDigestWriter(byte[] target) {
        this.out = ByteBuffer.wrap(target).order(ByteOrder.LITTLE_ENDIAN);
    }

    public static int bytesOf(NodeDigest entry) {
        return entry.identity().wireLength()
                + bytesOf(entry.heartbeat())
                + bytesOf(entry.lastGcVersion())
                + bytesOf(entry.maxVersion());
    }

    /**
     * Returns the length of a bucket including its prefix, although the prefix is omitted if the previous bucket
     * implies it.
     */
    public static int bytesOf(Bucket bucket) {
        int head = 1 + bytesOf(bucket.range().prefix());
        int checked = head + 1 + Integer.BYTES;
        return switch (bucket) {
            case Bucket.Brief brief -> checked + Integer.BYTES + Character.BYTES * brief.heartbeats().length;
            case Bucket.News news ->
                checked + (news.members() + 7) / Byte.SIZE + Character.BYTES * news.heartbeats().length;
            case Bucket.Numbers numbers -> {
                for (long number : numbers.numbers()) {
                    checked += bytesOf(number);
                }
                yield checked;
            }
            case Bucket.Names _ -> head;
        };
    }

    private static int bytesOf(long varint) {
        return (Long.SIZE - Long.numberOfLeadingZeros(varint | 1) + 6) / 7;
    }

    /** Writes a digest at {@code from}, and returns its end, or -1 if it would exceed the limit. */
    public int write(Digest digest, int from, int limit) {
        out.limit(limit).position(from);
        Buckets buckets = digest.buckets();
        try {
            out.put((byte) (buckets == null ? WHOLE : buckets.asksBack() ? BUCKETS_ASKING_BACK : BUCKETS));
            entries(digest);
            if (buckets != null) {
                buckets(buckets.inOrder());
            }
            return out.position();
        } catch (BufferOverflowException e) {
            return -1;
        }
    }

    private void entries(Digest digest) {
        varint(digest.size());
        for (int i = 0; i < digest.size(); i++) {
            NodeIdentity identity = digest.identity(i);
            if (identity.wireLength() > out.remaining()) {
                throw new BufferOverflowException();
            }
            identity.writeTo(out.array(), out.position());
            out.position(out.position() + identity.wireLength());
            varint(digest.heartbeat(i));
            varint(digest.lastGcVersion(i));
            varint(digest.maxVersion(i));
        }
    }

    private void buckets(List<Bucket> buckets) {
        varint(buckets.size());
        int reached = 0;
        for (Bucket bucket : buckets) {
            bucket(bucket, reached);
            reached = bucket.range().end();
        }
    }

    private void bucket(Bucket bucket, int reached) {
        switch (bucket) {
            case Bucket.Brief brief -> {
                head(BRIEF, bucket.range(), reached);
                out.put((byte) brief.heartbeats().length).putInt(brief.check()).putInt(brief.versionCheck());
                heartbeats(brief.heartbeats());
            }
            case Bucket.News news -> {
                head(NEWS, bucket.range(), reached);
                out.put((byte) news.members()).putInt(news.check());
                for (int bit = 0; bit < news.members(); bit += Byte.SIZE) {
                    out.put((byte) (news.told() >>> bit));
                }
                heartbeats(news.heartbeats());
            }
            case Bucket.Numbers numbers -> {
                head(NUMBERS, bucket.range(), reached);
                out.put((byte) numbers.members()).putInt(numbers.check());
                for (long number : numbers.numbers()) {
                    varint(number);
                }
            }
            case Bucket.Names _ -> head(NAMES, bucket.range(), reached);
        }
    }

    private void head(int form, HashRange range, int reached) {
        boolean follows = range.start() == reached;
        out.put((byte) (form | (follows ? 0 : HAS_PREFIX) | range.bits()));
        if (!follows) {
            varint(range.prefix());
        }
    }

    private void heartbeats(char[] lowBits) {
        for (char heartbeat : lowBits) {
            out.putChar(heartbeat);
        }
    }

    private void varint(long value) {
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        out.put((byte) rest);
    }
}
