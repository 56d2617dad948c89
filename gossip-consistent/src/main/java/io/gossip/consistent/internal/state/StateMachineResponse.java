/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state machine's response to a command. Each {@link StateMachineOperation} defines what the fields mean in its case.
 *
 * @param isDone whether the command took effect, or whether the queried condition holds
 * @param number a count, a fencing token or a session id
 * @param text the value of a map entry before the command, or null if there was none
 * @param entries the entries of a map, or the tokens of a session's locks
 */
public record StateMachineResponse(
        boolean isDone, long number, @Nullable String text, Map<String, String> entries) {
    static final StateMachineResponse DONE = of(true, 0);

    /** {@return a response without text or entries} */
    public static StateMachineResponse of(boolean isDone, long number) {
        return new StateMachineResponse(isDone, number, null, Map.of());
    }

    static StateMachineResponse ofText(boolean isDone, @Nullable String text) {
        return new StateMachineResponse(isDone, 0, text, Map.of());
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
        return "Response (" + length() + " characters)";
    }
}
