/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells a voter that stops whether the voters that stay have stored what it knows to be committed. Not thread-safe.
 *
 * <p>The index to reach is fixed while one of them leads. That leader stores every later write before it acknowledges it, and under
 * load the slower follower would never reach an index that keeps moving.
 */
final class FlushCheck {
    private static final long UNSET = Long.MAX_VALUE;

    private final Set<String> confirmed = new HashSet<>();
    private long index = UNSET;

    /** Fixes the index, unless it is fixed already. */
    void begin(long commitIndex) {
        index = Math.min(index, commitIndex);
    }

    void reset() {
        index = UNSET;
        confirmed.clear();
    }

    void replied(String voter, long flushedIndex) {
        if (index != UNSET && flushedIndex >= index) {
            confirmed.add(voter);
        }
    }

    /** {@return those of the voters that have not confirmed the index} */
    List<String> missing(List<String> voters) {
        return voters.stream().filter(voter -> !confirmed.contains(voter)).toList();
    }
}
