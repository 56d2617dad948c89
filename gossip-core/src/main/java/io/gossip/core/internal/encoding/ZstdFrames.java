/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import io.airlift.compress.zstd.ZstdCompressor;
import io.airlift.compress.zstd.ZstdDecompressor;

/**
 * Adapts aircompressor's zstd codec to the blocks of the protocol. aircompressor neither skips skippable frames nor
 * checks a frame's content size, so this class splits the payload into frames itself (RFC 8878, section 3.1).
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class ZstdFrames {
    private static final int FRAME_MAGIC = 0xfd2fb528;
    private static final int SKIPPABLE_MAGIC = 0x184d2a50; // the low four bits may have any value
    private static final int DESCRIPTOR_OFFSET = Integer.BYTES;
    private static final int SINGLE_SEGMENT = 0x20;
    private static final int RESERVED = 0x08;
    private static final int HAS_CHECKSUM = 0x04;
    private static final int CHECKSUM_BYTES = 4;
    private static final int BLOCK_HEADER_BYTES = 3;
    private static final int RLE_BLOCK = 1;

    /** The offset that is added to a two-byte content size. */
    private static final int TWO_BYTE_SIZE_OFFSET = 256;

    private final ZstdCompressor compressor = new ZstdCompressor();
    private final ZstdDecompressor decompressor = new ZstdDecompressor();

    /** See {@link Zstd#compress}. */
    int compress(byte[] source, int from, int length, byte[] target, int at) {
        int written = compressor.compress(source, from, length, target, at, Zstd.BLOCK_BOUND);
        // The library always appends a checksum, which the protocol does not use.
        target[at + DESCRIPTOR_OFFSET] &= (byte) ~HAS_CHECKSUM;
        return written - CHECKSUM_BYTES;
    }

    /** See {@link Zstd#decompress}. */
    int decompress(byte[] source, int from, int length, byte[] target, int at) {
        Cursor cursor = new Cursor(source, from, from + length);
        int written = 0;
        try {
            while (cursor.at < cursor.end) {
                int start = cursor.at;
                int magic = (int) cursor.read(Integer.BYTES);
                if ((magic & ~0xf) == SKIPPABLE_MAGIC) {
                    cursor.skip(cursor.read(Integer.BYTES));
                    continue;
                }
                require(magic == FRAME_MAGIC);
                long declared = skipFrame(cursor);
                int added = decompressor.decompress(
                        source,
                        start,
                        cursor.at - start,
                        target,
                        at + written,
                        GossipWireFormat.MAX_BLOCK_BYTES - written);
                require(declared == added || declared == -1);
                written += added;
            }
            return written;
        } catch (RuntimeException malformed) { // the library throws several kinds
            return -1;
        }
    }

    /**
     * Advances from the end of the magic number to the end of the frame. Returns the declared content size, or -1 if
     * there is none.
     */
    private static long skipFrame(Cursor cursor) {
        int descriptor = (int) cursor.read(1);
        require((descriptor & RESERVED) == 0);
        boolean isSingleSegment = (descriptor & SINGLE_SEGMENT) != 0;
        cursor.skip(isSingleSegment ? 0 : 1); // the window size
        cursor.skip((1 << (descriptor & 3)) / 2); // the dictionary id
        int sizeBytes = 1 << (descriptor >>> 6);
        long declared = sizeBytes == 1 && !isSingleSegment
                ? -1
                : cursor.read(sizeBytes) + (sizeBytes == 2 ? TWO_BYTE_SIZE_OFFSET : 0);
        for (boolean isLast = false; !isLast; ) {
            long header = cursor.read(BLOCK_HEADER_BYTES);
            isLast = (header & 1) != 0;
            cursor.skip(((header >>> 1) & 3) == RLE_BLOCK ? 1 : header >>> 3);
        }
        cursor.skip((descriptor & HAS_CHECKSUM) != 0 ? CHECKSUM_BYTES : 0);
        return declared;
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException("malformed zstd frame");
        }
    }

    private static final class Cursor {
        private final byte[] bytes;
        private final int end;
        private int at;

        Cursor(byte[] bytes, int at, int end) {
            this.bytes = bytes;
            this.at = at;
            this.end = end;
        }

        void skip(long count) {
            require(count <= end - at);
            at += (int) count;
        }

        /** Reads an unsigned little-endian number. */
        long read(int count) {
            skip(count);
            long value = 0;
            for (int i = 1; i <= count; i++) {
                value = (value << Byte.SIZE) | (bytes[at - i] & 0xff);
            }
            return value;
        }
    }
}
