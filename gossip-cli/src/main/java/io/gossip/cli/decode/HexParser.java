/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.decode;

import io.gossip.config.internal.file.BomAwareTextDecoder;
import java.io.ByteArrayOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses hexadecimal text in either case. Ignores whitespace and the separators that common tools write between bytes:
 * {@code 53:b0}, {@code 53-b0}, {@code 0x53, 0xb0} and {@code \\x53\\xb0}.
 */
final class HexParser {
    private static final Pattern BETWEEN_BYTES = Pattern.compile("[,:;-]|0[xX]|\\\\x");

    private HexParser() {}

    /** Signals that the text is not hexadecimal. */
    static final class NotHexException extends Exception {
        private static final long serialVersionUID = 1L;

        private final int offset;

        NotHexException(int offset, String message) {
            super(message);
            this.offset = offset;
        }

        /** {@return index of the offending character} */
        int offset() {
            return offset;
        }
    }

    /**
     * Parses the contents of a text file, which may start with a byte order mark.
     *
     * @throws NotHexException with the invalid character and its position
     */
    static byte[] parse(byte[] text) throws NotHexException {
        return parse(BomAwareTextDecoder.decode(text));
    }

    /**
     * Parses hexadecimal text.
     *
     * @throws NotHexException with the invalid character and its position
     */
    static byte[] parse(String text) throws NotHexException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length() / 2);
        Matcher between = BETWEEN_BYTES.matcher(text);
        int high = -1;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isWhitespace(c) || Character.isSpaceChar(c)) {
                continue;
            }
            if (high < 0 && between.region(i, text.length()).lookingAt()) {
                i = between.end() - 1;
                continue;
            }
            int digit = c < 0x80 ? Character.digit(c, 16) : -1;
            if (digit < 0) {
                throw new NotHexException(i, "not a hexadecimal digit at offset " + i + ": " + shown(c));
            }
            if (high < 0) {
                high = digit;
            } else {
                bytes.write((high << 4) | digit);
                high = -1;
            }
        }
        if (high >= 0) {
            throw new NotHexException(
                    text.length(),
                    "an odd number of hexadecimal digits (" + (2 * bytes.size() + 1) + "), so one byte is incomplete");
        }
        return bytes.toByteArray();
    }

    private static String shown(char c) {
        return c > ' ' && c < 0x7f ? "'" + c + "'" : String.format("U+%04X", (int) c);
    }
}
