/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link StateMachineOperation}. Each record defines how it fills the fields of an {@link
 * EncodedResponse}, which never changes after a release. No {@code toString} shows keys or values, which must not reach a log.
 */
public sealed interface StateMachineResponse {
    /** {@return the form in which this response is sent and stored} */
    EncodedResponse encode();

    /** The operation was applied, and has no result. */
    record Done() implements StateMachineResponse {
        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(true, 0);
        }
    }

    /** The value of a map entry, or null if there is none. */
    record MapValue(@Nullable String value) implements StateMachineResponse {
        static MapValue decode(EncodedResponse encoded) {
            return new MapValue(encoded.text());
        }

        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(true, 0, value, Map.of());
        }

        @Override
        public String toString() {
            return encode().toString();
        }
    }

    /** The number of entries in a map. */
    record MapSize(long size) implements StateMachineResponse {
        static MapSize decode(EncodedResponse encoded) {
            return new MapSize(encoded.number());
        }

        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(true, size);
        }
    }

    /** Whether the condition of a write held, and the value before it, or null if there was none. */
    record PutResult(boolean isApplied, @Nullable String previous) implements StateMachineResponse {
        static PutResult decode(EncodedResponse encoded) {
            return new PutResult(encoded.flag(), encoded.text());
        }

        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(isApplied, 0, previous, Map.of());
        }

        @Override
        public String toString() {
            return encode().toString();
        }
    }

    /** The beginning of a map. {@code listing} identifies the remaining pages, or is 0 if there are none. */
    record FirstPage(Map<String, String> entries, long listing) implements StateMachineResponse {
        static FirstPage decode(EncodedResponse encoded) {
            return new FirstPage(encoded.entries(), encoded.number());
        }

        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(true, listing, null, entries);
        }

        @Override
        public String toString() {
            return encode().toString();
        }
    }

    /**
     * A further page of a map.
     *
     * @param isFound false if the leader does not have the listing, so that the reader must start again
     * @param listing identifies the remaining pages, or is 0 if there are none
     */
    record LaterPage(boolean isFound, Map<String, String> entries, long listing) implements StateMachineResponse {
        public static final LaterPage DROPPED = new LaterPage(false, Map.of(), 0);

        /** Distinguishes a page, which may be empty, from {@link #DROPPED}. */
        private static final String MARKER = "page";

        static LaterPage decode(EncodedResponse encoded) {
            return encoded.text() == null ? DROPPED : new LaterPage(true, encoded.entries(), encoded.number());
        }

        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(isFound, listing, isFound ? MARKER : null, entries);
        }

        @Override
        public String toString() {
            return encode().toString();
        }
    }

    /** The value of a counter after the operation. */
    record CounterValue(long value) implements StateMachineResponse {
        static CounterValue decode(EncodedResponse encoded) {
            return new CounterValue(encoded.number());
        }

        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(true, value);
        }

        @Override
        public String toString() {
            return encode().toString();
        }
    }

    /** Whether a counter had the expected value, and was set. */
    record SetResult(boolean isApplied) implements StateMachineResponse {
        static SetResult decode(EncodedResponse encoded) {
            return new SetResult(encoded.flag());
        }

        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(isApplied, 0);
        }
    }

    /**
     * The result of a lock request.
     *
     * @param isRecorded whether the request holds the lock or waits for it, so that it must be released
     * @param token the fencing token, or 0 if the request does not hold the lock
     */
    record AcquireResult(boolean isRecorded, long token) implements StateMachineResponse {
        public static final AcquireResult REJECTED = new AcquireResult(false, 0);

        static AcquireResult decode(EncodedResponse encoded) {
            return new AcquireResult(encoded.flag(), encoded.number());
        }

        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(isRecorded, token);
        }
    }

    /** The fencing token of a lock request, 0 while it waits, or -1 if it is unknown. */
    record LockToken(long token) implements StateMachineResponse {
        static LockToken decode(EncodedResponse encoded) {
            return new LockToken(encoded.number());
        }

        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(true, token);
        }
    }

    /** The id of a new session. */
    record SessionOpened(long session) implements StateMachineResponse {
        static SessionOpened decode(EncodedResponse encoded) {
            return new SessionOpened(encoded.number());
        }

        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(true, session);
        }
    }

    /**
     * The result of a keep-alive.
     *
     * @param isReplica whether the member is a voter or a learner, with the admission number that it has sent
     * @param tokens the tokens of the session's locks by request id; empty unless the member has counted them differently
     */
    record Renewal(boolean isSessionAlive, boolean isReplica, Map<Long, Long> tokens) implements StateMachineResponse {
        static Renewal decode(EncodedResponse encoded) {
            Map<Long, Long> tokens = new LinkedHashMap<>();
            encoded.entries().forEach((request, token) -> tokens.put(Long.valueOf(request), Long.valueOf(token)));
            return new Renewal(encoded.flag(), encoded.number() != 0, tokens);
        }

        @Override
        public EncodedResponse encode() {
            Map<String, String> entries = new LinkedHashMap<>();
            tokens.forEach((request, token) -> entries.put(request.toString(), token.toString()));
            return new EncodedResponse(isSessionAlive, isReplica ? 1 : 0, null, entries);
        }
    }

    /** The leader has rejected a write, because the state would exceed its limit. */
    record StateFull(long limitBytes, @Nullable String contents) implements StateMachineResponse {
        public static StateFull decode(EncodedResponse encoded) {
            return new StateFull(encoded.number(), encoded.text());
        }

        @Override
        public EncodedResponse encode() {
            return new EncodedResponse(false, limitBytes, contents, Map.of());
        }
    }
}
