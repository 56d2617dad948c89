/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that runs faster than real time. With a slow disk or slow members it slows down, which extends the silence that leaders and
 * followers tolerate.
 *
 * <p><b>Upstream behaviour:</b> heartbeat periods and timeouts are whole seconds, which is too coarse for a quick failover.
 */
final class AcceleratedRaftClock extends Clock {
    /** MicroRaft's seconds per real second. Its election timeout of 5 s becomes 1 s. */
    static final int SPEED_FACTOR = 5;

    /** The epoch must lie further back than any of MicroRaft's timeouts. */
    private static final long BEGIN_MILLIS = TimeUnit.DAYS.toMillis(365);

    private static final long TIMEOUT_MILLIS = 1_000;

    private final LongSupplier nanoTime;
    private final LongSupplier toleratedMillis;
    private long lastNanos;
    private long elapsedNanos;

    AcceleratedRaftClock(LongSupplier nanoTime, LongSupplier toleratedMillis) {
        this.nanoTime = nanoTime;
        this.toleratedMillis = toleratedMillis;
        this.lastNanos = nanoTime.getAsLong();
    }

    @Override
    public long millis() {
        long now = nanoTime.getAsLong();
        double slowdown = Math.max(1, (double) toleratedMillis.getAsLong() / TIMEOUT_MILLIS);
        elapsedNanos += (long) ((now - lastNanos) / slowdown);
        lastNanos = now;
        return BEGIN_MILLIS + SPEED_FACTOR * elapsedNanos / 1_000_000;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }
}
