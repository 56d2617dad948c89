/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.health;

import io.gossip.cluster.internal.logging.ClusterManagerLoggerHolder;
import io.gossip.common.internal.status.ClusterManagerStatusSupplier;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.internal.logging.RateLimitedLog;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Records the status of the cluster manager, including every degraded state. It counts timeouts and rejections, logs when a problem
 * begins and ends, and keeps the snapshot that the health check and the meters read.
 *
 * <p><b>Threads:</b> confined to the context of the node, except for {@link #status}.
 */
public final class ClusterManagerStatusRecorder implements ClusterManagerStatusSupplier {
    private static final Logger LOG = ClusterManagerLoggerHolder.LOG;
    private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The time for which a rejected write keeps the maps marked as full, unless it would fit by now. */
    private static final long REJECTION_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final ClusterManagerStatus JOINING = new ClusterManagerStatus(
            List.of(new Problem(
                    Kind.MISSING_DATA,
                    "This member is still joining the cluster."
                            + " Wait until buildClustered() completes; if it fails, it names the cause")),
            List.of(),
            0,
            0,
            List.of(),
            List.of(),
            0,
            Map.of());

    private final LongSupplier nanoClock;
    private final Runnable onRefresh;
    private final RateLimitedLog log;
    private final Map<Operation, Long> timeouts = new EnumMap<>(Operation.class);
    private Supplier<ClusterManagerStatus> source = () -> JOINING;
    private Set<Kind> loggedKinds = EnumSet.noneOf(Kind.class);
    private long rejectedWrites;
    private long rejectedGrowth;
    private long rejectedAtNanos;
    private volatile ClusterManagerStatus status = JOINING;

    public ClusterManagerStatusRecorder(LongSupplier nanoClock, Runnable onRefresh) {
        this.onRefresh = onRefresh;
        this.nanoClock = nanoClock;
        this.log = new RateLimitedLog(LOG, nanoClock, LOG_PERIOD_NANOS);
    }

    @Override
    public ClusterManagerStatus status() {
        return status;
    }

    /** Ends the status "joining". From now on, {@link #refresh} reads the status from the given source. */
    public void useSource(Supplier<ClusterManagerStatus> statusSource) {
        source = () -> logged(statusSource.get());
        refresh();
    }

    public void refresh() {
        status = source.get();
        onRefresh.run();
    }

    private ClusterManagerStatus logged(ClusterManagerStatus current) {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        for (Problem problem : current.problems()) {
            // The Raft group logs its own state.
            if (problem.kind() != Kind.GROUP_UNAVAILABLE
                    && kinds.add(problem.kind())
                    && !loggedKinds.contains(problem.kind())) {
                log.log(Level.WARNING, problem.kind(), () -> problem.kind() + ": " + problem.message());
            }
        }
        loggedKinds.removeAll(kinds);
        loggedKinds.forEach(kind -> log.log(Level.INFO, kind.name(), () -> kind + " is resolved"));
        loggedKinds = kinds;
        return current;
    }

    /** Records that an operation stopped waiting for other members. The snapshot shows it before this returns. */
    public void timedOut(Operation operation, Supplier<String> message) {
        log.log(Level.WARNING, operation, message);
        countTimeout(operation);
    }

    /** Like {@link #timedOut}, for a timeout that is logged elsewhere. */
    public void countTimeout(Operation operation) {
        timeouts.merge(operation, 1L, Long::sum);
        refresh();
    }

    /** Records a write that failed at a limit; {@code growth} is the capacity of the maps that it lacked, or 0. */
    public void rejectedWrite(long growth) {
        rejectedWrites++;
        if (growth > 0) {
            rejectedGrowth = growth;
            rejectedAtNanos = nanoClock.getAsLong();
        }
    }

    public long rejectedWrites() {
        return rejectedWrites;
    }

    /** {@return the capacity that a recently rejected write needed; 0 if there was none} */
    public long rejectedGrowth() {
        return nanoClock.getAsLong() - rejectedAtNanos < REJECTION_NANOS ? rejectedGrowth : 0;
    }

    public Map<Operation, Long> timeouts() {
        return timeouts;
    }

    public RateLimitedLog log() {
        return log;
    }
}
