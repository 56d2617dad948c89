/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Extends a voter's election timeout while slow members cause needless elections.
 *
 * <p>A longer timeout delays the next real failover, and can cost locks, so only false alarms count: the voter loses its leader,
 * and soon hears from that process again. For a leader that steps down, any other replica will do. A crash is no false alarm, nor
 * is a long outage or a handover. A single one is forgiven. Each further one doubles the timeout, and each quiet minute halves it.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class ElectionTimeout {
    /** By the number of recent false alarms. The last is shorter than the default lease. */
    private static final long[] EXTENDED_MILLIS = {0, 0, 2_000, 4_000};

    /** No timeout would have bridged a longer silence. */
    private static final long REFUTATION_NANOS = TimeUnit.SECONDS.toNanos(4);

    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The process that leads in a term. */
    record Leader(String process, int term, boolean isLocal) {}

    private final LongSupplier nanoTime;
    private @Nullable Leader leader;
    private @Nullable Leader suspect;
    private long suspectedNanos;
    private int handoverTerm;
    private int falseAlarms;
    private long alarmNanos;

    ElectionTimeout(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Notes the current leader, or null if there is none. */
    void observe(@Nullable Leader current) {
        if (leader != null && current != null && leader.term == current.term) {
            return;
        }
        if (leader != null && leader.term > handoverTerm) {
            suspect = leader;
            suspectedNanos = nanoTime.getAsLong();
        }
        leader = current;
    }

    /** Notes that the leader of a term passes its leadership on. */
    void handingOver(int term) {
        handoverTerm = Math.max(handoverTerm, term);
    }

    void heardFrom(String process) {
        if (suspect != null && (suspect.isLocal || suspect.process.equals(process))) {
            suspect = null;
            if (nanoTime.getAsLong() - suspectedNanos < REFUTATION_NANOS) {
                falseAlarms = Math.min(recentAlarms() + 1, EXTENDED_MILLIS.length - 1);
                alarmNanos = nanoTime.getAsLong();
            }
        }
    }

    /** {@return the extended timeout, or 0 if the usual one applies} */
    long extendedMillis() {
        return EXTENDED_MILLIS[recentAlarms()];
    }

    private int recentAlarms() {
        return falseAlarms == 0
                ? 0
                : (int) Math.max(0, falseAlarms - (nanoTime.getAsLong() - alarmNanos) / QUIET_NANOS);
    }
}
