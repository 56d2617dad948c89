/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compresses blocks with zstd, for peers that do not read {@link Deflate}.
 *
 * <p>The library uses {@code sun.misc.Unsafe}, about which the JVM warns, and which it may deny. The first call of a
 * method loads the library, so call one only for a peer that needs zstd.
 */
public final class Zstd {
    /** The worst-case compressed length of one block, as {@code ZSTD_COMPRESSBOUND} computes it. */
    public static final int BLOCK_BOUND = GossipWireFormat.BLOCK_BYTES
            + (GossipWireFormat.BLOCK_BYTES >> 8)
            + (((128 << 10) - GossipWireFormat.BLOCK_BYTES) >> 11);

    /** The codecs keep no state between blocks, so all members on a thread share them. */
    private static final ThreadLocal<ZstdFrames> CODEC = ThreadLocal.withInitial(() -> new ZstdFrames());

    private static final @Nullable String FAILURE = load();

    private Zstd() {}

    private static @Nullable String load() {
        try {
            CODEC.get().compress(new byte[1], 0, 1, new byte[BLOCK_BOUND], 0);
            return null;
        } catch (LinkageError e) {
            return (e.getCause() == null ? e : e.getCause()).toString();
        }
    }

    /** {@return why the library cannot be loaded, or empty if it works} */
    public static Optional<String> failure() {
        return Optional.ofNullable(FAILURE);
    }

    /**
     * Compresses the content of one block into one frame that has a content size and no checksum.
     *
     * @param target the output, with space for {@link #BLOCK_BOUND} bytes from {@code at}
     * @return the length of the payload; at least {@code length} if compression does not shorten the content, or after
     *     a {@link #failure}
     */
    public static int compress(byte[] source, int from, int length, byte[] target, int at) {
        return FAILURE == null ? CODEC.get().compress(source, from, length, target, at) : length;
    }

    /**
     * Decompresses a payload, which may consist only of zstd frames and skippable frames. There must be no
     * {@link #failure}.
     *
     * @param target the output, with space for {@link GossipWireFormat#MAX_BLOCK_BYTES} from {@code at}
     * @return the length of the content, or -1 if the payload is invalid or expands beyond that space
     */
    public static int decompress(byte[] source, int from, int length, byte[] target, int at) {
        return CODEC.get().decompress(source, from, length, target, at);
    }
}
