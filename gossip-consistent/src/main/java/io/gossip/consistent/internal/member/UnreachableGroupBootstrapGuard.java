/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.common.internal.lifecycle.RunningClock;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.group.RaftMemberSettings;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a member out of the bootstrap while there are signs of a group that it cannot reach. Not thread-safe.
 *
 * <p>A majority of {@code expectedMembers} proves nothing once members have been replaced, because new members cannot
 * distinguish a first start from a network partition. A seed list may also name hosts that no longer exist, so the gate
 * opens after a timeout of running time, but not while {@code start-hold} holds the member.
 */
final class UnreachableGroupBootstrapGuard {
    private final RaftMemberEnvironment environment;
    private final long timeoutMillis;
    private final RunningClock clock;
    private boolean hasWarned;

    UnreachableGroupBootstrapGuard(RaftMemberEnvironment environment, long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        this.environment = environment;
        // A tick counts for the interval that it begins, so the gate is open when the timeout ends.
        this.clock =
                new RunningClock(RaftMemberSettings.TICK_MILLIS, monotonicMillis() - RaftMemberSettings.TICK_MILLIS);
    }

    void tick() {
        clock.tick(monotonicMillis());
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(environment.nanoTime());
    }

    /** {@return why this member must neither propose nor accept a bootstrap now, or null if it may} */
    @Nullable
    String obstacle() {
        return clock.millis() < timeoutMillis || environment.isStartHeld() ? environment.bootstrapObstacle() : null;
    }

    /** Logs, once, if this member takes part in a bootstrap only because the timeout has passed. */
    void warnIfOverridden() {
        String ignored = environment.bootstrapObstacle();
        if (ignored != null && !hasWarned) {
            hasWarned = true;
            environment.warn("Bootstrapping the Raft group with a majority of expectedMembers after waiting "
                    + clock.millis() / 1_000 + " s, although " + ignored
                    + ". If a group is running behind a network partition, there will be two, and locks are not exclusive."
                    + " Repair the network, and if 'gossip group status' then reports two groups, run"
                    + " 'gossip group restart --node ID' at a voter of the one whose data you want to keep, with"
                    + " that voter's node id."
                    + " Remove seed nodes that no longer exist to avoid this wait");
        }
    }
}
