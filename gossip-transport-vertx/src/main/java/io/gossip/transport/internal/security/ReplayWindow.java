/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

/** Which of the latest counters of one sender have come. Networks swap and double datagrams, so the highest alone will not do. */
final class ReplayWindow {
    /** How far a datagram may be behind one that was sealed later. */
    static final int WIDTH = Long.SIZE;

    private long highest;
    private long come = 1; // bit n: the highest less n

    ReplayWindow(long first) {
        highest = first;
    }

    /** {@return whether a counter has not come yet, and is not too old to tell} */
    boolean isNew(long counter) {
        long behind = highest - counter;
        return behind < 0 || (behind < WIDTH && ((come >> behind) & 1) == 0);
    }

    /** {@return whether a counter is new; it is not any more} */
    boolean take(long counter) {
        if (!isNew(counter)) {
            return false;
        }
        long ahead = counter - highest;
        if (ahead > 0) {
            come = ahead < WIDTH ? (come << ahead) | 1 : 1;
            highest = counter;
        } else {
            come |= 1L << -ahead;
        }
        return true;
    }
}
