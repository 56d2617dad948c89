/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

/**
 * Removes the quotes from values that no shell has processed. For example, {@code docker run --env-file} keeps the quotes
 * around a value.
 */
public final class QuoteStripper {
    private QuoteStripper() {}

    /** {@return the text without surrounding white space and without a surrounding pair of quotes} */
    public static String unquoted(String text) {
        String value = text.strip();
        int last = value.length() - 1;
        boolean quoted = last > 0
                && (value.startsWith("\"") || value.startsWith("'"))
                && value.indexOf(value.charAt(0), 1) == last;
        return quoted ? value.substring(1, last) : value;
    }
}
