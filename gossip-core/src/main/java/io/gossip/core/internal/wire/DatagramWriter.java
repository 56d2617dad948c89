/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.encoding.CompactDigestWriter;
import io.gossip.core.internal.encoding.Compression;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.reconcile.ByteBudget;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.wire.ProtocolVersion;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Encodes messages one at a time into a reusable buffer. Call {@link #begin}, write the parts of the message in wire
 * order, and then call {@link #finish}.
 *
 * <p>The digest is written before the delta is computed, and the delta is written while it is computed. The remaining
 * space is therefore based on actual lengths, and nothing is encoded twice.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class DatagramWriter {
    private static final ThreadLocal<Scratch> THREAD_SCRATCH =
            ThreadLocal.withInitial(() -> new Scratch(GossipWireFormat.MAX_DATAGRAM_BYTES));

    /** The buffers that are needed only while one message is being written. */
    private static final class Scratch {
        final byte[] buffer;
        final DeltaOperationEncoder ops = new DeltaOperationEncoder();
        final DeltaBlockWriter delta = new DeltaBlockWriter();

        Scratch(int datagramBytes) {
            buffer = new byte[datagramBytes + BlockStreamWriter.SLACK_BYTES];
        }
    }

    private final int maxDatagramBytes;
    private final boolean usesThreadLocalBuffers;
    private Scratch scratch;
    private ProtocolVersion version = ProtocolVersion.V0;
    private int length;
    private int digestBytes;

    /**
     * Creates a writer with its own buffer.
     *
     * @param maxDatagramBytes the maximum length of a message, 4 to 65,507 bytes
     * @throws IllegalArgumentException if the limit is out of range
     */
    public DatagramWriter(int maxDatagramBytes) {
        this(maxDatagramBytes, false);
    }

    /**
     * Creates a writer that uses a thread-local buffer, which it shares with all other such writers on the thread that
     * calls {@link #begin}. Each message must be finished before any of these writers begins the next.
     *
     * @param maxDatagramBytes the maximum length of a message, 4 to 65,507 bytes
     * @throws IllegalArgumentException if the limit is out of range
     */
    public static DatagramWriter borrowing(int maxDatagramBytes) {
        return new DatagramWriter(maxDatagramBytes, true);
    }

    private DatagramWriter(int maxDatagramBytes, boolean usesThreadLocalBuffers) {
        if (maxDatagramBytes < GossipWireFormat.HEADER_BYTES
                || maxDatagramBytes > GossipWireFormat.MAX_DATAGRAM_BYTES) {
            throw new IllegalArgumentException("maxDatagramBytes must be between 4 and 65507, was " + maxDatagramBytes);
        }
        this.maxDatagramBytes = maxDatagramBytes;
        this.usesThreadLocalBuffers = usesThreadLocalBuffers;
        this.scratch = usesThreadLocalBuffers ? THREAD_SCRATCH.get() : new Scratch(maxDatagramBytes);
    }

    /**
     * Discards the previous message and writes the header of a new one.
     *
     * @param version the protocol version, which determines the encoding of the digest
     * @param type the message type, which determines the parts that must follow
     */
    public void begin(ProtocolVersion version, MessageType type) {
        if (usesThreadLocalBuffers) {
            scratch = THREAD_SCRATCH.get();
        }
        this.version = version;
        GossipWireFormat.putU16(scratch.buffer, 0, GossipWireFormat.MAGIC);
        scratch.buffer[2] = (byte) version.code();
        scratch.buffer[3] = (byte) type.code();
        length = GossipWireFormat.HEADER_BYTES;
        digestBytes = 0;
    }

    /**
     * Appends a digest that lists full identities, if it leaves enough space for the rest of the message.
     *
     * @param image the encoded entries
     * @param reserveBytes the space that must remain
     * @return whether the digest was written; if not, the message is unchanged
     */
    public boolean digest(DigestImage image, int reserveBytes) {
        int limit = maxDatagramBytes - reserveBytes;
        int end = switch (version) {
            case V0 -> plainDigest(image, limit);
            case V1 -> BlockStreamWriter.write(image.bytes(), image.plainBytes(), scratch.buffer, length, limit);
            case V2 ->
                limit < length ? -1 : new CompactDigestWriter(scratch.buffer).write(image.toDigest(), length, limit);
        };
        return commitDigest(end);
    }

    /**
     * Appends a digest to a V2 message.
     *
     * @param digest the digest, which is not validated
     * @return whether the digest was written; if it does not fit, the message is unchanged
     */
    public boolean compactDigest(Digest digest) {
        return commitDigest(new CompactDigestWriter(scratch.buffer).write(digest, length, maxDatagramBytes));
    }

    private boolean commitDigest(int end) {
        if (end < 0) return false;
        digestBytes = end - length;
        length = end;
        return true;
    }

    /** {@return the length of this message's digest in bytes, or 0 if it has none} */
    public int digestBytes() {
        return digestBytes;
    }

    /**
     * Appends the cluster id of a SYN.
     *
     * @throws IllegalArgumentException if the id contains an unpaired surrogate or does not fit; the message is
     *     unchanged
     */
    public void clusterId(String clusterId) {
        int bytes = Utf8.length(clusterId);
        if (bytes + Short.BYTES > remaining()) {
            throw new IllegalArgumentException("a cluster id of " + bytes + " bytes does not fit into the "
                    + remaining() + " bytes left in the datagram; write a smaller digest, or shorten the cluster id");
        }
        length = DeltaOperationEncoder.string("cluster id", clusterId, bytes, scratch.buffer, length);
    }

    /**
     * Begins the delta of this message, which the caller then writes one operation at a time.
     *
     * @param maxBytes the maximum length of the encoded delta; the space left in the datagram also limits it
     * @param compression chooses what the receiver reads; not called for a datagram that fits into one packet
     * @return the budget that accepts the operations; valid until {@link #endDelta}
     */
    public ByteBudget beginDelta(int maxBytes, Supplier<Compression> compression) {
        scratch.delta.begin(scratch.buffer, length, Math.min(maxBytes, remaining()), compression);
        return scratch.delta;
    }

    /**
     * Returns the budget, in bytes, that a delta with a single entry needs.
     *
     * @param owner the member that owns the entry
     * @param entryBytes the UTF-8 length of the key and the value
     */
    public static int deltaBytes(NodeIdentity owner, int entryBytes) {
        return (int) DeltaBlockWriter.encodedBound(
                DeltaBlockWriter.nodeOp(owner) + DeltaBlockWriter.keyValueOp(entryBytes, 0));
    }

    /** Ends the current delta. The datagram must have had at least one byte left when the delta began. */
    public void endDelta() {
        length = scratch.delta.finish();
    }

    /** Appends an empty delta. The datagram must have at least one byte left. */
    public void emptyDelta() {
        scratch.buffer[length++] = GossipWireFormat.END_OF_STREAM;
    }

    /**
     * Appends a complete delta. This is for tools and tests; a node uses {@link #beginDelta}.
     *
     * @param delta a delta with ascending versions and distinct identities, which is not validated
     * @throws IllegalArgumentException if the delta does not fit or has a string that cannot be encoded; the message is
     *     unchanged
     */
    public void delta(Delta delta) {
        scratch.ops.write(delta);
        int end = BlockStreamWriter.write(
                scratch.ops.bytes(), scratch.ops.length(), scratch.buffer, length, maxDatagramBytes);
        if (end < 0) {
            throw new IllegalArgumentException("the delta does not fit into the " + remaining()
                    + " bytes left in a datagram of " + maxDatagramBytes + " bytes; split it over several messages");
        }
        length = end;
    }

    /** {@return the current length of the message, in bytes} */
    public int length() {
        return length;
    }

    /** {@return a copy of the message, in an array of exactly its length} */
    public byte[] finish() {
        return Arrays.copyOf(scratch.buffer, length);
    }

    private int remaining() {
        return maxDatagramBytes - length;
    }

    private int plainDigest(DigestImage image, int limit) {
        long end = (long) length + Short.BYTES + image.plainBytes();
        if (end > limit) return BlockStreamWriter.DOES_NOT_FIT;
        GossipWireFormat.putU16(scratch.buffer, length, image.size());
        System.arraycopy(image.bytes(), 0, scratch.buffer, length + Short.BYTES, image.plainBytes());
        return (int) end;
    }
}
