/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What came of a command.
 *
 * @param isDone whether it had an effect, or what was asked for is so
 * @param number a count, a token or the number of a session
 * @param text the value of an entry, before the command; null if there was none
 * @param entries those of a map
 */
public record Answer(boolean isDone, long number, @Nullable String text, Map<String, String> entries) {
    static final Answer DONE = of(true, 0);

    /** {@return an answer without text or entries} */
    public static Answer of(boolean isDone, long number) {
        return new Answer(isDone, number, null, Map.of());
    }

    static Answer ofText(boolean isDone, @Nullable String text) {
        return new Answer(isDone, 0, text, Map.of());
    }

    /** {@return the number of characters in its text and entries} */
    public long length() {
        long length = text == null ? 0 : text.length();
        for (Map.Entry<String, String> entry : entries.entrySet()) {
            length += entry.getKey().length() + entry.getValue().length();
        }
        return length;
    }

    /** Omits keys and values, which must not reach a log. */
    @Override
    public String toString() {
        return "Answer (" + length() + " characters)";
    }
}
