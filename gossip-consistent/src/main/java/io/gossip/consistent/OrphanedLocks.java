/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.common.internal.lifecycle.RunningClock;
import io.gossip.common.internal.status.Explanation;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.vertx.WorkProbe;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Releases the locks that stopped singletons have left behind. Confined to the node's context, except for {@link #problem}.
 *
 * <p>The work under such a lock may go on, and {@code withLock} does not watch {@code lost()}. So a lock is kept until its instance
 * has been idle for a lease, which is the time that requests under way also get after a crash. That is running time, so that
 * a pause does not use it up.
 */
final class OrphanedLocks {
    private static final long TICK_MILLIS = 250;
    private static final int MAX_NAMES = 10;
    private static final int MAX_NAME_CHARACTERS = 200;

    private final RaftMemberEnvironment environment;
    private final long leaseMillis;
    private final List<Instance> instances = new CopyOnWriteArrayList<>();

    OrphanedLocks(RaftMemberEnvironment environment, long leaseMillis) {
        this.environment = environment;
        this.leaseMillis = leaseMillis;
    }

    /** Takes over the locks of a stopped instance whose verticles ran on {@code contexts}. */
    void add(String singleton, Collection<RaftLockHandle> locks, Set<Context> contexts) {
        Instance instance = new Instance(singleton, locks, contexts);
        instances.add(instance);
        environment.setTimer(TICK_MILLIS, instance::tick);
    }

    /** {@return the current problem} Thread-safe, and never blocks. */
    Optional<Problem> problem() {
        List<Explanation> troubles = instances.stream()
                .map(instance -> instance.trouble)
                .filter(Objects::nonNull)
                .limit(MAX_NAMES)
                .toList();
        return troubles.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        Kind.ORPHANED_LOCKS, Explanation.join(troubles).message()));
    }

    private final class Instance {
        private final String singleton;
        private final List<RaftLockHandle> locks;
        private final Set<Context> contexts;
        private final RunningClock age =
                new RunningClock(TICK_MILLIS, TimeUnit.NANOSECONDS.toMillis(environment.nanoTime()));
        private WorkProbe probe;

        /** The age from which an idle instance loses its locks. */
        private long dueMillis = Long.MAX_VALUE;

        private volatile @Nullable Explanation trouble;

        Instance(String singleton, Collection<RaftLockHandle> locks, Set<Context> contexts) {
            this.singleton = singleton;
            this.locks = new ArrayList<>(locks);
            this.contexts = contexts;
            this.probe = new WorkProbe(contexts);
        }

        void tick() {
            long ageMillis = age.tick(TimeUnit.NANOSECONDS.toMillis(environment.nanoTime()));
            locks.removeIf(lock -> !lock.isHeld());
            WorkProbe.Result result = probe.result();
            if (locks.isEmpty() || (result == WorkProbe.Result.IDLE && ageMillis >= dueMillis)) {
                release();
                return;
            }
            dueMillis = switch (result) {
                case IDLE -> Math.min(dueMillis, ageMillis + leaseMillis);
                case PENDING -> dueMillis; // the tasks of other verticles must not keep restarting the wait
                case BLOCKED, BUSY, UNKNOWN -> Long.MAX_VALUE;
            };
            if (probe.isComplete()) {
                probe = new WorkProbe(contexts);
            }
            if (trouble != null || (ageMillis > leaseMillis && result != WorkProbe.Result.IDLE)) {
                report(obstacle(result));
            }
            environment.setTimer(TICK_MILLIS, this::tick);
        }

        private void release() {
            instances.remove(this);
            if (!locks.isEmpty()) {
                environment.warn("Releasing " + describe(locks) + " of the stopped singleton '" + singleton
                        + "'. To avoid this delay, make its stop() wait until its locks are released."
                        + " If other verticles may still use them, call ClusterSingleton.setKeepLocks(true)");
                locks.forEach(RaftLockHandle::release);
            }
        }

        private void report(Explanation obstacle) {
            Explanation found = new Explanation(
                    "The stopped singleton " + quote(singleton) + " still holds " + describe(locks) + ", because "
                            + obstacle.observation(),
                    obstacle.advice());
            if (trouble == null) {
                environment.warn(found.message());
            }
            trouble = found;
        }
    }

    private static Explanation obstacle(WorkProbe.Result result) {
        return switch (result) {
            case IDLE -> new Explanation("its work ended less than a lease ago", "No action is needed");
            case BLOCKED, PENDING ->
                new Explanation(
                        "its event loop or worker pool does not respond", "Take a thread dump to find what blocks it");
            case BUSY -> new Explanation("one of its blocking tasks has not ended", "Take a thread dump to find it");
            case UNKNOWN ->
                new Explanation(
                        "it is unknown whether its blocking tasks have ended",
                        "Restart this member, and make"
                                + " stop() wait until the locks are released. Virtual threads cannot be inspected, and the module path"
                                + " needs --add-opens io.vertx.core/io.vertx.core.impl=io.gossip.consistent");
        };
    }

    /** {@return a phrase of bounded length that names locks in one line} */
    static String describe(Collection<RaftLockHandle> locks) {
        return (locks.size() == 1 ? "the lock " : "the locks ")
                + locks.stream()
                        .limit(MAX_NAMES)
                        .map(lock -> quote(lock.name()))
                        .collect(Collectors.joining(", "))
                + (locks.size() > MAX_NAMES ? " and " + (locks.size() - MAX_NAMES) + " more" : "");
    }

    private static String quote(String name) {
        String shown = name.length() > MAX_NAME_CHARACTERS ? name.substring(0, MAX_NAME_CHARACTERS) + "..." : name;
        return "'" + Explanation.name(shown.replaceAll("\\p{C}", "?")) + "'";
    }
}
