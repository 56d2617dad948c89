/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import java.util.concurrent.TimeUnit;

/**
 * Tells from samples whether a consumer is <i>stalled</i>: a message has waited in its queue for two seconds, or would have.
 *
 * <p>A healthy consumer may pause for each message, and so be paused at every sample. What counts is therefore whether it has taken the
 * messages that waited at an earlier sample. A stall lasts until it has taken such messages in time, or nothing waits.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class Backlog {
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The number of messages that the consumer has taken once those are gone that waited at {@link #sinceNanos}. */
    private long due;

    private long sinceNanos;
    private boolean isStalled;

    /**
     * Records a sample.
     *
     * @param taken the number of messages that the consumer has taken so far
     * @param waiting the number that wait, which is at least 1 while it is paused
     */
    synchronized void sample(long taken, long waiting, long nowNanos) {
        if (waiting == 0) {
            isStalled = false;
            due = taken;
        } else if (taken >= due) {
            isStalled = isStalled && nowNanos - sinceNanos >= LIMIT_NANOS;
            due = taken + waiting;
            sinceNanos = nowNanos;
        } else if (nowNanos - sinceNanos >= LIMIT_NANOS) {
            isStalled = true;
        }
    }

    synchronized boolean isStalled() {
        return isStalled;
    }
}
