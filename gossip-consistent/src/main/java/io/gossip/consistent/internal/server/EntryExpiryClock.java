/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The time by which entries expire. Not thread-safe.
 *
 * <p>The first leader of a group reads its wall clock once. From then on each voter adds elapsed monotonic time to the
 * latest time in the log, and a new leader continues from its own estimate. A wrong or stepped wall clock therefore
 * changes no time to live.
 *
 * <p>Replication delay makes an estimate late, and so a new leader's clock. An estimate is therefore dropped with each
 * change of the leader. Otherwise it could be ahead of the clock that has set a time to live, and the entry would
 * expire early.
 */
final class EntryExpiryClock {
    private final RaftMemberEnvironment environment;
    private final BooleanSupplier isElected;
    private boolean isSet;

    private boolean isOutdated;
    private long anchorMillis;
    private long anchorNanos;
    private long observedMillis;

    EntryExpiryClock(RaftMemberEnvironment environment, BooleanSupplier isElected) {
        this.isElected = isElected;
        this.environment = environment;
    }

    long millis() {
        return isSet
                ? anchorMillis + TimeUnit.NANOSECONDS.toMillis(environment.nanoTime() - anchorNanos)
                : environment.wallMillis();
    }

    /** Makes the next time from the log replace the estimate. */
    void leaderChanged() {
        isOutdated = true;
    }

    /**
     * Observes the time of the replicated state, which goes back only when a new group inherits the time of a previous
     * one. A follower adopts every new time, so that its clock does not drift. The leader does not, because it would
     * lose the commit latency with each entry.
     */
    void observe(long stateMillis) {
        isOutdated |= stateMillis < observedMillis || (stateMillis > observedMillis && !isElected.getAsBoolean());
        observedMillis = stateMillis;
        advanceTo(stateMillis);
    }

    /** Advances the estimate to a time that the leader's clock is known to have reached. */
    void advanceTo(long leaderMillis) {
        if (!isSet || isOutdated || leaderMillis > millis()) {
            isSet = true;
            isOutdated = false;
            anchorMillis = leaderMillis;
            anchorNanos = environment.nanoTime();
        }
    }
}
