/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.encoding.Compression;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.reconcile.ByteBudget;
import io.gossip.core.reconcile.NodeHead;
import io.gossip.core.state.KeyMutation;
import java.util.function.Supplier;

/**
 * Writes the block stream of a delta one operation at a time, for as long as each operation is certain to fit.
 *
 * <p>A block is compressed as soon as it is full, and counts with its actual length from then on. Pending bytes count
 * uncompressed. With {@code out} bytes written and {@code s} bytes pending, including the new operation, the bound is
 * {@code out + s + 3 · ceil(s / 16,384) + 1}.
 */
final class DeltaBlockWriter implements ByteBudget {
    /**
     * The maximum uncompressed length of one delta. It bounds the work per response for both sender and receiver, and
     * is far below the content limit of receivers.
     */
    static final int MAX_CONTENT_BYTES = 1 << 20;

    /**
     * The largest datagram that any network carries in one packet: the minimum IPv6 MTU of 1,280 bytes, minus the IPv6
     * and UDP headers. Up to this size, compression saves no packets and only costs CPU time on both sides.
     */
    static final int ONE_PACKET_BYTES = 1_232;

    private final DeltaOperationEncoder pending = new DeltaOperationEncoder();
    private byte[] target = new byte[0];
    private Supplier<Compression> compression = () -> Compression.NONE;
    private int start;
    private int end;
    private int flushedBytes;
    private int budget;

    /**
     * Begins a delta.
     *
     * @param target the output, with {@link BlockStreamWriter#SLACK_BYTES} after {@code start + budget}
     * @param budget the maximum length of the delta, including its end byte
     * @param compression see {@link DatagramWriter#beginDelta}
     */
    void begin(byte[] target, int start, int budget, Supplier<Compression> compression) {
        this.compression = compression;
        this.target = target;
        this.start = start;
        this.end = start;
        this.budget = budget;
        this.flushedBytes = 0;
        pending.clear();
    }

    /** Ends the delta and returns its end position in the target. */
    int finish() {
        if (pending.length() > 0) {
            boolean onePacket = end + encodedBound(pending.length()) <= ONE_PACKET_BYTES;
            Compression wanted = onePacket ? Compression.NONE : compression.get();
            end = BlockStreamWriter.block(wanted, pending.bytes(), 0, pending.length(), target, end);
            pending.clear();
        }
        compression = () -> Compression.NONE; // a thread's writer must not keep an engine reachable
        target[end] = GossipWireFormat.END_OF_STREAM;
        return end + 1;
    }

    /** Returns the encoded length of a delta with {@code opBytes} bytes of incompressible operations. */
    static long encodedBound(long opBytes) {
        long blockCount = (opBytes + GossipWireFormat.BLOCK_BYTES - 1) / GossipWireFormat.BLOCK_BYTES;
        return opBytes + GossipWireFormat.BLOCK_HEADER_BYTES * blockCount + 1;
    }

    @Override
    public boolean addNodeWithKeyValue(NodeHead head, KeyMutation mutation, int keyBytes, int valueBytes) {
        if (!fits(nodeOp(head.identity()) + keyValueOp(keyBytes, valueBytes))) return false;
        pending.node(head.identity(), head.lastGcVersion(), head.fromVersionExcluded());
        pending.keyValue(mutation, keyBytes, valueBytes);
        flushFullBlocks();
        return true;
    }

    @Override
    public boolean addNodeWithMaxVersion(NodeHead head, long maxVersion) {
        if (!fits(nodeOp(head.identity()) + GossipWireFormat.MAX_VERSION_OP_BYTES)) return false;
        pending.node(head.identity(), head.lastGcVersion(), head.fromVersionExcluded());
        pending.maxVersion(maxVersion);
        flushFullBlocks();
        return true;
    }

    @Override
    public boolean addKeyValue(KeyMutation mutation, int keyBytes, int valueBytes) {
        if (!fits(keyValueOp(keyBytes, valueBytes))) return false;
        pending.keyValue(mutation, keyBytes, valueBytes);
        flushFullBlocks();
        return true;
    }

    @Override
    public boolean addMaxVersion(long maxVersion) {
        if (!fits(GossipWireFormat.MAX_VERSION_OP_BYTES)) return false;
        pending.maxVersion(maxVersion);
        flushFullBlocks();
        return true;
    }

    @Override
    public boolean fitsAlone(NodeIdentity identity, int keyBytes, int valueBytes) {
        return encodedBound(nodeOp(identity) + keyValueOp(keyBytes, valueBytes)) <= budget;
    }

    private boolean fits(long opBytes) {
        long pendingBytes = pending.length() + opBytes;
        return end - start + encodedBound(pendingBytes) <= budget && flushedBytes + pendingBytes <= MAX_CONTENT_BYTES;
    }

    private void flushFullBlocks() {
        while (pending.length() > GossipWireFormat.BLOCK_BYTES) {
            Compression wanted = compression.get();
            int blockStart = end;
            end = BlockStreamWriter.block(wanted, pending.bytes(), 0, GossipWireFormat.BLOCK_BYTES, target, end);
            // DEFLATE is slowest where it saves least, and then takes longer than sending the bytes that it saves.
            if (wanted == Compression.DEFLATE && end - blockStart > GossipWireFormat.BLOCK_BYTES / 2) {
                compression = () -> Compression.NONE;
            }
            pending.dropFirst(GossipWireFormat.BLOCK_BYTES);
            flushedBytes += GossipWireFormat.BLOCK_BYTES;
        }
    }

    static long nodeOp(NodeIdentity identity) {
        return (long) GossipWireFormat.NODE_OP_FIXED_BYTES + identity.wireLength();
    }

    static long keyValueOp(int keyBytes, int valueBytes) {
        return (long) GossipWireFormat.KEY_VALUE_OP_FIXED_BYTES + keyBytes + valueBytes;
    }
}
