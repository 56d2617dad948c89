/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

/**
 * The sliding anti-replay window of one sender, as in IPsec. Tracking only the highest counter would not suffice,
 * because networks reorder and duplicate datagrams.
 */
final class ReplayWindow {
    /** The number of most recent counters that the window covers. */
    static final int WIDTH = Long.SIZE;

    private long highest;
    private long seen = 1; // bit n stands for the counter (highest - n)

    ReplayWindow(long first) {
        highest = first;
    }

    /** {@return whether a counter has not been seen and is not older than the window} */
    boolean isNew(long counter) {
        long behind = highest - counter;
        return behind < 0 || (behind < WIDTH && ((seen >> behind) & 1) == 0);
    }

    /** Marks a counter as seen, and returns whether it was new. */
    boolean markSeen(long counter) {
        if (!isNew(counter)) {
            return false;
        }
        long ahead = counter - highest;
        if (ahead > 0) {
            seen = ahead < WIDTH ? (seen << ahead) | 1 : 1;
            highest = counter;
        } else {
            seen |= 1L << -ahead;
        }
        return true;
    }
}
