/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.identity.Utf8;
import io.gossip.core.internal.encoding.CompactDigestWriter;
import io.gossip.core.internal.encoding.WireFormat;
import io.gossip.core.reconcile.ByteBudget;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import java.util.Arrays;

/**
 * Writes one message after the other into the same scratch buffer: {@link #begin}, then the parts of the message in
 * their order on the wire, then {@link #finish}.
 *
 * <p>The digest is written before the delta is even collected, and the delta as it is collected: so the room left for
 * each op rests on real lengths and nothing is encoded twice.
 *
 * <p><b>Threads:</b> confined.
 */
public final class DatagramWriter {
    private static final ThreadLocal<Scratch> OF_THREAD =
            ThreadLocal.withInitial(() -> new Scratch(WireFormat.MAX_DATAGRAM_BYTES));

    /** What is needed from the beginning of a message to its end, and no longer. */
    private static final class Scratch {
        final byte[] buffer;
        final DeltaOpWriter ops = new DeltaOpWriter();
        final DeltaStreamWriter delta = new DeltaStreamWriter();

        Scratch(int datagramBytes) {
            buffer = new byte[datagramBytes + BlockStreamWriter.SLACK_BYTES];
        }
    }

    private final int maxDatagramBytes;
    private final boolean borrows;
    private Scratch scratch;
    private ProtocolVersion version = ProtocolVersion.V0;
    private int length;
    private int digestBytes;

    /**
     * A writer with its own scratch buffer.
     *
     * @param maxDatagramBytes longest message it writes, bytes, 4 to 65,507
     * @throws IllegalArgumentException for another limit
     */
    public DatagramWriter(int maxDatagramBytes) {
        this(maxDatagramBytes, false);
    }

    /**
     * A writer that uses one scratch buffer with all others of its kind on the thread where a message is begun. So each
     * message must be finished before any of them begins the next.
     *
     * @param maxDatagramBytes longest message it writes, bytes, 4 to 65,507
     * @throws IllegalArgumentException for another limit
     */
    public static DatagramWriter borrowing(int maxDatagramBytes) {
        return new DatagramWriter(maxDatagramBytes, true);
    }

    private DatagramWriter(int maxDatagramBytes, boolean borrows) {
        if (maxDatagramBytes < WireFormat.HEADER_BYTES || maxDatagramBytes > WireFormat.MAX_DATAGRAM_BYTES) {
            throw new IllegalArgumentException("maxDatagramBytes must be between 4 and 65507, was " + maxDatagramBytes);
        }
        this.maxDatagramBytes = maxDatagramBytes;
        this.borrows = borrows;
        this.scratch = borrows ? OF_THREAD.get() : new Scratch(maxDatagramBytes);
    }

    /**
     * Starts a message with its header; what was written before is gone.
     *
     * @param version decides how the digest is laid out
     * @param type decides which parts must follow
     */
    public void begin(ProtocolVersion version, MessageType type) {
        if (borrows) {
            scratch = OF_THREAD.get();
        }
        this.version = version;
        WireFormat.putU16(scratch.buffer, 0, WireFormat.MAGIC);
        scratch.buffer[2] = (byte) version.code();
        scratch.buffer[3] = (byte) type.code();
        length = WireFormat.HEADER_BYTES;
        digestBytes = 0;
    }

    /**
     * Appends a digest that names its members, if it leaves enough room for what must follow.
     *
     * @param reserveBytes room to be left, bytes
     * @return whether it was written; if not, the writer is as before
     */
    public boolean digest(DigestImage image, int reserveBytes) {
        int limit = maxDatagramBytes - reserveBytes;
        int end = switch (version) {
            case V0 -> plainDigest(image, limit);
            case V1 -> BlockStreamWriter.writeDigest(image.bytes(), image.plainBytes(), scratch.buffer, length, limit);
            case V2 ->
                limit < length ? -1 : new CompactDigestWriter(scratch.buffer).write(image.toDigest(), length, limit);
        };
        return digestEnds(end);
    }

    /**
     * Appends a digest to a message of version 2.
     *
     * @param digest not checked
     * @return whether it fits; if not, the writer is as before
     */
    public boolean compactDigest(Digest digest) {
        return digestEnds(new CompactDigestWriter(scratch.buffer).write(digest, length, maxDatagramBytes));
    }

    private boolean digestEnds(int end) {
        if (end < 0) return false;
        digestBytes = end - length;
        length = end;
        return true;
    }

    /** {@return the length of the digest of this message, bytes; 0 if it has none} */
    public int digestBytes() {
        return digestBytes;
    }

    /**
     * Appends the cluster id of a SYN.
     *
     * @param clusterId well-formed text
     * @throws IllegalArgumentException if it is not well-formed or does not fit; the writer is as before
     */
    public void clusterId(String clusterId) {
        int bytes = Utf8.length(clusterId);
        if (bytes + Short.BYTES > remaining()) {
            throw new IllegalArgumentException(
                    "a cluster id of " + bytes + " bytes does not fit the " + remaining() + " bytes left");
        }
        length = DeltaOpWriter.string(clusterId, bytes, scratch.buffer, length);
    }

    /**
     * Begins the delta of this message, which is written op by op.
     *
     * @param maxBytes upper bound for the encoded delta, bytes; the room left in the datagram if that is less
     * @return takes what fits, valid until {@link #endDelta}
     */
    public ByteBudget beginDelta(int maxBytes) {
        scratch.delta.begin(scratch.buffer, length, Math.min(maxBytes, remaining()));
        return scratch.delta;
    }

    /**
     * Tells the budget that a delta with a single entry needs.
     *
     * @param owner the member whose entry it is
     * @param entryBytes the UTF-8 length of the key and the value
     * @return bytes
     */
    public static int deltaBytes(NodeIdentity owner, int entryBytes) {
        return (int) DeltaStreamWriter.encodedBound(
                DeltaStreamWriter.nodeOp(owner) + DeltaStreamWriter.keyValueOp(entryBytes, 0));
    }

    /** Ends the delta that was begun. At least one byte must have been left for it. */
    public void endDelta() {
        length = scratch.delta.finish();
    }

    /**
     * Appends a delta that exists already, as tools and tests have it.
     *
     * @param delta versions ascending, no identity twice; not checked
     * @throws IllegalArgumentException if it does not fit or holds text that cannot be written; the writer is as before
     */
    public void delta(Delta delta) {
        scratch.ops.write(delta);
        int end = BlockStreamWriter.write(
                scratch.ops.bytes(), scratch.ops.length(), scratch.buffer, length, maxDatagramBytes);
        if (end < 0) {
            throw new IllegalArgumentException(
                    "the delta does not fit the " + remaining() + " bytes left of a datagram of " + maxDatagramBytes);
        }
        length = end;
    }

    /** {@return the length of the message so far, bytes} */
    public int length() {
        return length;
    }

    /** {@return the message, a fresh array of exactly its length} */
    public byte[] finish() {
        return Arrays.copyOf(scratch.buffer, length);
    }

    private int remaining() {
        return maxDatagramBytes - length;
    }

    private int plainDigest(DigestImage image, int limit) {
        long end = (long) length + Short.BYTES + image.plainBytes();
        if (end > limit) return BlockStreamWriter.DOES_NOT_FIT;
        WireFormat.putU16(scratch.buffer, length, image.size());
        System.arraycopy(image.bytes(), 0, scratch.buffer, length + Short.BYTES, image.plainBytes());
        return (int) end;
    }
}
