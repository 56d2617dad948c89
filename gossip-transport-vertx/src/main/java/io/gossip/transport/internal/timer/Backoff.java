/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.timer;

/** Waiting times that double from a least to a most. Confined. */
public final class Backoff {
    private final long leastMillis;
    private final long mostMillis;
    private long nextMillis;

    public Backoff(long leastMillis, long mostMillis) {
        this.leastMillis = Math.min(leastMillis, mostMillis);
        this.mostMillis = mostMillis;
        this.nextMillis = this.leastMillis;
    }

    public long nextMillis() {
        long now = nextMillis;
        nextMillis = Math.min(mostMillis, nextMillis * 2);
        return now;
    }

    public void reset() {
        nextMillis = leastMillis;
    }
}
