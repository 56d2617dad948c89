/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses the payload of one block, which may consist only of zstd frames and skippable frames. The output has a
 * fixed bound, because the size that a frame declares is not trusted.
 */
public final class ZstdDecompressor {
    /** The result of {@link #decompress} for an invalid payload. */
    public static final int BAD = -1;

    static final int FRAME_MAGIC = 0xfd2fb528;
    private static final int SKIPPABLE_MAGIC = 0x184d2a50; // the low four bits may have any value

    private static final ThreadLocal<ZstdDecompressor> THREAD_INSTANCE = ThreadLocal.withInitial(ZstdDecompressor::new);

    private final byte[] content = new byte[GossipWireFormat.MAX_BLOCK_BYTES];
    private final @Nullable PureJavaZstd fallback = ZstdImplementationSelector.isNative() ? null : new PureJavaZstd();
    private @Nullable ZstdDecompressCtx context;

    private ZstdDecompressor() {}

    /**
     * Returns the instance that all members on this thread share. It takes more memory than the state of a hundred
     * members.
     */
    public static ZstdDecompressor ofThread() {
        return THREAD_INSTANCE.get();
    }

    /** Returns the buffer that holds the last decompressed content, starting at index 0. */
    public byte[] content() {
        return content;
    }

    /**
     * Decompresses a payload into {@link #content}.
     *
     * @return the length of the content, or {@link #BAD}
     */
    public int decompress(byte[] source, int from, int length) {
        if (length == 0) return 0;
        if (fallback != null) return fallback.decompress(source, from, length, content);
        try {
            if (!hasOnlyCurrentFrames(source, from, length)) return BAD;
            return context().decompressByteArray(content, 0, content.length, source, from, length);
        } catch (ZstdException e) {
            return BAD;
        }
    }

    // The library also reads the frame formats from before zstd 0.8; the protocol never used them.
    private static boolean hasOnlyCurrentFrames(byte[] source, int from, int length) {
        int end = from + length;
        for (int at = from; at < end; ) {
            if (end - at < Integer.BYTES) return false;
            int magic = GossipWireFormat.i32(source, at);
            if (magic != FRAME_MAGIC && !isSkippable(magic)) return false;
            long frameBytes = Zstd.findFrameCompressedSize(source, at, end - at);
            if (frameBytes <= 0 || frameBytes > end - at) return false;
            at += (int) frameBytes;
        }
        return true;
    }

    static boolean isSkippable(int magic) {
        return (magic & 0xfffffff0) == SKIPPABLE_MAGIC;
    }

    private ZstdDecompressCtx context() {
        if (context == null) {
            context = ZstdContextCleaner.freedWith(this, new ZstdDecompressCtx());
        }
        return context;
    }
}
