/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.text;

/**
 * Compares and measures strings by their UTF-8 encoding, as the wire format and chitchat do.
 *
 * <p>Java orders strings by UTF-16 code units. Above U+D7FF, that order differs from the one of {@link #compare}.
 *
 * <p><b>Threads:</b> stateless.
 */
public final class Utf8 {
    private Utf8() {}

    /**
     * Compares two strings by their UTF-8 bytes as unsigned values. A prefix sorts before the longer string.
     *
     * @param left a string without unpaired surrogates
     * @param right a string without unpaired surrogates
     * @return a negative number, zero or a positive number, like {@link java.util.Comparator#compare}
     */
    public static int compare(String left, String right) {
        int shared = Math.min(left.length(), right.length());
        for (int i = 0; i < shared; i++) {
            char a = left.charAt(i);
            char b = right.charAt(i);
            if (a != b) {
                return codePointRank(a) - codePointRank(b);
            }
        }
        return left.length() - right.length();
    }

    /**
     * Returns the length of a string in UTF-8, in bytes.
     *
     * @param text a string without unpaired surrogates
     */
    public static int length(String text) {
        int bytes = text.length();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                // A surrogate pair is two chars and four bytes, so each half counts as two bytes.
                bytes += c < 0x800 || Character.isSurrogate(c) ? 1 : 2;
            }
        }
        return bytes;
    }

    /**
     * Truncates a string without splitting a surrogate pair.
     *
     * @param text a string without unpaired surrogates
     * @param maxChars the maximum length of the result in chars, 0 or more
     * @return the longest prefix that fits, which may be the whole string
     */
    public static String start(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        boolean splitsPair = maxChars > 0 && Character.isHighSurrogate(text.charAt(maxChars - 1));
        return text.substring(0, splitsPair ? maxChars - 1 : maxChars);
    }

    /**
     * Abbreviates a string for display.
     *
     * @param text a string without unpaired surrogates
     * @param maxChars the maximum number of chars to keep, 0 or more
     * @return the string if it fits, otherwise its {@link #start} followed by an ellipsis
     */
    public static String shortened(String text, int maxChars) {
        return text.length() <= maxChars ? text : start(text, maxChars) + "…";
    }

    /** Returns whether a string can be encoded in UTF-8, which is the case unless it contains an unpaired surrogate. */
    public static boolean isWellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                i++;
                if (i == text.length() || !Character.isSurrogatePair(c, text.charAt(i))) {
                    return false;
                }
            }
        }
        return true;
    }

    // Surrogates encode code points above U+FFFF, so they sort after U+E000..U+FFFF.
    private static int codePointRank(char c) {
        return Character.isSurrogate(c) ? c + 0x10000 : c;
    }
}
