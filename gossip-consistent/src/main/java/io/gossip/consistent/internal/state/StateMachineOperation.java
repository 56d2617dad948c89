/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import io.gossip.consistent.internal.state.StateMachineResponse.AcquireResult;
import io.gossip.consistent.internal.state.StateMachineResponse.CounterValue;
import io.gossip.consistent.internal.state.StateMachineResponse.Done;
import io.gossip.consistent.internal.state.StateMachineResponse.FirstPage;
import io.gossip.consistent.internal.state.StateMachineResponse.LaterPage;
import io.gossip.consistent.internal.state.StateMachineResponse.LockToken;
import io.gossip.consistent.internal.state.StateMachineResponse.MapSize;
import io.gossip.consistent.internal.state.StateMachineResponse.MapValue;
import io.gossip.consistent.internal.state.StateMachineResponse.PutResult;
import io.gossip.consistent.internal.state.StateMachineResponse.Renewal;
import io.gossip.consistent.internal.state.StateMachineResponse.SessionOpened;
import io.gossip.consistent.internal.state.StateMachineResponse.SetResult;
import org.jspecify.annotations.Nullable;

/**
 * An operation on the replicated state machine: a read or a write. Requests carry it as their <i>command</i>, because
 * MicroRaft uses "operation" for the whole content of a log entry.
 *
 * <p>The verbs and their effects are part of the storage format, so that a stored log always leads to the same state. Fields
 * that a verb does not use can carry hints for the leader. {@code OperationCodec} defines those
 * fields.
 *
 * @param <R> the type of its response
 */
public sealed interface StateMachineOperation<R extends StateMachineResponse> {
    /**
     * {@return the response to this operation}
     *
     * @throws NumberFormatException if the response is malformed
     */
    R decode(EncodedResponse response);

    /** {@return the type of this operation on the wire} */
    Verb verb();

    /** {@return the total number of characters in its names, keys and values} */
    long length();

    /** How an operation reaches the state machine. */
    enum Access {
        /** It bypasses the log, and a quorum confirms the leader instead. */
        READ,
        /** It is appended to the log, and may be applied more than once. */
        WRITE,
        /** It is appended to the log, and its session deduplicates it. */
        SESSION_WRITE
    }

    /** The types of operations. */
    enum Verb implements WireCode {
        GET(0, Access.READ),
        SIZE(1, Access.READ),
        ENTRIES(2, Access.READ),
        GET_COUNTER(3, Access.READ),
        LOCK_STATUS(4, Access.READ),
        KEEP_ALIVE(5, Access.READ),
        OPEN_SESSION(6, Access.WRITE),
        END_SESSION(7, Access.WRITE),
        TICK(8, Access.WRITE),
        PUT(9, Access.SESSION_WRITE),
        PUT_IF_ABSENT(10, Access.SESSION_WRITE),
        PUT_IF_PRESENT(11, Access.SESSION_WRITE),
        PUT_IF_EQUAL(12, Access.SESSION_WRITE),
        CLEAR(13, Access.SESSION_WRITE),
        ADD(14, Access.SESSION_WRITE),
        SET_IF_EQUAL(15, Access.SESSION_WRITE),
        ACQUIRE(16, Access.SESSION_WRITE),
        RELEASE(17, Access.SESSION_WRITE);

        private final int code;
        private final Access access;

        Verb(int code, Access access) {
            this.code = code;
            this.access = access;
        }

        @Override
        public int code() {
            return code;
        }

        /** {@return whether the operation changes nothing, so that it is safe to repeat} */
        public boolean isRead() {
            return access == Access.READ;
        }

        /** {@return whether the operation needs a session, which deduplicates its retries} */
        public boolean needsSession() {
            return access == Access.SESSION_WRITE;
        }
    }

    /** The condition of a {@link Put} on the current value. */
    enum Condition {
        ALWAYS,
        IF_ABSENT,
        IF_PRESENT,
        IF_EQUAL
    }

    /** The pages in which {@link Entries} are wanted. */
    enum Paging {
        /** The whole map in one response, which a request without a hint means. */
        NONE,
        ENTRIES,
        /** The values may be empty. */
        KEYS
    }

    /** Reads the value of a map entry. */
    record Get(String map, String key) implements StateMachineOperation<MapValue> {
        @Override
        public MapValue decode(EncodedResponse response) {
            return MapValue.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.GET;
        }

        @Override
        public long length() {
            return (long) map.length() + key.length();
        }

        /** Omits the key and the values, which must not reach a log. */
        @Override
        public String toString() {
            return verb() + " (" + length() + " characters)";
        }
    }

    /** Reads the number of entries in a map. */
    record Size(String map) implements StateMachineOperation<MapSize> {
        @Override
        public MapSize decode(EncodedResponse response) {
            return MapSize.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.SIZE;
        }

        @Override
        public long length() {
            return map.length();
        }
    }

    /** Reads a map or its first page. */
    record Entries(String map, Paging paging) implements StateMachineOperation<FirstPage> {
        @Override
        public FirstPage decode(EncodedResponse response) {
            return FirstPage.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.ENTRIES;
        }

        @Override
        public long length() {
            return map.length();
        }
    }

    /** Reads the page of a listing that begins after {@code offset} entries. */
    record NextPage(long listing, long offset) implements StateMachineOperation<LaterPage> {
        @Override
        public LaterPage decode(EncodedResponse response) {
            return LaterPage.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.ENTRIES;
        }

        @Override
        public long length() {
            return 0;
        }
    }

    /** Reads the value of a counter. */
    record GetCounter(String counter) implements StateMachineOperation<CounterValue> {
        @Override
        public CounterValue decode(EncodedResponse response) {
            return CounterValue.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.GET_COUNTER;
        }

        @Override
        public long length() {
            return counter.length();
        }
    }

    /** Reads the status of a lock request. */
    record LockStatus(String lock, long requestId) implements StateMachineOperation<LockToken> {
        @Override
        public LockToken decode(EncodedResponse response) {
            return LockToken.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.LOCK_STATUS;
        }

        @Override
        public long length() {
            return lock.length();
        }
    }

    /**
     * Reads the position of the last applied entry, on the scale of fencing tokens. It is encoded with the verb of
     * {@link LockStatus}.
     */
    record GetPosition() implements StateMachineOperation<LockToken> {
        @Override
        public LockToken decode(EncodedResponse response) {
            return LockToken.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.LOCK_STATUS;
        }

        @Override
        public long length() {
            return 0;
        }
    }

    /**
     * Renews a lease.
     *
     * @param heldLocks the number of locks that the member knows it holds, or -1 if it waits for none. If the group
     *     counts differently, the response lists the token of each request that holds a lock
     * @param tokenFloor a bound on the tokens of a previous group, which later tokens must exceed; 0 for none
     */
    record KeepAlive(String member, long admission, boolean isLeaving, long heldLocks, long tokenFloor)
            implements StateMachineOperation<Renewal> {
        @Override
        public Renewal decode(EncodedResponse response) {
            return Renewal.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.KEEP_ALIVE;
        }

        @Override
        public long length() {
            return member.length();
        }
    }

    /** Opens a session with a lease. In a stored log, the lease may be 0, which means that it is unknown. */
    record OpenSession(String member, long leaseMillis) implements StateMachineOperation<SessionOpened> {
        @Override
        public SessionOpened decode(EncodedResponse response) {
            return SessionOpened.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.OPEN_SESSION;
        }

        @Override
        public long length() {
            return member.length();
        }
    }

    /** Ends a session, and releases its locks. */
    record EndSession(long session) implements StateMachineOperation<Done> {
        @Override
        public Done decode(EncodedResponse response) {
            return new Done();
        }

        @Override
        public Verb verb() {
            return Verb.END_SESSION;
        }

        @Override
        public long length() {
            return 0;
        }
    }

    /** Drops counters at 0, the least recently written first, until the state has this size. It is encoded with the verb of {@link Tick}. */
    record DropZeros(long maxStateBytes) implements StateMachineOperation<Done> {
        @Override
        public Done decode(EncodedResponse response) {
            return new Done();
        }

        @Override
        public Verb verb() {
            return Verb.TICK;
        }

        @Override
        public long length() {
            return 0;
        }
    }

    /** Advances the time of the state machine, and has no other effect. */
    record Tick() implements StateMachineOperation<Done> {
        @Override
        public Done decode(EncodedResponse response) {
            return new Done();
        }

        @Override
        public Verb verb() {
            return Verb.TICK;
        }

        @Override
        public long length() {
            return 0;
        }
    }

    /**
     * Writes a map entry if the condition holds. The leader omits the previous value if a value is stored unconditionally.
     *
     * @param expected the value that {@link Condition#IF_EQUAL} requires
     * @param value the new value; null removes the entry
     * @param ttlMillis the time to live, or 0 for no expiry
     */
    record Put(
            Condition condition,
            String map,
            String key,
            @Nullable String expected,
            @Nullable String value,
            long ttlMillis)
            implements StateMachineOperation<PutResult> {
        @Override
        public PutResult decode(EncodedResponse response) {
            return PutResult.decode(response);
        }

        @Override
        public Verb verb() {
            return switch (condition) {
                case ALWAYS -> Verb.PUT;
                case IF_ABSENT -> Verb.PUT_IF_ABSENT;
                case IF_PRESENT -> Verb.PUT_IF_PRESENT;
                case IF_EQUAL -> Verb.PUT_IF_EQUAL;
            };
        }

        @Override
        public long length() {
            return (long) map.length()
                    + key.length()
                    + (expected == null ? 0 : expected.length())
                    + (value == null ? 0 : value.length());
        }

        /** Omits the key and the values, which must not reach a log. */
        @Override
        public String toString() {
            return verb() + " (" + length() + " characters)";
        }
    }

    /** Removes all entries of a map. */
    record Clear(String map) implements StateMachineOperation<Done> {
        @Override
        public Done decode(EncodedResponse response) {
            return new Done();
        }

        @Override
        public Verb verb() {
            return Verb.CLEAR;
        }

        @Override
        public long length() {
            return map.length();
        }
    }

    /** Adds to a counter. */
    record Add(String counter, long amount) implements StateMachineOperation<CounterValue> {
        @Override
        public CounterValue decode(EncodedResponse response) {
            return CounterValue.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.ADD;
        }

        @Override
        public long length() {
            return counter.length();
        }
    }

    /** Sets a counter if it has the expected value. */
    record SetIfEqual(String counter, long expected, long value) implements StateMachineOperation<SetResult> {
        @Override
        public SetResult decode(EncodedResponse response) {
            return SetResult.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.SET_IF_EQUAL;
        }

        @Override
        public long length() {
            return counter.length();
        }
    }

    /**
     * Requests a lock, with an id that is unique in the session.
     *
     * @param isOnlyIfFree whether the leader may reject it without a log entry if the lock is held
     */
    record Acquire(String lock, long requestId, boolean isOnlyIfFree) implements StateMachineOperation<AcquireResult> {
        @Override
        public AcquireResult decode(EncodedResponse response) {
            return AcquireResult.decode(response);
        }

        @Override
        public Verb verb() {
            return Verb.ACQUIRE;
        }

        @Override
        public long length() {
            return lock.length();
        }
    }

    /** Releases a lock, or withdraws a request that is still waiting for it. */
    record Release(String lock, long requestId) implements StateMachineOperation<Done> {
        @Override
        public Done decode(EncodedResponse response) {
            return new Done();
        }

        @Override
        public Verb verb() {
            return Verb.RELEASE;
        }

        @Override
        public long length() {
            return lock.length();
        }
    }
}
