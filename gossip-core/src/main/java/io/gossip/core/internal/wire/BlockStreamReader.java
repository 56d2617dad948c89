/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.internal.encoding.ZstdDecompressor;
import io.gossip.core.wire.DecodeError;
import java.util.Arrays;

/**
 * Reads a whole block stream and exposes its content as one contiguous buffer. Items may span blocks, and a contiguous
 * buffer is the fastest to parse.
 *
 * <p>Memory is bounded by the content limit plus one block, because the limit is checked after each block. The buffer
 * is reused for the next stream, unless an unusual stream made it large.
 */
final class BlockStreamReader {
    private static final int MAX_RETAINED_BYTES = 512 * 1024;
    private static final int MAX_RETAINED_BLOCKS = 256;

    private final BoundsCheckedWireReader content = new BoundsCheckedWireReader(this::datagramOffset);
    private byte[] buffer = new byte[0];
    private int maxStreamBytes;
    private int length;
    private int[] blocks = new int[8]; // two ints per block: its offsets in the content and in the datagram
    private int blockCount;
    private int endOffset;

    /**
     * Reads the stream at the cursor, and leaves the cursor after the stream's end byte.
     *
     * @param contentLimit the maximum length of the decompressed content, in bytes
     * @return a cursor over the content, which is valid until the next call
     */
    BoundsCheckedWireReader read(BoundsCheckedWireReader datagram, int contentLimit, DatagramParseObserver observer)
            throws MalformedDatagramException {
        clear();
        maxStreamBytes = contentLimit;
        while (true) {
            int offset = datagram.position();
            int type = datagram.u8("the block type");
            switch (type) {
                case GossipWireFormat.END_OF_STREAM -> {
                    endOffset = offset;
                    observer.streamEnd(buffer, length);
                    content.reset(buffer, 0, length);
                    return content;
                }
                case GossipWireFormat.ZSTD_BLOCK, GossipWireFormat.RAW_BLOCK -> block(datagram, offset, type, observer);
                default ->
                    throw datagram.malformed(
                            DecodeError.BAD_BLOCK_TYPE, offset, "block type must be 0, 1 or 2, was " + type);
            }
        }
    }

    private void block(BoundsCheckedWireReader datagram, int offset, int type, DatagramParseObserver observer)
            throws MalformedDatagramException {
        int wireLength = datagram.u16("the block length");
        if (wireLength > datagram.remaining()) {
            throw datagram.malformed(DecodeError.TRUNCATED, datagram.position(), "ends inside the block payload");
        }
        recordBlock(offset);
        int added =
                type == GossipWireFormat.RAW_BLOCK ? readRaw(datagram, wireLength) : zstd(datagram, offset, wireLength);
        if (added > maxStreamBytes - length) {
            throw datagram.malformed(
                    DecodeError.STREAM_TOO_LARGE, offset, "stream content exceeds " + maxStreamBytes + " bytes");
        }
        length += added;
        datagram.skip(wireLength);
        observer.block(offset, type, wireLength, added);
    }

    private int readRaw(BoundsCheckedWireReader datagram, int wireLength) {
        ensureCapacity(wireLength);
        System.arraycopy(datagram.bytes(), datagram.position(), buffer, length, wireLength);
        return wireLength;
    }

    private int zstd(BoundsCheckedWireReader datagram, int offset, int wireLength) throws MalformedDatagramException {
        ZstdDecompressor decompressor = ZstdDecompressor.ofThread();
        int added = decompressor.decompress(datagram.bytes(), datagram.position(), wireLength);
        if (added == ZstdDecompressor.BAD) {
            throw datagram.malformed(DecodeError.BAD_ZSTD, offset, "block does not decompress to at most 65535 bytes");
        }
        ensureCapacity(added);
        System.arraycopy(decompressor.content(), 0, buffer, length, added);
        return added;
    }

    private void ensureCapacity(int bytes) {
        if (bytes > buffer.length - length) {
            // Doubles the buffer, but not beyond the limit plus the one block that exceeds it.
            long doubled = Math.min(2L * buffer.length, (long) maxStreamBytes + GossipWireFormat.MAX_BLOCK_BYTES);
            buffer = Arrays.copyOf(buffer, (int) Math.max(doubled, length + bytes));
        }
    }

    private void recordBlock(int offset) {
        if (2 * blockCount == blocks.length) {
            blocks = Arrays.copyOf(blocks, 2 * blocks.length);
        }
        blocks[2 * blockCount] = length;
        blocks[2 * blockCount + 1] = offset;
        blockCount++;
    }

    private void clear() {
        if (buffer.length > MAX_RETAINED_BYTES) {
            buffer = new byte[0];
        }
        if (blocks.length > 2 * MAX_RETAINED_BLOCKS) {
            blocks = new int[8];
        }
        length = 0;
        blockCount = 0;
    }

    /** Returns the datagram offset of the block that holds a position of the content. */
    private int datagramOffset(int position) {
        if (position >= length) return endOffset;
        int block = blockCount - 1;
        while (blocks[2 * block] > position) {
            block--;
        }
        return blocks[2 * block + 1];
    }
}
