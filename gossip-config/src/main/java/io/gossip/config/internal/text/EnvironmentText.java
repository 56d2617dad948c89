/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import java.util.Arrays;
import java.util.stream.Stream;

/**
 * Values as they stand where no shell has seen them, as in the environment: quotes around one are no part of it, as in a file
 * for {@code docker run --env-file}, and several are one text.
 */
public final class EnvironmentText {
    /** What stands between several values; none of them has a blank or a comma in it. */
    public static final String SEPARATOR = "[,\\s]+";

    private EnvironmentText() {}

    /** {@return a text without the blanks and the quotes around it} */
    public static String unquoted(String text) {
        String value = text.strip();
        int last = value.length() - 1;
        boolean quoted = last > 0
                && (value.startsWith("\"") || value.startsWith("'"))
                && value.indexOf(value.charAt(0), 1) == last;
        return quoted ? value.substring(1, last) : value;
    }

    /**
     * Takes several values apart.
     *
     * @param separator what stands between them, a regular expression
     * @return those that are not blank
     */
    public static Stream<String> split(String text, String separator) {
        return Arrays.stream(text.split(separator, -1)).filter(part -> !part.isBlank());
    }
}
