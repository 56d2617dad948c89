/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.compression;

import com.github.luben.zstd.ZstdCompressCtx;
import io.gossip.core.internal.encoding.WireFormat;
import java.util.HashMap;
import java.util.Map;

/** Compresses one block into one zstd frame with content size and without checksum. */
public final class ZstdCompressor {
    /** Room that the compression of one block may need, whatever it holds: {@code ZSTD_COMPRESSBOUND}. */
    public static final int BLOCK_BOUND =
            WireFormat.BLOCK_BYTES + (WireFormat.BLOCK_BYTES >> 8) + (((128 << 10) - WireFormat.BLOCK_BYTES) >> 11);

    /**
     * Slightly fewer bytes than the reference's level 3 gives, and 10 to 15 percent less time. Its table of matches has 8 KiB; the
     * level alone would take 128 KiB, mostly misses of the processor's cache when several members share a machine.
     */
    public static final ZstdCompressor DELTAS = new ZstdCompressor(1, 11);

    /**
     * An entry of a digest is most like those just before it, so a table that forgets the others will do, and is faster. Digests of
     * numbered members come out shorter, those of random names some 2 % longer.
     */
    public static final ZstdCompressor DIGESTS = new ZstdCompressor(1, 7);

    /**
     * About a third less time to write and half the time to read, because what is not found a second time
     * is left as it is. They come out up to a fifth longer, not at all if node ids and addresses are alike. (Frames of
     * our own, in which each entry is compared with the one before, are written faster still, and longer wherever
     * members are not numbered on one machine.)
     */
    public static final ZstdCompressor QUICK_DIGESTS = new ZstdCompressor(-1, 7);

    /** A context keeps nothing from one block to the next, so all members on a thread use the same. */
    private static final ThreadLocal<Map<ZstdCompressor, ZstdCompressCtx>> CONTEXTS =
            ThreadLocal.withInitial(HashMap::new);

    private static final ThreadLocal<PureJavaZstd> FALLBACK = ThreadLocal.withInitial(PureJavaZstd::new);

    private final int level;
    private final int hashLog;

    private ZstdCompressor(int level, int hashLog) {
        this.level = level;
        this.hashLog = hashLog;
    }

    /**
     * Compresses {@code length} bytes, at most a block.
     *
     * @param target has room for {@link #BLOCK_BOUND} bytes from {@code at} on
     * @return bytes written
     */
    public int compress(byte[] source, int from, int length, byte[] target, int at) {
        if (!ZstdLibrary.isNative()) return FALLBACK.get().compress(source, from, length, target, at);
        return context().compressByteArray(target, at, BLOCK_BOUND, source, from, length);
    }

    private ZstdCompressCtx context() {
        Map<ZstdCompressor, ZstdCompressCtx> contexts = CONTEXTS.get();
        return contexts.computeIfAbsent(
                this,
                wanted -> NativeMemoryCleaner.freedWith(
                        contexts, new ZstdCompressCtx().setLevel(wanted.level).setHashLog(wanted.hashLog)));
    }
}
