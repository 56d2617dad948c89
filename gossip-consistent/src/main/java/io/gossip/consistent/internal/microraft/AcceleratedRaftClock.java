/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that runs faster than real time.
 *
 * <p><b>Upstream behaviour:</b> heartbeat periods and timeouts are whole seconds, which is too coarse for a quick failover.
 */
final class AcceleratedRaftClock extends Clock {
    /** MicroRaft's seconds per real second. Its election timeout of 5 s becomes 1 s. */
    static final int SPEED_FACTOR = 5;

    /** The epoch must lie further back than any of MicroRaft's timeouts. */
    private static final long BEGIN_MILLIS = TimeUnit.DAYS.toMillis(365);

    private final LongSupplier nanoTime;
    private final long originNanos;

    AcceleratedRaftClock(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.originNanos = nanoTime.getAsLong();
    }

    @Override
    public long millis() {
        return BEGIN_MILLIS + SPEED_FACTOR * (nanoTime.getAsLong() - originNanos) / 1_000_000;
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
