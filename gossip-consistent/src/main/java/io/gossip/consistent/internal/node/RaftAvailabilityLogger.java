/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.transport.group.GroupStatus;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Logs when consistent data becomes unavailable, and when it is available again. Not thread-safe. */
final class RaftAvailabilityLogger {

    /** A bootstrap or an election ends sooner, and is not worth a warning. */
    private static final long MIN_OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Logger log;
    private long availableNanos;
    private @Nullable String loggedReason;
    private @Nullable String group;

    RaftAvailabilityLogger(Logger log, long nowNanos) {
        this.log = log;
        availableNanos = nowNanos;
    }

    /** Notes that the group was available until now, although there was no update. */
    void wasAvailable(long nowNanos) {
        availableNanos = nowNanos;
    }

    void update(GroupStatus status, long nowNanos) {
        if (!Objects.equals(group, status.group())) {
            group = status.group();
            availableNanos = nowNanos; // a new group needs a moment for its first election
        }
        String reason = status.trouble();
        if (reason == null) {
            if (loggedReason != null) {
                log.log(Level.INFO, "Consistent data is available, in the Raft group " + status.group());
            }
            availableNanos = nowNanos;
            loggedReason = null;
        } else if (reason.equals(RaftFailureMessages.BOOTSTRAP_SETTLING)) {
            availableNanos = nowNanos; // every first start has this wait
        } else if (!reason.equals(loggedReason) && (status.isSplit() || nowNanos - availableNanos > MIN_OUTAGE_NANOS)) {
            loggedReason = reason;
            log.log(
                    status.isSplit() ? Level.ERROR : Level.WARNING,
                    "Locks, counters and consistent maps are unavailable: " + RaftFailureMessages.forLog(reason));
        }
    }
}
