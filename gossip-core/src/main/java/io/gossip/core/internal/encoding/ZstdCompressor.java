/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import com.github.luben.zstd.ZstdCompressCtx;
import java.util.HashMap;
import java.util.Map;

/** Compresses one block into one zstd frame that has a content size and no checksum. */
public final class ZstdCompressor {
    /** The worst-case compressed length of one block, as {@code ZSTD_COMPRESSBOUND} computes it. */
    public static final int BLOCK_BOUND = GossipWireFormat.BLOCK_BYTES
            + (GossipWireFormat.BLOCK_BYTES >> 8)
            + (((128 << 10) - GossipWireFormat.BLOCK_BYTES) >> 11);

    /**
     * The compressor for deltas. Its output is slightly smaller than at chitchat's level 3, and takes 10 to 15 % less
     * time. Its match table has 8 KiB. The level's default of 128 KiB would mostly cause CPU cache misses when several
     * members share a machine.
     */
    public static final ZstdCompressor DELTAS = new ZstdCompressor(1, 11);

    /**
     * The compressor for large digests. An entry is most similar to the ones just before it, so a small match table is
     * sufficient and faster. Digests with numbered node ids become smaller, and those with random ids about 2 % larger.
     */
    public static final ZstdCompressor DIGESTS = new ZstdCompressor(1, 7);

    /**
     * The compressor for small digests. It leaves literals uncompressed, which saves about a third of the time to write
     * and half of the time to read. The output is up to 20 % larger, and no larger if node ids and addresses are
     * similar.
     *
     * <p>Custom frames that compare each entry only with the previous one would be even faster to write, but are larger
     * unless the members are numbered and run on one machine.
     */
    public static final ZstdCompressor FAST_DIGESTS = new ZstdCompressor(-1, 7);

    /** The contexts of each thread. They keep no state between blocks, so all members on a thread share them. */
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
     * Compresses {@code length} bytes, which must not exceed one block.
     *
     * @param target the output, with space for {@link #BLOCK_BOUND} bytes from {@code at}
     * @return the number of bytes written
     */
    public int compress(byte[] source, int from, int length, byte[] target, int at) {
        if (!ZstdImplementationSelector.isNative()) return FALLBACK.get().compress(source, from, length, target, at);
        return context().compressByteArray(target, at, BLOCK_BOUND, source, from, length);
    }

    private ZstdCompressCtx context() {
        Map<ZstdCompressor, ZstdCompressCtx> contexts = CONTEXTS.get();
        return contexts.computeIfAbsent(
                this,
                wanted -> ZstdContextCleaner.freedWith(
                        contexts, new ZstdCompressCtx().setLevel(wanted.level).setHashLog(wanted.hashLog)));
    }
}
