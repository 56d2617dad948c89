/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import org.jspecify.annotations.Nullable;

/**
 * One record of a snapshot of the state machine. Related records, such as a session and its responses, are adjacent.
 *
 * @param kind the type of the record, which defines the meaning of the other fields
 * @param name the name of a map, a counter, a lock or a member
 * @param key the key of a map entry, or as defined by the kind
 * @param text a value
 * @param number the first number, as defined by the kind
 * @param second the second number, as defined by the kind
 */
public record StateMachineSnapshotEntry(
        Kind kind, String name, String key, @Nullable String text, long number, long second) {
    /** The record types. */
    public enum Kind implements WireCode {
        /**
         * The clock. {@code number} is the time in milliseconds, and {@code second} is the offset that is added to each
         * log index.
         */
        TIME(0),
        /** A map entry. {@code number} is its expiry time, or 0 for none. */
        ENTRY(1),
        /** A counter. {@code number} is its value. */
        COUNTER(2),
        /**
         * A lock request, in queue order. {@code number} is the session, {@code second} the request id, and {@code key}
         * the token.
         */
        LOCK_REQUEST(3),
        /**
         * A session. {@code number} is its id, requests below {@code second} are settled, and {@code key} is its lease
         * in milliseconds, if known.
         */
        SESSION(4),
        /**
         * A cached response of the preceding session. {@code number} is the request number, {@code second} the
         * response's number, and {@code key} whether the command took effect.
         */
        RESPONSE(5);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    /** {@return the approximate size in characters} */
    public int length() {
        return 32 + name.length() + key.length() + (text == null ? 0 : text.length());
    }

    /** Omits keys and values, because MicroRaft logs operations and snapshots at level DEBUG. */
    @Override
    public String toString() {
        return kind + " (" + length() + " characters)";
    }
}
