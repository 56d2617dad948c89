/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import java.util.Arrays;
import java.util.stream.Stream;

/**
 * Unquotes and splits values that no shell has processed. For example, {@code docker run --env-file} keeps the quotes
 * around a value.
 */
public final class DelimitedTextSplitter {
    /** The regular expression that separates list items, which therefore cannot contain commas or spaces. */
    public static final String SEPARATOR = "[,\\s]+";

    private DelimitedTextSplitter() {}

    /** {@return the text without surrounding white space and without a surrounding pair of quotes} */
    public static String unquoted(String text) {
        String value = text.strip();
        int last = value.length() - 1;
        boolean quoted = last > 0
                && (value.startsWith("\"") || value.startsWith("'"))
                && value.indexOf(value.charAt(0), 1) == last;
        return quoted ? value.substring(1, last) : value;
    }

    /**
     * Splits a text into items.
     *
     * @param separator a regular expression
     * @return the items that are not blank
     */
    public static Stream<String> split(String text, String separator) {
        return Arrays.stream(text.split(separator, -1)).filter(part -> !part.isBlank());
    }
}
