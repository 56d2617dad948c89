/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a member that is cut off from deleting the data of the healthy ones.
 *
 * <p>Such a member calls {@code nodeLeft} for all the others, and applications then remove what those owned. If that clean-up waited
 * even for a few seconds, an outage could end meanwhile, and it would succeed. It cannot be told from other work, so all new operations
 * are refused until the outage ends. That includes reads, because a removal may follow them.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
final class CleanUpGuard {
    /** Longer than a hiccup and the recovery from it, and shorter than the recommended {@code node-left-delay}. */
    private static final long MIN_OUTAGE_MILLIS = TimeUnit.SECONDS.toMillis(45);

    private long outageMillis;
    private boolean mayCleanUp;
    private @Nullable String group;

    /** Notes that {@code nodeLeft} is called for a member that may still be running. */
    void silentMemberLeft() {
        mayCleanUp = true;
    }

    /** Notes that the group has answered a call, which can happen before this member knows the leader. */
    void quorumSeen() {
        outageMillis = 0;
        mayCleanUp = false;
    }

    /**
     * Must be called at each tick, with the running time since the last one. A live voter of a new group ends the outage
     * too: that group begins with a quorum, although it answers no call while it waits for a second voter.
     */
    void tick(LocalRaftGroupView view, long elapsedMillis) {
        boolean isNewGroup = !view.voters().isEmpty() && !Objects.equals(view.group(), group);
        if (isNewGroup) {
            group = view.group();
        }
        if (isNewGroup || view.trouble() == null) {
            quorumSeen();
        } else {
            outageMillis += elapsedMillis;
        }
    }

    boolean refusesOperations() {
        return mayCleanUp && outageMillis > MIN_OUTAGE_MILLIS;
    }
}
