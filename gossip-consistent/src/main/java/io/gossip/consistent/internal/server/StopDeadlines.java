/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Tells when another member's stop is overdue, because that member is about to give up its wait. Not thread-safe.
 *
 * <p>A stop does not state its age. If a replica hears of one at the end of an outage, in which it was paused or had no leader, the
 * stop may be as old as the outage. The replica assumes so: an early removal leaves fewer voters for a while, but a late one
 * costs the quorum.
 */
final class StopDeadlines {
    private static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(VoterChangePlanner.BLOCKING_MILLIS);

    /** The shortest outage, and the time after one in which news and the responses of other voters arrive. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Map<String, Long> dueNanos = new HashMap<>();
    private long ledNanos;
    private long outageStartNanos;
    private long settledNanos;

    StopDeadlines(long nowNanos) {
        ledNanos = nowNanos;
        settledNanos = nowNanos;
    }

    /** Must be called at each tick, before {@link #stops}. */
    void observe(boolean hasLeader, long nowNanos) {
        if (nowNanos - ledNanos > SETTLE_NANOS) {
            if (ledNanos - settledNanos >= 0) {
                outageStartNanos = ledNanos;
            }
            settledNanos = nowNanos + SETTLE_NANOS;
        }
        if (hasLeader) {
            ledNanos = nowNanos;
        }
    }

    /** Notes that a member stops. Only the first call counts. */
    void stops(String member, long nowNanos) {
        long ageNanos = nowNanos - settledNanos < 0 ? nowNanos - outageStartNanos : 0;
        dueNanos.putIfAbsent(member, nowNanos + Math.max(SETTLE_NANOS, OVERDUE_NANOS - ageNanos));
    }

    void forget(Predicate<String> members) {
        dueNanos.keySet().removeIf(members);
    }

    boolean isOverdue(String member, long nowNanos) {
        Long due = dueNanos.get(member);
        return due != null && nowNanos - due >= 0;
    }
}
