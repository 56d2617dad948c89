/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import java.util.concurrent.TimeUnit;

/** The latest gap between this member's ticks that can explain a timeout. It only selects a message. Not thread-safe. */
final class LastPause {
    /** Well above the interval of a resting member. */
    private static final long MIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long runningNanos;
    private long endNanos;
    private long lengthNanos;

    LastPause(long nowNanos) {
        runningNanos = nowNanos;
    }

    /** Records that this member is running. */
    void tick(long nowNanos) {
        if (nowNanos - runningNanos >= MIN_NANOS) {
            lengthNanos = nowNanos - runningNanos;
            endNanos = nowNanos;
        }
        runningNanos = nowNanos;
    }

    /** {@return the length of the pause if it ended after {@code sinceNanos}, or else 0} */
    long millisSince(long sinceNanos, long nowNanos) {
        tick(nowNanos); // another timer may precede the first tick after a pause
        return endNanos - sinceNanos > 0 ? TimeUnit.NANOSECONDS.toMillis(lengthNanos) : 0;
    }
}
