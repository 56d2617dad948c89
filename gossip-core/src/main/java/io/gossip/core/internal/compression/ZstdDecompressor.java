/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.compression;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.gossip.core.internal.encoding.WireFormat;
import org.jspecify.annotations.Nullable;

/**
 * Expands the payload of one block: any number of zstd frames and skippable frames, nothing else. The output has a fixed
 * bound; what a frame says about its own size is not believed.
 */
public final class ZstdDecompressor {
    /** What {@link #decompress} returns for a payload that is not as the wire format wants it. */
    public static final int BAD = -1;

    static final int FRAME_MAGIC = 0xfd2fb528;
    private static final int SKIPPABLE_MAGIC = 0x184d2a50; // the last four bits are free

    private static final ThreadLocal<ZstdDecompressor> OF_THREAD = ThreadLocal.withInitial(ZstdDecompressor::new);

    private final byte[] content = new byte[WireFormat.MAX_BLOCK_BYTES];
    private final @Nullable PureJavaZstd fallback = ZstdLibrary.isNative() ? null : new PureJavaZstd();
    private @Nullable ZstdDecompressCtx context;

    private ZstdDecompressor() {}

    /** The one that all members on this thread use: it takes more memory than what a member knows of a hundred others. */
    public static ZstdDecompressor ofThread() {
        return OF_THREAD.get();
    }

    /** Holds what was expanded last, from 0 on. */
    public byte[] content() {
        return content;
    }

    /**
     * Expands a payload.
     *
     * @return bytes of {@link #content}, or {@link #BAD}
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
            int magic = WireFormat.i32(source, at);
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
            context = NativeMemoryCleaner.freedWith(this, new ZstdDecompressCtx());
        }
        return context;
    }
}
