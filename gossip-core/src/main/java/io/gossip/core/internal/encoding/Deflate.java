/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.encoding;

import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Compresses blocks as raw DEFLATE streams (RFC 1951). The JDK has this codec, so it needs no library and causes no
 * warning from the JVM.
 *
 * <p>The codecs keep no state between blocks, so all members on a thread share them. The JDK frees their memory when
 * the thread has ended.
 */
public final class Deflate {
    private static final ThreadLocal<Deflater> DEFLATER =
            ThreadLocal.withInitial(() -> new Deflater(Deflater.BEST_SPEED, true));
    private static final ThreadLocal<Inflater> INFLATER = ThreadLocal.withInitial(() -> new Inflater(true));

    private Deflate() {}

    /**
     * Compresses the content of one block.
     *
     * @param target the output, with space for {@code length} bytes from {@code at}
     * @return the length of the payload, or {@code length} if compression does not shorten the content
     */
    public static int compress(byte[] source, int from, int length, byte[] target, int at) {
        Deflater deflater = DEFLATER.get();
        deflater.setInput(source, from, length);
        deflater.finish();
        try {
            return deflater.deflate(target, at, length);
        } finally {
            deflater.reset();
        }
    }

    /**
     * Decompresses a payload, which must be exactly one stream.
     *
     * @param target the output, with space for {@link GossipWireFormat#MAX_BLOCK_BYTES} from {@code at}
     * @return the length of the content, or -1 if the payload is invalid or expands beyond that space
     */
    public static int decompress(byte[] source, int from, int length, byte[] target, int at) {
        Inflater inflater = INFLATER.get();
        inflater.setInput(source, from, length);
        try {
            int written = inflater.inflate(target, at, GossipWireFormat.MAX_BLOCK_BYTES);
            return inflater.finished() && inflater.getRemaining() == 0 ? written : -1;
        } catch (DataFormatException malformed) {
            return -1;
        } finally {
            inflater.reset();
        }
    }
}
