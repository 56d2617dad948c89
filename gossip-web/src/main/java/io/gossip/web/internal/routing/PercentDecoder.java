/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Decodes percent-encoded text strictly. A lenient decoder would silently turn a broken escape or invalid UTF-8 into a
 * key or value that the client did not mean.
 */
final class PercentDecoder {
    private PercentDecoder() {}

    /**
     * Decodes part of a path.
     *
     * @param encoded the text, with one char per byte
     * @throws HttpProblemException 400 if the text is malformed
     */
    static String ofPath(String encoded) {
        return decode(encoded, false, "the path");
    }

    /**
     * Decodes a name or value of a query or form, in which a plus sign is a space.
     *
     * @param encoded the text, with one char per byte
     * @throws HttpProblemException 400 if the text is malformed
     */
    static String ofForm(String encoded) {
        return decode(encoded, true, "a parameter");
    }

    private static String decode(String encoded, boolean plusIsSpace, String where) {
        if (isPlain(encoded)) {
            return encoded;
        }
        byte[] bytes = new byte[encoded.length()];
        int length = 0;
        for (int i = 0; i < encoded.length(); i++) {
            char c = encoded.charAt(i);
            if (c == '%') {
                bytes[length++] = escaped(encoded, i, where);
                i += 2;
            } else if (c > 0xff) {
                throw new HttpProblemException(
                        400,
                        where + " contains a non-ASCII character at index " + i + "; percent-encode its UTF-8 bytes");
            } else {
                bytes[length++] = (byte) (c == '+' && plusIsSpace ? ' ' : c);
            }
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, 0, length))
                    .toString();
        } catch (CharacterCodingException notText) {
            throw new HttpProblemException(
                    400, where + " is not valid UTF-8; encode the text as UTF-8 before you percent-encode it");
        }
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '%' || c == '+' || c > 0x7f) {
                return false;
            }
        }
        return true;
    }

    private static byte escaped(String encoded, int at, String where) {
        int high = at + 2 < encoded.length() ? Character.digit(encoded.charAt(at + 1), 16) : -1;
        int low = at + 2 < encoded.length() ? Character.digit(encoded.charAt(at + 2), 16) : -1;
        if (high < 0 || low < 0) {
            throw new HttpProblemException(
                    400,
                    where
                            + " contains a '%' that is not followed by two hexadecimal digits; write a literal '%' as %25");
        }
        return (byte) (high << 4 | low);
    }
}
