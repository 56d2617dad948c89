/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.internal.logging.Loggers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tells the log when operations cannot succeed, and when they can again. Confined. */
final class TroubleLog {
    private static final Logger LOG = Loggers.of(ConsistentData.class);

    /** A bootstrap or an election ends sooner, and is not worth a warning. */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(5);

    private long wellNanos;
    private @Nullable String told;
    private @Nullable String group;

    TroubleLog(long nowNanos) {
        wellNanos = nowNanos;
    }

    void look(GroupStatus status, long nowNanos) {
        if (!Objects.equals(group, status.group())) {
            group = status.group();
            wellNanos = nowNanos; // a new group needs a moment for its first election
        }
        String trouble = status.trouble();
        if (trouble == null) {
            if (told != null) {
                LOG.log(Level.INFO, "consistent data works, in group " + status.group());
            }
            wellNanos = nowNanos;
            told = null;
        } else if (!trouble.equals(told) && (status.isSplit() || nowNanos - wellNanos > LASTING_NANOS)) {
            told = trouble;
            LOG.log(
                    status.isSplit() ? Level.ERROR : Level.WARNING,
                    "locks, counters and consistent maps fail: " + trouble);
        }
    }
}
