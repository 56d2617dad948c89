/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.internal.encoding.Compression;
import io.gossip.core.internal.encoding.Deflate;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.internal.encoding.Zstd;
import io.gossip.core.wire.DecodeError;
import java.util.Arrays;
import java.util.Optional;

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
            if (type == GossipWireFormat.END_OF_STREAM) {
                endOffset = offset;
                observer.streamEnd(buffer, length);
                content.reset(buffer, 0, length);
                return content;
            }
            Compression compression = Compression.ofBlockType(type);
            if (compression == null) {
                throw datagram.malformed(
                        DecodeError.BAD_BLOCK_TYPE, offset, "block type must be 0, 1, 2 or 128, was " + type);
            }
            block(datagram, offset, compression, observer);
        }
    }

    private void block(
            BoundsCheckedWireReader datagram, int offset, Compression compression, DatagramParseObserver observer)
            throws MalformedDatagramException {
        int wireLength = datagram.u16("the block length");
        if (wireLength > datagram.remaining()) {
            throw datagram.malformed(DecodeError.TRUNCATED, datagram.position(), "ends inside the block payload");
        }
        recordBlock(offset);
        ensureCapacity(compression == Compression.NONE ? wireLength : GossipWireFormat.MAX_BLOCK_BYTES);
        int added = switch (compression) {
            case NONE -> readRaw(datagram, wireLength);
            case ZSTD -> readZstd(datagram, offset, wireLength);
            case DEFLATE -> Deflate.decompress(datagram.bytes(), datagram.position(), wireLength, buffer, length);
        };
        if (added < 0) {
            throw datagram.malformed(
                    compression == Compression.ZSTD ? DecodeError.BAD_ZSTD : DecodeError.BAD_DEFLATE,
                    offset,
                    "block does not decompress to at most 65535 bytes");
        }
        if (added > maxStreamBytes - length) {
            throw datagram.malformed(
                    DecodeError.STREAM_TOO_LARGE, offset, "stream content exceeds " + maxStreamBytes + " bytes");
        }
        length += added;
        datagram.skip(wireLength);
        observer.block(offset, compression, wireLength, added);
    }

    private int readRaw(BoundsCheckedWireReader datagram, int wireLength) {
        System.arraycopy(datagram.bytes(), datagram.position(), buffer, length, wireLength);
        return wireLength;
    }

    private int readZstd(BoundsCheckedWireReader datagram, int offset, int wireLength)
            throws MalformedDatagramException {
        Optional<String> failure = Zstd.failure();
        if (failure.isPresent()) {
            throw datagram.malformed(
                    DecodeError.ZSTD_UNAVAILABLE, offset, "needs zstd, which cannot be loaded: " + failure.get());
        }
        return Zstd.decompress(datagram.bytes(), datagram.position(), wireLength, buffer, length);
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
