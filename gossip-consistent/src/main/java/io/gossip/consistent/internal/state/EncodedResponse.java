/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@link StateMachineResponse} as replies, sessions and snapshots hold it. The released format has the same four fields
 * for every response and no type, so only {@linkplain StateMachineOperation#decode the operation} can tell what they mean.
 */
public record EncodedResponse(
        boolean flag, long number, @Nullable String text, Map<String, String> entries) {
    /** Says that a session has ended without applying a write. No response to a write has entries. */
    public static final EncodedResponse NEVER_APPLIED = new EncodedResponse(false, 0, null, Map.of("applied", "never"));

    EncodedResponse(boolean flag, long number) {
        this(flag, number, null, Map.of());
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
