/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.internal.encoding.ZstdCompressor;

/**
 * Writes content as a block stream. All blocks but the last hold exactly 16,384 bytes, so splitting the finished
 * content gives the same blocks as writing it incrementally.
 */
final class BlockStreamWriter {
    /** The result of {@link #write} if the stream does not fit. */
    static final int DOES_NOT_FIT = -1;

    /**
     * The space after the limit that {@link #write} may use, because it writes a block before it knows that the block
     * fits.
     */
    static final int SLACK_BYTES = GossipWireFormat.BLOCK_HEADER_BYTES + ZstdCompressor.BLOCK_BOUND;

    private BlockStreamWriter() {}

    /**
     * Writes the stream of a digest. A digest of one block, which is about 300 members, is compressed for speed,
     * because it is written and read for every message. A longer digest, or one that does not fit that way, is
     * compressed for size.
     *
     * @param content the content, starting at index 0
     * @param length the length of the content
     * @param target the output, with {@link #SLACK_BYTES} after {@code limit}
     * @param at the start of the stream in the target
     * @param limit the maximum end of the stream, exclusive
     * @return the end of the stream, or {@link #DOES_NOT_FIT}
     */
    static int writeDigest(byte[] content, int length, byte[] target, int at, int limit) {
        int end = length <= GossipWireFormat.BLOCK_BYTES
                ? write(ZstdCompressor.FAST_DIGESTS, content, length, target, at, limit)
                : DOES_NOT_FIT;
        return end == DOES_NOT_FIT ? write(ZstdCompressor.DIGESTS, content, length, target, at, limit) : end;
    }

    /**
     * Writes the stream of a delta.
     *
     * @param content the content, starting at index 0
     * @param length the length of the content
     * @param target the output, with {@link #SLACK_BYTES} after {@code limit}
     * @param at the start of the stream in the target
     * @param limit the maximum end of the stream, exclusive
     * @return the end of the stream, or {@link #DOES_NOT_FIT}
     */
    static int write(byte[] content, int length, byte[] target, int at, int limit) {
        return write(ZstdCompressor.DELTAS, content, length, target, at, limit);
    }

    private static int write(ZstdCompressor compressor, byte[] content, int length, byte[] target, int at, int limit) {
        int end = at;
        for (int from = 0; from < length; from += GossipWireFormat.BLOCK_BYTES) {
            end = block(compressor, content, from, Math.min(GossipWireFormat.BLOCK_BYTES, length - from), target, end);
            if (end >= limit) return DOES_NOT_FIT;
        }
        if (end >= limit) return DOES_NOT_FIT;
        target[end] = GossipWireFormat.END_OF_STREAM;
        return end + 1;
    }

    /** Writes one block, compressed if that makes it shorter, and returns its end. */
    static int block(byte[] content, int from, int length, byte[] target, int at) {
        return block(ZstdCompressor.DELTAS, content, from, length, target, at);
    }

    // Unlike chitchat, this gives zstd enough space for any result and compares the lengths afterwards. With less
    // space, zstd would throw an exception for every incompressible block.
    private static int block(ZstdCompressor compressor, byte[] content, int from, int length, byte[] target, int at) {
        int payload = at + GossipWireFormat.BLOCK_HEADER_BYTES;
        int wireLength = compressor.compress(content, from, length, target, payload);
        if (wireLength >= length) {
            return plainBlock(content, from, length, target, at);
        }
        header(GossipWireFormat.ZSTD_BLOCK, wireLength, target, at);
        return payload + wireLength;
    }

    /** Writes one uncompressed block and returns its end. */
    static int plainBlock(byte[] content, int from, int length, byte[] target, int at) {
        int payload = at + GossipWireFormat.BLOCK_HEADER_BYTES;
        System.arraycopy(content, from, target, payload, length);
        header(GossipWireFormat.RAW_BLOCK, length, target, at);
        return payload + length;
    }

    private static void header(int tag, int wireLength, byte[] target, int at) {
        target[at] = (byte) tag;
        GossipWireFormat.putU16(target, at + 1, wireLength);
    }
}
