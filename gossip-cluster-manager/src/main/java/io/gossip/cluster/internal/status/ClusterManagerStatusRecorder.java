/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.status;

import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.MapUsage;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the status of the cluster manager, including every degraded state. It counts timeouts and rejections, logs when a problem
 * begins and ends, and keeps the snapshot that the health check and the meters read. The size of each map is not in
 * that snapshot, because there may be many. The thread that asks for them lists them, at most once for each snapshot.
 *
 * <p><b>Threads:</b> confined to the context of the node, except for {@link #status} and {@link #summary}.
 */
public final class ClusterManagerStatusRecorder {
    /** The logger that the parts of the cluster manager share. It has the name of the public class, which users configure. */
    public static final Logger LOG = VertxAwareLoggerFactory.named("io.gossip.cluster.GossipClusterManager");

    private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A held member may have no admin server, and its application has not started, so the log repeats the reason. */
    private static final long HOLD_LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A member without map entries logs missing data only when that has outlasted the stalls of a busy machine. */
    private static final long EMPTY_NOTICE_NANOS = TimeUnit.SECONDS.toNanos(10);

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
            0,
            Map.of());

    /** The status of a member that has joined. */
    public interface Source {
        /** {@return the status, without the size of each map} */
        ClusterManagerStatus summary();

        /** {@return whether there is a problem that no event of the maps or the members announces} */
        boolean hasUnannouncedProblem();

        /** {@return the sentences of the problem {@code missing_data} that name a blocked peer port} */
        List<String> blockedPorts();

        /** {@return a number that grows whenever {@link #usage} changes} */
        long mapsVersion();

        /** {@return the size of each map} May be called from any thread. */
        List<MapUsage> usage();
    }

    private record Snapshot(ClusterManagerStatus summary, long mapsVersion) {}

    private record Listing(List<MapUsage> maps, long bytes, long mapsVersion) {}

    private final LongSupplier nanoClock;
    private final Runnable onTick;
    private final RateLimitedLog log;
    private final Map<Operation, Long> timeouts = new EnumMap<>(Operation.class);
    private final Set<String> loggedPorts = new HashSet<>();
    private volatile @Nullable Source source;
    private Set<Kind> loggedKinds = EnumSet.noneOf(Kind.class);
    private long holdLoggedAtNanos;
    private @Nullable Long missingSinceNanos;
    private long rejectedWrites;
    private long rejectedGrowth;
    private long rejectedAtNanos;
    private volatile Snapshot snapshot = new Snapshot(JOINING, 0);
    private volatile Listing listing = new Listing(List.of(), 0, 0);

    public ClusterManagerStatusRecorder(LongSupplier nanoClock, Runnable onTick) {
        this.onTick = onTick;
        this.nanoClock = nanoClock;
        this.log = new RateLimitedLog(LOG, nanoClock, LOG_PERIOD_NANOS);
    }

    public ClusterManagerStatus status() {
        Snapshot current = snapshot;
        Listing listed = listing;
        Source joined = source;
        if (joined != null && listed.mapsVersion() < current.mapsVersion()) {
            List<MapUsage> maps = List.copyOf(joined.usage());
            listed = new Listing(maps, maps.stream().mapToLong(MapUsage::bytes).sum(), current.mapsVersion());
            listing = listed;
        }
        ClusterManagerStatus summary = current.summary();
        return new ClusterManagerStatus(
                summary.problems(),
                listed.maps(),
                listed.bytes(),
                summary.limitBytes(),
                summary.laggingMembers(),
                summary.rejectedWrites(),
                summary.timeouts());
    }

    public ClusterManagerStatus summary() {
        return snapshot.summary();
    }

    /** Ends the status "joining". From now on, the status comes from the given source. */
    public void useSource(Source statusSource) {
        source = statusSource;
        refresh();
    }

    /** Renews the snapshot, unless it cannot have changed. A problem can end by time alone. */
    public void tick(boolean hadEvent) {
        Source joined = source;
        if (hadEvent
                || joined == null
                || !snapshot.summary().problems().isEmpty()
                || joined.mapsVersion() != snapshot.mapsVersion()
                || joined.hasUnannouncedProblem()) {
            refresh();
        }
        onTick.run();
    }

    private void refresh() {
        Source joined = source;
        if (joined != null) {
            snapshot = new Snapshot(logged(joined.summary(), joined.blockedPorts()), joined.mapsVersion());
        }
    }

    private ClusterManagerStatus logged(ClusterManagerStatus current, List<String> blockedPorts) {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        boolean defersMissingData = defersMissingData(current) && blockedPorts.isEmpty();
        for (Problem problem : current.problems()) {
            // The Raft group logs its own state.
            if (problem.kind() == Kind.GROUP_UNAVAILABLE
                    || (problem.kind() == Kind.MISSING_DATA && defersMissingData)
                    || !kinds.add(problem.kind())) {
                continue;
            }
            if (problem.kind() == Kind.MISSING_DATA && !loggedPorts.containsAll(blockedPorts)) {
                logBlockedPorts(problem, blockedPorts);
            } else if (isDue(problem.kind())) {
                log.log(Level.WARNING, problem.kind(), () -> problem.kind() + ": " + problem.message());
            }
        }
        if (!kinds.contains(Kind.MISSING_DATA)) {
            loggedPorts.clear();
        }
        loggedKinds.removeAll(kinds);
        loggedKinds.forEach(kind -> log.log(Level.INFO, kind.name(), () -> kind + " is resolved"));
        loggedKinds = kinds;
        return current;
    }

    private boolean defersMissingData(ClusterManagerStatus current) {
        if (current.problems().stream().noneMatch(problem -> problem.kind() == Kind.MISSING_DATA)) {
            missingSinceNanos = null;
            return false;
        }
        long nowNanos = nanoClock.getAsLong();
        long sinceNanos = missingSinceNanos == null ? nowNanos : missingSinceNanos;
        missingSinceNanos = sinceNanos;
        return current.bytes() == 0
                && !loggedKinds.contains(Kind.MISSING_DATA)
                && nowNanos - sinceNanos < EMPTY_NOTICE_NANOS;
    }

    /** A port is known to be blocked only after some seconds, so the problem has usually been logged without it. */
    private void logBlockedPorts(Problem problem, List<String> blockedPorts) {
        List<String> added = blockedPorts.stream()
                .filter(port -> !loggedPorts.contains(port))
                .toList();
        loggedPorts.addAll(added);
        String text = loggedKinds.contains(problem.kind()) ? String.join(". ", added) : problem.message();
        LOG.log(Level.WARNING, problem.kind() + ": " + text);
    }

    private boolean isDue(Kind kind) {
        boolean isNew = !loggedKinds.contains(kind);
        if (kind == Kind.START_HELD && (isNew || nanoClock.getAsLong() - holdLoggedAtNanos >= HOLD_LOG_PERIOD_NANOS)) {
            holdLoggedAtNanos = nanoClock.getAsLong();
            return true;
        }
        return isNew;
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
