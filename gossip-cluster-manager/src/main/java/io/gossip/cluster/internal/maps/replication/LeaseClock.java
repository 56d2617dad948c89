/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

/**
 * The clock on which a member's own leases end. It follows whichever has advanced further since the last tick: the monotonic clock,
 * which stands still in a suspend, or the wall clock, which can step back. So it may be fast, but is never slow.
 *
 * <p><b>Threads:</b> one thread ticks, and any may read. The shifts only grow, so a read that races with a tick errs on the fast side.
 */
final class LeaseClock {
    private volatile long monotonicShift;
    private volatile long wallShift;

    LeaseClock(long monotonicMillis, long wallMillis) {
        wallShift = monotonicMillis - wallMillis;
    }

    long millisAt(long monotonicMillis, long wallMillis) {
        return Math.max(monotonicMillis + monotonicShift, wallMillis + wallShift);
    }

    void tick(long monotonicMillis, long wallMillis) {
        long now = millisAt(monotonicMillis, wallMillis);
        monotonicShift = now - monotonicMillis;
        wallShift = now - wallMillis;
    }
}
