/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A light load on map entries, counters and two locks at every member, with a recorded history.
 *
 * <p>One lock changes hands quickly. The other is held for longer than a lease, so that faults hit its holder.
 */
final class Workload {
    private static final List<Operation.Kind> MAP_OPERATIONS = List.of(
            Operation.Kind.GET,
            Operation.Kind.GET,
            Operation.Kind.PUT,
            Operation.Kind.PUT_IF_ABSENT,
            Operation.Kind.REPLACE_IF_PRESENT,
            Operation.Kind.REPLACE_IF_PRESENT,
            Operation.Kind.REMOVE);
    private static final String SHORT_LOCK = "short-lock";
    private static final String LONG_LOCK = "long-lock";
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(8);
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(1);

    private final ProcessCluster cluster;
    private final Random random;
    private final IntPredicate takesLocks;
    private final ClientThreads clients = new ClientThreads();
    private final KeySequence entries = new KeySequence("entry-");
    private final KeySequence counters = new KeySequence("counter-");
    private final Queue<Operation> history = new ConcurrentLinkedQueue<>();
    private final Queue<LockHold> holds = new ConcurrentLinkedQueue<>();
    private final Map<String, MemberHandle> lastHolders = new ConcurrentHashMap<>();
    private final AtomicLong lastValue = new AtomicLong();
    private final AtomicInteger lostLocks = new AtomicInteger();
    private volatile long lastSeenValue = 1;

    /** Starts clients at all running members. */
    Workload(ProcessCluster cluster, long randomSeed) {
        this(cluster, randomSeed, host -> true);
    }

    /** Does the same, but takes locks only at some hosts. */
    Workload(ProcessCluster cluster, long randomSeed, IntPredicate takesLocks) {
        this.takesLocks = takesLocks;
        this.cluster = cluster;
        this.random = new Random(randomSeed);
        cluster.running().forEach(this::add);
    }

    void add(MemberHandle member) {
        startClient(member, () -> useMap(member));
        startClient(
                member,
                () -> perform(
                        member, random.nextBoolean() ? Operation.Kind.ADD : Operation.Kind.COUNT, counters.next(), 1));
        if (takesLocks.test(member.host())) {
            startClient(member, () -> hold(member, SHORT_LOCK, random.nextInt(1, 100)));
            startClient(member, () -> hold(member, LONG_LOCK, random.nextInt(6_000, 24_000)));
        }
    }

    List<Operation> history() {
        return List.copyOf(history);
    }

    Optional<MemberHandle> longLockHolder() {
        return Optional.ofNullable(lastHolders.get(LONG_LOCK));
    }

    /** Stops the load, reads every key once more, and checks the history. The group must be working. */
    void stopAndCheck() {
        clients.stop();
        MemberHandle reader = cluster.running().get(0);
        entries.used()
                .forEach(key -> Await.until(() ->
                        assertThat(perform(reader, Operation.Kind.GET, key, 0)).isNull()));
        counters.used()
                .forEach(key -> Await.until(() -> assertThat(perform(reader, Operation.Kind.COUNT, key, 0))
                        .isNull()));
        for (String lock : List.of(SHORT_LOCK, LONG_LOCK)) {
            Await.until(() -> assertThat(hold(reader, lock, 0))
                    .as("%s is granted at the end", lock)
                    .isTrue());
        }

        ExclusionChecker exclusion = new ExclusionChecker(
                holds,
                cluster.all().stream()
                        .flatMap(member -> member.pauses().stream())
                        .toList());
        ExclusionChecker.Verdict verdict = exclusion.check();
        cluster.report(history.size() + " map and counter operations, "
                + history.stream().filter(Operation::indeterminate).count()
                + " of them indeterminate; " + holds.size() + " lock grants, " + lostLocks
                + " ended by lost(); overlaps waived: "
                + verdict.frozen() + " of frozen holders, " + verdict.stalled() + " of stalled holders");
        verdict.violations().forEach(cluster::report);
        history.addAll(exclusion.operations());
        LinearizabilityChecker.check(history, cluster.directory().resolve("history.jsonl"), CHECK_TIMEOUT);
        assertThat(verdict.violations()).as("overlaps of running lock holders").isEmpty();
        assertThat(history)
                .as("acknowledged writes")
                .anyMatch(operation -> operation.kind() == Operation.Kind.ADD && !operation.indeterminate());
    }

    private void startClient(MemberHandle member, Runnable request) {
        clients.start(member, () -> {
            request.run();
            Timing.pass(Duration.ofMillis(random.nextInt(400)));
        });
    }

    private void useMap(MemberHandle member) {
        perform(
                member,
                MAP_OPERATIONS.get(random.nextInt(MAP_OPERATIONS.size())),
                entries.next(),
                lastValue.incrementAndGet());
    }

    /** Performs and records an operation, and returns its failure. Failed reads and rejected writes have no effect to record. */
    private @Nullable RemoteFailure perform(MemberHandle member, Operation.Kind kind, String key, long argument) {
        long expected = lastSeenValue;
        long callNanos = System.nanoTime();
        MemberHandle.Response response = member.perform(kind, key, argument, expected);
        long returnNanos = System.nanoTime();
        RemoteFailure failure = response.failure();
        if (failure == null) {
            long result = response.result().getLong("value");
            history.add(new Operation(kind, key, argument, expected, result, callNanos, returnNanos, false));
            if (kind == Operation.Kind.PUT || (kind == Operation.Kind.GET && result != 0)) {
                lastSeenValue = kind == Operation.Kind.PUT ? argument : result; // so that some replacements succeed
            }
        } else if (!kind.isRead() && !failure.isRejection()) {
            history.add(new Operation(kind, key, argument, expected, 0, callNanos, returnNanos, true));
            (kind == Operation.Kind.ADD ? counters : entries).countIndeterminate(key);
        }
        return failure;
    }

    /** Tries to hold a lock for some time, and returns whether it was granted. */
    private boolean hold(MemberHandle member, String lock, long millis) {
        long callNanos = System.nanoTime();
        MemberHandle.LockAttempt attempt = member.lock(lock, LOCK_TIMEOUT);
        MemberHandle.Grant grant =
                Await.result("a lock attempt at " + member, attempt.grant()).orElse(null);
        if (grant == null) {
            return false;
        }
        lastHolders.put(lock, member);
        while (!attempt.end().isDone() && !clients.isStopped() && Timing.secondsSince(grant.nanos()) * 1_000 < millis) {
            Timing.pass(Duration.ofMillis(20));
        }
        member.release(lock, grant.token());
        MemberHandle.Response end = Await.result("the end of a hold at " + member, attempt.end());
        if (end.result().getBoolean("lost", false)) {
            lostLocks.incrementAndGet();
        }
        long endNanos = end.failure() == null ? end.result().getLong("nanos") : member.awaitEndNanos();
        holds.add(new LockHold(lock, member.name(), grant.token(), callNanos, grant.nanos(), endNanos));
        return true;
    }
}
