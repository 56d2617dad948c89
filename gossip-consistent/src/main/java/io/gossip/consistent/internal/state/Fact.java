/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import org.jspecify.annotations.Nullable;

/**
 * One line of a snapshot. What belongs together, as a session and its answers, stands together.
 *
 * @param kind what it is about
 * @param name of a map, a counter, a lock or a member
 * @param key of an entry; empty elsewhere
 * @param text a value
 * @param number first number, by kind
 * @param second second number, by kind
 */
public record Fact(
        Kind kind, String name, String key, @Nullable String text, long number, long second) {
    /** What facts are about. Their order is that of the codes on the wire. */
    public enum Kind {
        /** {@code number}: the time in ms; {@code second}: what is added to each index of the log. */
        TIME,
        /** {@code number}: when it expires, 0 for never. */
        ENTRY,
        /** {@code number}: its value. */
        COUNTER,
        /** In the order of the queue. {@code number}, {@code second}: session and claim; {@code key}: the token. */
        CLAIM,
        /** {@code number}: its own; {@code second}: below which its requests are settled; {@code key}: its lease in ms, if known. */
        SESSION,
        /** To a request of the session before it. {@code number}: of the request; {@code second}: of the answer; {@code key}: if done. */
        ANSWER
    }

    /** {@return how many characters it takes, roughly} */
    public int length() {
        return 32 + name.length() + key.length() + (text == null ? 0 : text.length());
    }

    /** Omits keys and values, because MicroRaft logs operations and snapshots at level DEBUG. */
    @Override
    public String toString() {
        return kind + " (" + length() + " characters)";
    }
}
