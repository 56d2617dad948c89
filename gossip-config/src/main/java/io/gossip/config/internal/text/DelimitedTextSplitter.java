/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import java.util.Arrays;
import java.util.stream.Stream;

/** Splits a text at a separator into the items of a list. */
public final class DelimitedTextSplitter {
    /** The regular expression that separates list items, which therefore cannot contain commas or spaces. */
    public static final String SEPARATOR = "[,\\s]+";

    private DelimitedTextSplitter() {}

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
