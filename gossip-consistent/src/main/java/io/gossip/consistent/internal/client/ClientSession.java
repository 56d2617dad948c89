/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import java.util.concurrent.TimeUnit;

/** This member's session in the group, which deduplicates its writes, and to which its locks belong. Not thread-safe. */
final class ClientSession {
    /** The replicas keep each response, including the previous value, until a later write of the session settles it. */
    private static final long MAX_UNSETTLED_CHARACTERS = 100_000;

    /** Renewing a session for this long costs much more than ending it and opening another. No call is unfinished then. */
    private static final long UNUSED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private long id;

    /** Whether a session is being opened, or an unused one is being ended. */
    private boolean isChanging;

    private boolean hasEndedUnused;
    private long usedNanos;
    private long unsettledCharacters;

    /** {@return the number of the session, or 0 if there is none} */
    long id() {
        return id;
    }

    boolean isOpen() {
        return id != 0;
    }

    boolean is(long session) {
        return isOpen() && id == session;
    }

    /** {@return whether a session may be opened now} If so, {@link #changeEnded} must follow. */
    boolean beginOpening() {
        boolean mayBegin = !isChanging;
        isChanging = true;
        return mayBegin;
    }

    /** No session is opened until {@link #changeEnded}. */
    void beginEndingUnused() {
        hasEndedUnused = true;
        isChanging = true;
    }

    void changeEnded() {
        isChanging = false;
    }

    void opened(long session) {
        id = session;
        hasEndedUnused = false;
    }

    void ended() {
        id = 0;
    }

    /** {@return whether the last session ended because it was unused, and none has been opened since} */
    boolean hasEndedUnused() {
        return hasEndedUnused;
    }

    void used(long nowNanos) {
        usedNanos = nowNanos;
    }

    boolean isUnused(long nowNanos) {
        return nowNanos - usedNanos >= UNUSED_NANOS;
    }

    void addUnsettled(long characters) {
        unsettledCharacters += characters;
    }

    /** {@return whether a write is due that lets the replicas drop the responses} */
    boolean needsSettling() {
        return isOpen() && unsettledCharacters > MAX_UNSETTLED_CHARACTERS;
    }

    void settled() {
        unsettledCharacters = 0;
    }
}
