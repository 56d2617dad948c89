/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import org.jspecify.annotations.Nullable;

/**
 * An operation on the replicated state machine: a read or a write. Requests carry it as their <i>command</i>, because
 * MicroRaft uses "operation" for the whole content of a log entry.
 *
 * <p>The verbs and their effects are those of 0.2.0, so that replicas of both versions stay equal. Later additions are
 * hints in fields that 0.2.0 ignores for the verb, and only the leader acts on them.
 *
 * @param verb the operation. The factory methods define which fields each one uses
 * @param name the name of a map, a counter, a lock or a member
 * @param key the key of a map entry; otherwise empty or a hint
 * @param expected the value that a conditional write requires
 * @param value the new value of a map entry; null removes the entry
 * @param number a time to live in milliseconds (0 for no expiry), an amount, a session id or a lock request id
 */
public record StateMachineOperation(
        Verb verb,
        String name,
        String key,
        @Nullable String expected,
        @Nullable String value,
        long number) {

    private static final String ONLY_IF_FREE = "try";
    private static final String LEAVING = "leaving";
    private static final String PAGED_ENTRIES = "entries";
    private static final String PAGED_KEYS = "keys";
    private static final String NEXT_PAGE = "next";

    /** The operations. The ordinals are the codes on the wire, so new constants must be added at the end. */
    public enum Verb {
        GET,
        SIZE,
        ENTRIES,
        GET_COUNTER,
        LOCK_STATUS,
        KEEP_ALIVE,
        OPEN_SESSION,
        END_SESSION,
        TICK,
        PUT,
        PUT_IF_ABSENT,
        PUT_IF_PRESENT,
        PUT_IF_EQUAL,
        CLEAR,
        ADD,
        SET_IF_EQUAL,
        ACQUIRE,
        RELEASE;

        /** {@return whether the operation changes nothing, so that it is safe to repeat} */
        public boolean isRead() {
            return compareTo(OPEN_SESSION) < 0;
        }

        /** {@return whether the operation needs a session, which deduplicates its retries} */
        public boolean needsSession() {
            return compareTo(PUT) >= 0;
        }
    }

    /** {@return the total number of characters in the command's strings} */
    public long length() {
        return (long) name.length() + key.length() + length(expected) + length(value);
    }

    private static long length(@Nullable String text) {
        return text == null ? 0 : text.length();
    }

    private static StateMachineOperation of(Verb verb, String name, long number) {
        return new StateMachineOperation(verb, name, "", null, null, number);
    }

    /** Reads the value of a map entry. */
    public static StateMachineOperation get(String map, String key) {
        return new StateMachineOperation(Verb.GET, map, key, null, null, 0);
    }

    /** Reads the number of entries in a map. */
    public static StateMachineOperation size(String map) {
        return of(Verb.SIZE, map, 0);
    }

    /**
     * Reads the first page of a map. The response's number identifies the listing, or is 0 if there are no more pages.
     */
    public static StateMachineOperation firstPage(String map, boolean isKeysOnly) {
        return new StateMachineOperation(Verb.ENTRIES, map, isKeysOnly ? PAGED_KEYS : PAGED_ENTRIES, null, null, 0);
    }

    /**
     * Reads the page of a listing that begins after {@code offset} entries. The response has a text unless the listing
     * was dropped.
     */
    public static StateMachineOperation nextPage(long listing, int offset) {
        return new StateMachineOperation(Verb.ENTRIES, "", NEXT_PAGE, Integer.toString(offset), null, listing);
    }

    /** {@return whether this is a {@link #firstPage}} */
    public boolean isFirstPage() {
        return verb == Verb.ENTRIES && (key.equals(PAGED_ENTRIES) || isKeysOnly());
    }

    /** {@return whether a {@link #firstPage} asks for keys without values} */
    public boolean isKeysOnly() {
        return key.equals(PAGED_KEYS);
    }

    /** {@return whether this is a {@link #nextPage}} */
    public boolean isNextPage() {
        return verb == Verb.ENTRIES && key.equals(NEXT_PAGE);
    }

    /** {@return the offset of a {@link #nextPage}, or -1 if it has none} */
    public long pageOffset() {
        return parse(expected);
    }

    /** Reads the value of a counter. */
    public static StateMachineOperation getCounter(String counter) {
        return of(Verb.GET_COUNTER, counter, 0);
    }

    /**
     * Reads the status of a lock request. The response's number is the token, 0 while the request waits, or -1 if it is
     * unknown.
     */
    public static StateMachineOperation lockStatus(String lock, long requestId) {
        return of(Verb.LOCK_STATUS, lock, requestId);
    }

    /**
     * Renews a lease. The response says whether the session is alive, and its number is 1 while the member is a replica
     * with this admission number.
     *
     * @param heldLocks the number of locks that the member knows it holds, or -1 if it waits for none. If the group
     *     counts differently, the response lists the token of each request that holds a lock
     * @param tokenFloor a bound on the tokens of a previous group, which later tokens must exceed; 0 for none
     */
    public static StateMachineOperation keepAlive(
            String member, long admission, boolean isLeaving, long heldLocks, long tokenFloor) {
        return new StateMachineOperation(
                Verb.KEEP_ALIVE,
                member,
                isLeaving ? LEAVING : "",
                heldLocks < 0 ? null : Long.toString(heldLocks),
                tokenFloor == 0 ? null : Long.toString(tokenFloor),
                admission);
    }

    /** {@return whether this is the keep-alive of a member that is leaving} */
    public boolean isLeaving() {
        return verb == Verb.KEEP_ALIVE && !key.isEmpty();
    }

    /** {@return the number of locks in a keep-alive, or -1 if it has none} */
    public long heldLocks() {
        return parse(expected);
    }

    /** {@return the token floor of a keep-alive, or -1 if this command has none} */
    public long tokenFloor() {
        return verb == Verb.KEEP_ALIVE ? parse(value) : -1;
    }

    private static long parse(@Nullable String number) {
        try {
            return number == null ? -1 : Long.parseLong(number);
        } catch (NumberFormatException malformed) {
            return -1;
        }
    }

    /** Opens a session with a lease. The response's number is the session id. 0.2.0 sends a lease of 0. */
    public static StateMachineOperation openSession(String member, long leaseMillis) {
        return of(Verb.OPEN_SESSION, member, leaseMillis);
    }

    /** Ends a session, and releases its locks. */
    public static StateMachineOperation endSession(long session) {
        return of(Verb.END_SESSION, "", session);
    }

    /** Advances the time of the state machine, and has no other effect. */
    public static StateMachineOperation tick() {
        return of(Verb.TICK, "", 0);
    }

    /**
     * Writes a map entry if the condition of {@code verb} holds. A null value removes the entry. The response has the
     * previous value.
     */
    public static StateMachineOperation put(
            Verb verb, String map, String key, @Nullable String expected, @Nullable String value, long ttlMillis) {
        return new StateMachineOperation(verb, map, key, expected, value, ttlMillis);
    }

    /** Removes all entries of a map. */
    public static StateMachineOperation clear(String map) {
        return of(Verb.CLEAR, map, 0);
    }

    /** Adds to a counter. The response's number is the new value. */
    public static StateMachineOperation add(String counter, long amount) {
        return of(Verb.ADD, counter, amount);
    }

    /** Sets a counter if it has the expected value. */
    public static StateMachineOperation setIfEqual(String counter, long expected, long value) {
        return new StateMachineOperation(Verb.SET_IF_EQUAL, counter, "", Long.toString(expected), null, value);
    }

    /**
     * Requests a lock, with an id that is unique in the session. The response's number is the token, or 0 if the
     * request was queued.
     */
    public static StateMachineOperation acquire(String lock, long requestId) {
        return of(Verb.ACQUIRE, lock, requestId);
    }

    /** Like {@link #acquire}, but the leader may reject it without a log entry if the lock is held. */
    public static StateMachineOperation tryAcquire(String lock, long requestId) {
        return new StateMachineOperation(Verb.ACQUIRE, lock, ONLY_IF_FREE, null, null, requestId);
    }

    /** {@return whether this is a {@link #tryAcquire}} */
    public boolean isTryAcquire() {
        return verb == Verb.ACQUIRE && key.equals(ONLY_IF_FREE);
    }

    /** Releases a lock, or withdraws a request that is still waiting for it. */
    public static StateMachineOperation release(String lock, long requestId) {
        return of(Verb.RELEASE, lock, requestId);
    }

    /** Omits keys and values, because MicroRaft logs operations at level DEBUG. */
    @Override
    public String toString() {
        return verb + " (" + length() + " characters)";
    }
}
