/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.timer;

/** Exponential backoff: delays that double from a minimum to a maximum. Not thread-safe. */
public final class ExponentialBackoff {
    private final long minMillis;
    private final long maxMillis;
    private long nextMillis;

    public ExponentialBackoff(long minMillis, long maxMillis) {
        this.minMillis = Math.min(minMillis, maxMillis);
        this.maxMillis = maxMillis;
        this.nextMillis = this.minMillis;
    }

    public long nextMillis() {
        long now = nextMillis;
        nextMillis = Math.min(maxMillis, nextMillis * 2);
        return now;
    }

    public void reset() {
        nextMillis = minMillis;
    }
}
