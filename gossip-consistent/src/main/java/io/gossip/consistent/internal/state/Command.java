/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

import org.jspecify.annotations.Nullable;

/**
 * What a member has the group do, or tell.
 *
 * <p>The verbs and their effects are those of 0.2.0, so that replicas of both versions stay equal. Later additions are hints in
 * fields that 0.2.0 ignores for the verb, and only the leader acts on them.
 *
 * @param verb what to do; the factory methods say what each one takes
 * @param name of a map, a counter or a lock, or of a member
 * @param key of an entry; empty elsewhere
 * @param expected what a value must be for the command to have an effect
 * @param value the new value of an entry; null removes it
 * @param number a time to live in ms (0 for ever), an amount, or which session or claim is meant
 */
public record Command(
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

    /** What commands do. Their order is that of the codes on the wire: new ones come last. */
    public enum Verb {
        GET,
        SIZE,
        ENTRIES,
        COUNT,
        CLAIM,
        PRESENCE,
        OPEN,
        END,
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

        /** {@return whether it changes nothing, and may be done twice} */
        public boolean isRead() {
            return compareTo(OPEN) < 0;
        }

        /** {@return whether it needs a session, which keeps it from being done twice} */
        public boolean needsSession() {
            return compareTo(PUT) >= 0;
        }
    }

    /** {@return how many characters its texts have together} */
    public long length() {
        return (long) name.length() + key.length() + length(expected) + length(value);
    }

    private static long length(@Nullable String text) {
        return text == null ? 0 : text.length();
    }

    private static Command of(Verb verb, String name, long number) {
        return new Command(verb, name, "", null, null, number);
    }

    /** Tells the value of an entry. */
    public static Command get(String map, String key) {
        return new Command(Verb.GET, map, key, null, null, 0);
    }

    /** Tells how many entries a map has. */
    public static Command size(String map) {
        return of(Verb.SIZE, map, 0);
    }

    /** Reads all entries of a map in one response. */
    public static Command entries(String map) {
        return of(Verb.ENTRIES, map, 0);
    }

    /** Reads the first page of a map. The answer's number identifies the listing, or is 0 if there are no more pages. */
    public static Command firstPage(String map, boolean isKeysOnly) {
        return new Command(Verb.ENTRIES, map, isKeysOnly ? PAGED_KEYS : PAGED_ENTRIES, null, null, 0);
    }

    /** Reads the page of a listing that begins after {@code offset} entries. The answer has a text unless the listing is gone. */
    public static Command nextPage(long listing, int offset) {
        return new Command(Verb.ENTRIES, "", NEXT_PAGE, Integer.toString(offset), null, listing);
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

    /** {@return the offset of a {@link #nextPage}; -1 if it has none} */
    public long pageOffset() {
        return parse(expected);
    }

    /** Tells the value of a counter. */
    public static Command count(String counter) {
        return of(Verb.COUNT, counter, 0);
    }

    /** Tells what became of a claim on a lock: its token, 0 while it waits, -1 if there is none. */
    public static Command claim(String lock, long claim) {
        return of(Verb.CLAIM, lock, claim);
    }

    /**
     * A keep-alive. The answer says whether the session is alive, and its number is 1 while the member is still this voter.
     *
     * @param heldLocks how many locks the member believes it holds, or -1 if it waits for none. If the group counts differently,
     *     the answer lists the token of each claim that holds a lock
     * @param tokenFloor a bound on the tokens of a former group, which later tokens must exceed; 0 for none
     */
    public static Command presence(String member, long admission, boolean isLeaving, long heldLocks, long tokenFloor) {
        return new Command(
                Verb.PRESENCE,
                member,
                isLeaving ? LEAVING : "",
                heldLocks < 0 ? null : Long.toString(heldLocks),
                tokenFloor == 0 ? null : Long.toString(tokenFloor),
                admission);
    }

    /** {@return whether this is the keep-alive of a member that is leaving} */
    public boolean isLeaving() {
        return verb == Verb.PRESENCE && !key.isEmpty();
    }

    /** {@return the number of locks in a keep-alive; -1 if it has none} */
    public long heldLocks() {
        return parse(expected);
    }

    /** {@return the token floor of a keep-alive; -1 if this command has none} */
    public long tokenFloor() {
        return verb == Verb.PRESENCE ? parse(value) : -1;
    }

    private static long parse(@Nullable String number) {
        try {
            return number == null ? -1 : Long.parseLong(number);
        } catch (NumberFormatException malformed) {
            return -1;
        }
    }

    /** Opens a session with a lease; the answer is its number. 0.2.0 sends a lease of 0. */
    public static Command open(String member, long leaseMillis) {
        return of(Verb.OPEN, member, leaseMillis);
    }

    /** Ends a session, and releases what it holds. */
    public static Command end(long session) {
        return of(Verb.END, "", session);
    }

    /** Lets time go on. */
    public static Command tick() {
        return of(Verb.TICK, "", 0);
    }

    /** Writes an entry, or removes it ({@code value} null), if {@code verb} allows; the answer has the former value. */
    public static Command put(
            Verb verb, String map, String key, @Nullable String expected, @Nullable String value, long ttlMillis) {
        return new Command(verb, map, key, expected, value, ttlMillis);
    }

    /** Removes all entries of a map. */
    public static Command clear(String map) {
        return of(Verb.CLEAR, map, 0);
    }

    /** Adds to a counter; the answer has the sum. */
    public static Command add(String counter, long amount) {
        return of(Verb.ADD, counter, amount);
    }

    /** Sets a counter if it has a certain value. */
    public static Command setIfEqual(String counter, long expected, long value) {
        return new Command(Verb.SET_IF_EQUAL, counter, "", Long.toString(expected), null, value);
    }

    /** Claims a lock; a session uses each number for one claim. The answer has the token, 0 if it waits in the queue. */
    public static Command acquire(String lock, long claim) {
        return of(Verb.ACQUIRE, lock, claim);
    }

    /** Like {@link #acquire}, but the leader may reject it without a log entry if the lock is held. */
    public static Command tryAcquire(String lock, long claim) {
        return new Command(Verb.ACQUIRE, lock, ONLY_IF_FREE, null, null, claim);
    }

    /** {@return whether this is a {@link #tryAcquire}} */
    public boolean isTryAcquire() {
        return verb == Verb.ACQUIRE && key.equals(ONLY_IF_FREE);
    }

    /** Gives up a claim, whether it holds the lock or waits for it. */
    public static Command release(String lock, long claim) {
        return of(Verb.RELEASE, lock, claim);
    }

    /** Omits keys and values, because MicroRaft logs operations at level DEBUG. */
    @Override
    public String toString() {
        return verb + " (" + length() + " characters)";
    }
}
