/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.common.internal.status.Durability;
import io.gossip.common.internal.status.StorageProblems;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.internal.logging.RateLimitedLog;
import java.lang.System.Logger.Level;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Offers the latest facts to other threads, and logs the problems that no event announces. Updated on the node's context. */
public final class DurabilityMonitor {
    private static final List<Kind> LOGGED = List.of(Kind.DISK_SLOW, Kind.NOT_DURABLE);

    private final RateLimitedLog log;
    private List<Kind> known = List.of();
    private volatile Durability latest = new Durability(null, null, false, List.of(), List.of(), null, null, 0);

    DurabilityMonitor(RateLimitedLog log) {
        this.log = log;
    }

    static String describeStart(@Nullable String directory) {
        return directory == null
                ? "Locks, counters and all maps are kept in memory, and are lost when all members stop."
                        + " consistent-data-dir makes locks, counters and consistent maps durable"
                : "Locks, counters and consistent maps are stored in " + directory
                        + ", and are durable if all voters have a"
                        + " consistent-data-dir. Eventually consistent maps, such as web sessions by default, stay in memory";
    }

    public Durability latest() {
        return latest;
    }

    void update(Durability facts) {
        latest = facts;
        List<Problem> problems = StorageProblems.of(facts);
        for (Problem problem : problems) {
            if (LOGGED.contains(problem.kind()) && !known.contains(problem.kind())) {
                log.log(Level.WARNING, problem.kind().label(), problem::message);
            }
        }
        known = problems.stream().map(Problem::kind).toList();
    }
}
