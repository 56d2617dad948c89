/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import io.gossip.consistent.internal.group.RaftMessageRoute;
import java.util.concurrent.TimeUnit;

/** The transmissions of one request: whether another is due, and whether any may have had an effect. Not thread-safe. */
final class Attempts {
    private static final long FIRST_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(4);

    enum State {
        UNSENT,
        /** The latest attempt may still get a response. */
        AWAITED,
        /** The latest attempt was turned away, or is probably lost. */
        DUE
    }

    private record Attempt(String member, long session, long sentNanos) {}

    private static final Attempt NONE = new Attempt("", 0, 0);

    private State state = State.UNSENT;

    /** A response may belong to any attempt, so a lease counts from the first. */
    private Attempt first = NONE;

    private Attempt latest = NONE;
    private long backoffNanos = FIRST_BACKOFF_NANOS;

    /** The attempts that may have had an effect, or may yet have one. */
    private int open;

    State state() {
        return state;
    }

    long firstSession() {
        return first.session;
    }

    long firstSentNanos() {
        return first.sentNanos;
    }

    boolean areAnyOpen() {
        return open != 0;
    }

    /** {@return whether the request must be sent now, if the leader is at this route} */
    boolean isDueAt(RaftMessageRoute leader) {
        return !isAwaitedFrom(leader);
    }

    private boolean isAwaitedFrom(RaftMessageRoute route) {
        return state == State.AWAITED && latest.member.equals(route.member());
    }

    /** {@return for how long a response has been awaited, or 0 if none is} */
    long waitedNanos(long nowNanos) {
        return state == State.AWAITED ? nowNanos - latest.sentNanos : 0;
    }

    void sent(RaftMessageRoute route, long session, long nowNanos) {
        latest = new Attempt(route.member(), session, nowNanos);
        first = state == State.UNSENT ? latest : first;
        state = State.AWAITED;
        open++;
    }

    /** Notes that one attempt has had no effect. */
    void closeOne() {
        open--;
    }

    /** Notes that a member has not served an attempt. Only the receiver of the latest one makes another due. */
    void turnedAwayBy(RaftMessageRoute from) {
        if (isAwaitedFrom(from)) {
            becomeDue();
        }
    }

    void becomeDue() {
        if (state == State.AWAITED) {
            state = State.DUE;
        }
    }

    /** Backs off exponentially, because the peer channel does not report a lost connection. */
    void tick(long nowNanos) {
        if (waitedNanos(nowNanos) > backoffNanos) {
            backoffNanos = Math.min(2 * backoffNanos, MAX_BACKOFF_NANOS);
            becomeDue();
        }
    }
}
