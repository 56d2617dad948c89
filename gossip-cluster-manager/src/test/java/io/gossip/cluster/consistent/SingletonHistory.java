/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The instances of one singleton at all members, and the checks of its guarantees. It is thread-safe. */
final class SingletonHistory {
    private static final long LEASE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long MARGIN_NANOS = Duration.ofMillis(1_500).toNanos();

    /** Covers the leader's tick, the grant and the deployment, and the gap of a graceful move. */
    private static final long SLACK_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long FIRST_RETRANSMISSION_NANOS =
            Duration.ofMillis(200).toNanos();

    /** One instance. The times of {@code stop()} are null until they are reported. */
    record Run(
            MemberHandle member,
            long token,
            long startNanos,
            @Nullable Long stoppingNanos,
            @Nullable Long stoppedNanos) {
        long endNanos() {
            if (stoppedNanos != null) {
                return stoppedNanos;
            }
            return member.hasEnded() ? member.awaitEndNanos() : System.nanoTime();
        }
    }

    private final ProcessCluster cluster;
    private final String name;
    private final ConcurrentNavigableMap<Long, Run> runsByToken = new ConcurrentSkipListMap<>();
    private final List<Long> reusedTokens = new CopyOnWriteArrayList<>();
    private final List<Long> disturbances = new CopyOnWriteArrayList<>();

    /** The periods in which a late request can restart a lease. Like a stall, each postpones the deadline. */
    private final List<Pause> retransmissions = new CopyOnWriteArrayList<>();

    SingletonHistory(ProcessCluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
    }

    void deploy(MemberHandle member) {
        member.deploySingleton(name, event -> add(member, event));
    }

    private void add(MemberHandle member, JsonObject event) {
        long token = event.getLong("token");
        long nanos = event.getLong("nanos");
        String kind = event.getString("event");
        if (!kind.equals("started")) {
            runsByToken.computeIfPresent(
                    token,
                    (same, run) -> kind.equals("stopping")
                            ? new Run(member, token, run.startNanos(), nanos, null)
                            : new Run(member, token, run.startNanos(), run.stoppingNanos(), nanos));
        } else if (runsByToken.putIfAbsent(token, new Run(member, token, nanos, null, null)) != null) {
            reusedTokens.add(token);
        }
    }

    /** Records that a fault may begin or end now. */
    void noteDisturbance() {
        disturbances.add(System.nanoTime());
    }

    /**
     * Records that a partition has healed. The kernel still retransmits the requests of a member that ended or froze in it, with
     * an interval that has doubled since the partition began, and that member cannot withdraw them.
     */
    void noteHealing(long beginNanos) {
        long nowNanos = System.nanoTime();
        long endNanos = nowNanos + (nowNanos - beginNanos) + FIRST_RETRANSMISSION_NANOS;
        cluster.all().stream()
                .filter(member -> member.hasEnded()
                        ? member.awaitEndNanos() > beginNanos
                        : member.isStopped() || member.isFrozen())
                .forEach(member -> retransmissions.add(new Pause("kernel of " + member, nowNanos, endNanos, false)));
    }

    Optional<Run> latest() {
        return Optional.ofNullable(runsByToken.lastEntry()).map(entry -> entry.getValue());
    }

    Run run(long token) {
        return Objects.requireNonNull(runsByToken.get(token));
    }

    /** Waits for the first instance with a greater token. */
    Run awaitRunAfter(long token) {
        Await.until(() -> assertThat(runsByToken.higherKey(token))
                .as("an instance of %s after token %d", name, token)
                .isNotNull());
        return runsByToken.higherEntry(token).getValue();
    }

    /**
     * Checks that instances never overlapped, and that one ran whenever the group had been stable for a lease. Waits until
     * there is such a time, so the group must be working and the workload running.
     */
    void check(Supplier<List<Operation>> operations) {
        Await.until(() -> assertThat(deadlines(changes(), operations.get(), delays()))
                .as("the times at which the group had been stable for a lease")
                .isNotEmpty());
        List<Long> changes = changes();
        checkExclusion();
        List<Long> deadlines = deadlines(changes, operations.get(), delays());
        cluster.report(deadlines.size() + " periods with a stable quorum and leader checked");
        checkDeadlines(deadlines, holds(), pauses());
    }

    static void checkDeadlines(List<Long> deadlines, List<LockHold> holds, List<Pause> pauses) {
        assertThat(deadlines)
                .as("the times at which the group had been stable for a lease")
                .isNotEmpty()
                .allMatch(nanos -> runsAt(nanos, holds, pauses), "an instance runs");
    }

    /** Waits until an instance runs, and checks that instances never overlapped. */
    void checkExclusion() {
        Await.until(() -> assertThat(latest())
                .as("the running instance of %s", name)
                .hasValueSatisfying(run -> assertThat(
                                run.stoppingNanos() == null && !run.member().isStopped())
                        .isTrue()));
        List<LockHold> holds = holds();
        ExclusionChecker.Verdict verdict = new ExclusionChecker(holds, pauses()).check();
        cluster.report(holds.size() + " instances of the singleton; overlaps waived: " + verdict.frozen()
                + " of frozen instances, " + verdict.stalled() + " of stalled or slow ones");
        assertThat(reusedTokens).as("tokens of two instances").isEmpty();
        assertThat(verdict.violations()).as("overlaps of running instances").isEmpty();
    }

    /** Returns the times that end a stable period: the faults and repairs, each election, and now. */
    private List<Long> changes() {
        List<Long> changes = new ArrayList<>(disturbances);
        cluster.all().forEach(member -> changes.addAll(member.elections()));
        changes.add(System.nanoTime());
        changes.sort(null);
        return changes;
    }

    private List<Pause> delays() {
        List<Pause> delays = pauses();
        delays.addAll(retransmissions);
        return delays;
    }

    private List<Pause> pauses() {
        List<Pause> pauses = new ArrayList<>();
        cluster.all().forEach(member -> pauses.addAll(member.pauses()));
        for (Run run : runsByToken.values()) {
            if (run.stoppingNanos() != null && run.endNanos() - run.stoppingNanos() > MARGIN_NANOS) {
                pauses.add(new Pause(run.member().name(), run.stoppingNanos(), run.endNanos(), false));
            }
        }
        return pauses;
    }

    private List<LockHold> holds() {
        return runsByToken.values().stream()
                .map(run -> new LockHold(
                        name, run.member().name(), run.token(), run.startNanos(), run.startNanos(), run.endNanos()))
                .toList();
    }

    /**
     * Returns the times at which a quorum and its leader had been stable for a lease. That counts from the first acknowledged write after a
     * disturbance, and ends with the next disturbance. After a member has stalled, it counts from a later write.
     */
    static List<Long> deadlines(List<Long> disturbances, List<Operation> operations, List<Pause> pauses) {
        List<Long> deadlines = new ArrayList<>();
        for (int i = 0; i + 1 < disturbances.size(); i++) {
            long beginNanos = disturbances.get(i);
            long endNanos = disturbances.get(i + 1);
            operations.stream()
                    .filter(operation -> operation.kind() == Operation.Kind.ADD && !operation.indeterminate())
                    .filter(operation -> operation.callNanos() > beginNanos)
                    .map(operation -> operation.returnNanos() + LEASE_NANOS)
                    .filter(nanos -> nanos + SLACK_NANOS < endNanos)
                    .sorted()
                    .filter(nanos -> pauses.stream().noneMatch(pause -> isStall(pause, pauses, nanos)))
                    .findFirst()
                    .ifPresent(deadlines::add);
        }
        return deadlines;
    }

    /** A member also reports the pause that the test caused by freezing it, which is no stall. */
    private static boolean isStall(Pause pause, List<Pause> pauses, long deadlineNanos) {
        return overlaps(pause, deadlineNanos - LEASE_NANOS, deadlineNanos + SLACK_NANOS)
                && pauses.stream()
                        .noneMatch(freeze -> freeze.frozen()
                                && freeze.member().equals(pause.member())
                                && overlaps(freeze, pause.beginNanos(), pause.endNanos()));
    }

    /** Returns whether an instance that is not frozen runs at some moment within the slack after a time. */
    static boolean runsAt(long nanos, List<LockHold> holds, List<Pause> pauses) {
        return holds.stream()
                .filter(hold -> hold.grantNanos() <= nanos + SLACK_NANOS && hold.endNanos() >= nanos)
                .anyMatch(hold -> pauses.stream()
                        .noneMatch(pause -> pause.member().equals(hold.member()) && overlaps(pause, nanos, nanos)));
    }

    private static boolean overlaps(Pause pause, long beginNanos, long endNanos) {
        return pause.beginNanos() <= endNanos && pause.endNanos() >= beginNanos;
    }
}
