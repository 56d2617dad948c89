/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.file;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Decodes text in the encoding of its byte order mark (BOM), or in UTF-8 if it has none. The mark is removed, and
 * malformed input becomes U+FFFD.
 */
public final class BomAwareTextDecoder {
    private BomAwareTextDecoder() {}

    /**
     * Returns a reader for a stream. If there is no mark, this waits only for the first byte, so that interactive input
     * is processed line by line.
     *
     * @throws IOException if the stream cannot be read
     */
    public static Reader reader(InputStream in) throws IOException {
        InputStream bytes = in.markSupported() ? in : new BufferedInputStream(in);
        return new InputStreamReader(bytes, charset(bytes));
    }

    /** Decodes bytes. */
    public static String decode(byte[] bytes) {
        StringWriter text = new StringWriter();
        try {
            reader(new ByteArrayInputStream(bytes)).transferTo(text);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString();
    }

    /**
     * Consumes the byte order mark, if there is one.
     *
     * @param in a stream that supports {@link InputStream#mark}
     * @return the encoding of the remaining bytes
     * @throws IOException if the stream cannot be read
     */
    public static Charset charset(InputStream in) throws IOException {
        if (skipIfNext(in, 0xFF, 0xFE)) {
            return StandardCharsets.UTF_16LE;
        }
        if (skipIfNext(in, 0xFE, 0xFF)) {
            return StandardCharsets.UTF_16BE;
        }
        skipIfNext(in, 0xEF, 0xBB, 0xBF);
        return StandardCharsets.UTF_8;
    }

    /** Consumes the given bytes if the stream continues with them, and otherwise consumes nothing. */
    private static boolean skipIfNext(InputStream in, int... mark) throws IOException {
        in.mark(mark.length);
        for (int expected : mark) {
            if (in.read() != expected) {
                in.reset();
                return false;
            }
        }
        return true;
    }
}
