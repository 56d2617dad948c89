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
 * Text as editors and shells save it: in UTF-8, or as a byte order mark says, which is no part of the text. What is encoded
 * otherwise becomes U+FFFD.
 */
public final class BomText {
    private BomText() {}

    /**
     * Opens a text. Of one without a mark no more than the first byte is waited for: who writes line by line wants an answer to
     * each.
     *
     * @param in where it comes from
     * @throws IOException if it cannot be read
     */
    public static Reader reader(InputStream in) throws IOException {
        InputStream bytes = in.markSupported() ? in : new BufferedInputStream(in);
        return new InputStreamReader(bytes, charset(bytes));
    }

    /** Decodes a text. */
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
     * Reads the mark, if there is one.
     *
     * @param in where the text comes from; it must support {@link InputStream#mark}
     * @return what the rest is encoded in
     * @throws IOException if it cannot be read
     */
    public static Charset charset(InputStream in) throws IOException {
        if (isNext(in, 0xFF, 0xFE)) {
            return StandardCharsets.UTF_16LE;
        }
        if (isNext(in, 0xFE, 0xFF)) {
            return StandardCharsets.UTF_16BE;
        }
        isNext(in, 0xEF, 0xBB, 0xBF);
        return StandardCharsets.UTF_8;
    }

    /** Takes the bytes if they are what comes next, else none. */
    private static boolean isNext(InputStream in, int... mark) throws IOException {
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
