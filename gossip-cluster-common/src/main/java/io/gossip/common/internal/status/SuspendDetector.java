/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

/**
 * Detects that the machine may have been suspended. In a suspend, the monotonic clock stands still and the wall clock does
 * not. A forward step of the wall clock looks the same, so the result is only a reason to ask the other members. A backward
 * step can hide a suspend of unknown length, and counts like a forward one. Not thread-safe.
 */
public final class SuspendDetector {
    /** A smaller difference between the clocks is the delay between reading them, or a correction of the wall clock. */
    private static final long TOLERANCE_MILLIS = 400;

    private long offsetMillis;

    public SuspendDetector(long monotonicMillis, long wallMillis) {
        this.offsetMillis = wallMillis - monotonicMillis;
    }

    /** {@return for how long the machine may have been suspended since the previous reading of the clocks, or 0} */
    public long advance(long monotonicMillis, long wallMillis) {
        long uncountedMillis = wallMillis - monotonicMillis - offsetMillis;
        offsetMillis += uncountedMillis;
        long stepMillis = Math.abs(uncountedMillis);
        return stepMillis > TOLERANCE_MILLIS ? stepMillis : 0;
    }
}
