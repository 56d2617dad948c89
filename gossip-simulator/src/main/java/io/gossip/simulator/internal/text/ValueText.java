/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.text;

import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands the shorthand for the values that members write in scenarios. {@code x*500} stands for x repeated 500 times, and {@code random:500} for 500
 * random ASCII characters, which are almost incompressible.
 */
public final class ValueText {
    private static final Pattern RANDOM = Pattern.compile("random:([0-9]{1,5})");

    private ValueText() {}

    /**
     * Returns the value that a member writes under a key.
     *
     * @param key the key, which determines the characters of a random value
     * @param text the value as written in a scenario
     */
    public static String expand(String key, String text) {
        Matcher random = RANDOM.matcher(text);
        if (!random.matches()) {
            return expand(text);
        }
        StringBuilder value = new StringBuilder();
        new SplittableRandom(key.hashCode())
                .ints(Integer.parseInt(random.group(1)), '!', '~' + 1)
                .forEach(value::appendCodePoint);
        return value.toString();
    }

    /**
     * Expands a repetition, and returns any other text unchanged.
     *
     * @param text the value as written in a scenario
     */
    public static String expand(String text) {
        int star = text.lastIndexOf('*');
        if (star > 0) {
            String count = text.substring(star + 1);
            if (count.length() <= 5 && !count.isEmpty() && count.chars().allMatch(c -> c >= '0' && c <= '9')) {
                return text.substring(0, star).repeat(Integer.parseInt(count));
            }
        }
        return text;
    }
}
