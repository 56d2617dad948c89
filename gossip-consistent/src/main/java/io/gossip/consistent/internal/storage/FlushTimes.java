/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.storage;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** How long flushes take. Not thread-safe. */
final class FlushTimes {
    private final long[] recentNanos = new long[3];
    private long count;

    FlushTimes(long estimatedNanos) {
        Arrays.fill(recentNanos, estimatedNanos);
    }

    void add(long nanos) {
        recentNanos[(int) (count++ % recentNanos.length)] = nanos;
    }

    /** {@return the median of the last three} One slow flush must not set the timeouts of a group that is idle afterwards. */
    long recentMillis() {
        long low = Math.min(recentNanos[0], recentNanos[1]);
        long high = Math.max(recentNanos[0], recentNanos[1]);
        return TimeUnit.NANOSECONDS.toMillis(Math.max(low, Math.min(high, recentNanos[2])));
    }
}
