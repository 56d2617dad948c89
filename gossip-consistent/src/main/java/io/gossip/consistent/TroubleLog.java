/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.internal.logging.Loggers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Logs when consistent data becomes unavailable, and when it is available again. Not thread-safe. */
final class TroubleLog {
    private static final Logger LOG = Loggers.of(ConsistentData.class);

    /** A bootstrap or an election ends sooner, and is not worth a warning. */
    private static final long MIN_OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private long availableNanos;
    private @Nullable String loggedReason;
    private @Nullable String group;

    TroubleLog(long nowNanos) {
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
                LOG.log(Level.INFO, "consistent data works, in group " + status.group());
            }
            availableNanos = nowNanos;
            loggedReason = null;
        } else if (!reason.equals(loggedReason) && (status.isSplit() || nowNanos - availableNanos > MIN_OUTAGE_NANOS)) {
            loggedReason = reason;
            LOG.log(
                    status.isSplit() ? Level.ERROR : Level.WARNING,
                    "locks, counters and consistent maps fail: " + reason);
        }
    }
}
