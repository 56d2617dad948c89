/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.internal.encoding.Compression;
import io.gossip.core.internal.encoding.Deflate;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.internal.encoding.Zstd;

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
    static final int SLACK_BYTES = GossipWireFormat.BLOCK_HEADER_BYTES + Zstd.BLOCK_BOUND;

    private BlockStreamWriter() {}

    /**
     * Writes a whole stream with zstd, as chitchat does.
     *
     * @param content the content, starting at index 0
     * @param length the length of the content
     * @param target the output, with {@link #SLACK_BYTES} after {@code limit}
     * @param at the start of the stream in the target
     * @param limit the maximum end of the stream, exclusive
     * @return the end of the stream, or {@link #DOES_NOT_FIT}
     */
    static int write(byte[] content, int length, byte[] target, int at, int limit) {
        int end = at;
        for (int from = 0; from < length; from += GossipWireFormat.BLOCK_BYTES) {
            end = block(
                    Compression.ZSTD,
                    content,
                    from,
                    Math.min(GossipWireFormat.BLOCK_BYTES, length - from),
                    target,
                    end);
            if (end >= limit) return DOES_NOT_FIT;
        }
        if (end >= limit) return DOES_NOT_FIT;
        target[end] = GossipWireFormat.END_OF_STREAM;
        return end + 1;
    }

    /** Writes one block, compressed if that makes it shorter, and returns its end. */
    static int block(Compression wanted, byte[] content, int from, int length, byte[] target, int at) {
        int payload = at + GossipWireFormat.BLOCK_HEADER_BYTES;
        int compressedLength = switch (wanted) {
            case NONE -> length;
            case ZSTD -> Zstd.compress(content, from, length, target, payload);
            case DEFLATE -> Deflate.compress(content, from, length, target, payload);
        };
        boolean isShorter = compressedLength < length;
        if (!isShorter) {
            System.arraycopy(content, from, target, payload, length);
        }
        int wireLength = Math.min(compressedLength, length);
        target[at] = (byte) (isShorter ? wanted : Compression.NONE).blockType();
        GossipWireFormat.putU16(target, at + 1, wireLength);
        return payload + wireLength;
    }
}
