/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.vertx.core.http.RequestOptions;

/**
 * The timeouts of one request. If they are a deadline, the request that follows a redirect has only the rest of it.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class Timeouts {
    private static final long DEFAULT_WAIT_MILLIS = 10_000;

    /** The factor by which stalls of the caller can extend a timeout. */
    private static final int MAX_STRETCH = 4;

    /** The options are all that passes from one request of {@code WebClient} to the next. */
    private static final class Redirected extends RequestOptions {
        final Timeouts previous;

        Redirected(RequestOptions options, Timeouts previous) {
            super(options);
            this.previous = previous;
        }
    }

    private final CallerClock clock;
    private final long totalMillis;
    private final long connectMillis;
    private final long idleMillis;
    private final long begunAt;
    private final long begunAtByClock;
    private final boolean isInherited;

    Timeouts(RequestOptions options, CallerClock clock, long now) {
        this.clock = clock;
        totalMillis = options.getTimeout();
        connectMillis = options.getConnectTimeout();
        idleMillis = options.getIdleTimeout();
        if (options instanceof Redirected redirected && redirected.previous.hasDeadline()) {
            begunAt = redirected.previous.begunAt;
            begunAtByClock = redirected.previous.begunAtByClock;
            isInherited = true;
        } else {
            begunAt = now;
            begunAtByClock = clock.at(now);
            isInherited = false;
        }
    }

    static long timerMillis(long nanos) {
        return Math.max(1, NANOSECONDS.toMillis(nanos));
    }

    /** Returns the options of a redirect with these timeouts. Vert.x creates them without any. */
    RequestOptions passTo(RequestOptions next) {
        return new Redirected(next, this)
                .setTimeout(totalMillis)
                .setConnectTimeout(connectMillis)
                .setIdleTimeout(idleMillis);
    }

    /** Returns whether one timeout covers the waits for a connection and for the response. Vert.x would grant it to each. */
    boolean hasDeadline() {
        return totalMillis > 0 && connectMillis <= 0 && idleMillis < 0;
    }

    /** Returns whether the deadline is that of an earlier request of the call. */
    boolean isInherited() {
        return isInherited;
    }

    /** Returns the limit of the wait for a connection, which includes the wait for the response if it is a deadline. */
    long limitNanos() {
        long limit = connectMillis > 0 ? connectMillis : totalMillis;
        return MILLISECONDS.toNanos(limit > 0 ? limit : DEFAULT_WAIT_MILLIS);
    }

    long remainingNanos(long now) {
        long waited = Math.max(0, now - begunAt);
        // A stalled caller gets its time back, as with a plain client, whose timers wait behind other tasks.
        return limitNanos() - (hasDeadline() ? Math.max(clock.at(now) - begunAtByClock, waited / MAX_STRETCH) : waited);
    }

    long remainingMillis(long now) {
        return timerMillis(remainingNanos(now));
    }

    /** Returns how long the request could wait for its response if it were sent now. */
    long patienceNanos(long now) {
        long ownMillis = idleMillis >= 0 ? idleMillis : totalMillis;
        return hasDeadline() || ownMillis <= 0 ? remainingNanos(now) : MILLISECONDS.toNanos(ownMillis);
    }
}
