/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.group.RaftMemberSettings;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a member out of the bootstrap while there are signs of a group that it cannot reach. Not thread-safe.
 *
 * <p>A majority of {@code expectedMembers} proves nothing once members have been replaced, because new members cannot
 * distinguish a first start from a network partition. A seed list may also name hosts that no longer exist, so the gate
 * opens after a timeout. The timeout is counted in ticks, because a paused process receives nothing.
 */
final class UnreachableGroupBootstrapGuard {
    private final RaftMemberEnvironment environment;
    private final long timeoutMillis;
    private long waitedMillis;
    private boolean hasWarned;

    UnreachableGroupBootstrapGuard(RaftMemberEnvironment environment, long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        this.environment = environment;
    }

    void tick() {
        waitedMillis += RaftMemberSettings.TICK_MILLIS;
    }

    /** {@return why this member must neither propose nor accept a bootstrap now, or null if it may} */
    @Nullable
    String obstacle() {
        return waitedMillis < timeoutMillis ? environment.bootstrapObstacle() : null;
    }

    /** Logs, once, if this member takes part in a bootstrap only because the timeout has passed. */
    void warnIfOverridden() {
        String ignored = environment.bootstrapObstacle();
        if (ignored != null && !hasWarned) {
            hasWarned = true;
            environment.warn("Bootstrapping the Raft group with a majority of expectedMembers after waiting "
                    + timeoutMillis / 1_000 + " s, although " + ignored
                    + ". If a group is running behind a network partition, there will be two, and locks are not exclusive."
                    + " Repair the network, and if 'gossip group status' then reports two groups, run"
                    + " 'gossip group restart --node ID' at a voter of the one whose data you want to keep, with"
                    + " that voter's node id."
                    + " Remove seed nodes that no longer exist to avoid this wait");
        }
    }
}
