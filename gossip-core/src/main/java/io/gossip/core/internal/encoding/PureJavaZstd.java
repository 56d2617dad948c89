/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * A pure Java zstd implementation, based on aircompressor, for JVMs that cannot load the native library. aircompressor
 * neither skips skippable frames nor checks a frame's content size, so this class splits the payload into frames itself
 * (RFC 8878, section 3.1).
 *
 * <p>It calls aircompressor through method handles, because that jar declares no module name and this module therefore
 * cannot require it.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class PureJavaZstd {
    private static final int DESCRIPTOR_OFFSET = Integer.BYTES;
    private static final int SINGLE_SEGMENT = 0x20;
    private static final int RESERVED = 0x08;
    private static final int HAS_CHECKSUM = 0x04;
    private static final int CHECKSUM_BYTES = 4;
    private static final int BLOCK_HEADER_BYTES = 3;
    private static final int RLE_BLOCK = 1;

    /** The offset that is added to a two-byte content size. */
    private static final int TWO_BYTE_SIZE_OFFSET = 256;

    private final MethodHandle compress = method("ZstdCompressor", "compress");
    private final MethodHandle decompress = method("ZstdDecompressor", "decompress");

    private static MethodHandle method(String className, String name) {
        MethodType type = MethodType.methodType(
                int.class, byte[].class, int.class, int.class, byte[].class, int.class, int.class);
        try {
            Class<?> owner = Class.forName("io.airlift.compress.zstd." + className);
            return MethodHandles.publicLookup()
                    .findVirtual(owner, name, type)
                    .bindTo(owner.getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(
                    "Cannot load native zstd ("
                            + ZstdImplementationSelector.nativeFailure().orElse("")
                            + "), and the fallback io.airlift:aircompressor is missing. Add that jar, or set"
                            + " -Djava.io.tmpdir to a directory that is writable and not mounted noexec.",
                    e);
        }
    }

    private static int call(
            MethodHandle method, byte[] source, int from, int length, byte[] target, int at, int capacity) {
        try {
            return (int) method.invokeExact(source, from, length, target, at, capacity);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("the method declares no checked exception", e);
        }
    }

    /** See {@link ZstdCompressor#compress}. */
    int compress(byte[] source, int from, int length, byte[] target, int at) {
        int written = call(compress, source, from, length, target, at, ZstdCompressor.BLOCK_BOUND);
        // The library always appends a checksum, which the protocol does not use.
        target[at + DESCRIPTOR_OFFSET] &= (byte) ~HAS_CHECKSUM;
        return written - CHECKSUM_BYTES;
    }

    /** See {@link ZstdDecompressor#decompress}. */
    int decompress(byte[] source, int from, int length, byte[] content) {
        Cursor cursor = new Cursor(source, from, from + length);
        int written = 0;
        try {
            while (cursor.at < cursor.end) {
                int start = cursor.at;
                int magic = (int) cursor.read(Integer.BYTES);
                if (ZstdDecompressor.isSkippable(magic)) {
                    cursor.skip(cursor.read(Integer.BYTES));
                    continue;
                }
                require(magic == ZstdDecompressor.FRAME_MAGIC);
                long declared = skipFrame(cursor);
                int added =
                        call(decompress, source, start, cursor.at - start, content, written, content.length - written);
                require(declared == added || declared == -1);
                written += added;
            }
            return written;
        } catch (RuntimeException malformed) { // the library throws several kinds
            return ZstdDecompressor.BAD;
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
