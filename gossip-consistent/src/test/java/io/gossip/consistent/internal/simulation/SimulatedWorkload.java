/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_WAITER_FORGOTTEN;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.WORKS_AT_THE_END;

import io.gossip.consistent.internal.client.HeldLock;
import io.gossip.consistent.internal.client.RaftGroupClient;
import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.group.RejectedOperationException;
import io.gossip.consistent.internal.simulation.LockChecker.Holder;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.state.StateMachineOperation.Add;
import io.gossip.consistent.internal.state.StateMachineOperation.Clear;
import io.gossip.consistent.internal.state.StateMachineOperation.Condition;
import io.gossip.consistent.internal.state.StateMachineOperation.Get;
import io.gossip.consistent.internal.state.StateMachineOperation.GetCounter;
import io.gossip.consistent.internal.state.StateMachineOperation.Put;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The operations that the machines of a simulation submit. Every outcome goes to a checker. */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes are handled in callbacks
final class SimulatedWorkload {
    /** A few values of this size fill a page of a listing, and all keys together can exceed the state limit. */
    static final int MAX_VALUE_LENGTH = 120_000;

    static final int LARGE_KEYS = 8;

    private static final int SMALL_KEYS = 6;
    private static final long COUNTER_MILLIS = 3_000;
    private static final long RACE_MILLIS = 400;
    private static final long DRAIN_MILLIS = 60_000;
    private static final long[] LOCK_TIMEOUTS_MILLIS = {0, 300, 2_500, TimeUnit.DAYS.toMillis(1)};

    private final SimulatedWorld world;
    private final InvariantViolations violations;
    private final MapChecker small;
    private final MapChecker large;
    private final List<LockChecker> locks;
    private final List<CounterChecker> counters = new ArrayList<>();
    private final IdentityHashMap<CompletableFuture<?>, Machine> unfinished = new IdentityHashMap<>();
    private final List<Machine> leaving = new ArrayList<>();
    private CounterChecker counter;
    private long attempts;
    private boolean isStopped;
    int acknowledged;
    int granted;
    int rejected;

    SimulatedWorkload(SimulatedWorld world, InvariantViolations violations) {
        this.world = world;
        this.violations = violations;
        this.small = new MapChecker(violations);
        this.large = new MapChecker(violations);
        this.locks = Stream.of("short lock", "long lock")
                .map(name -> new LockChecker(name, violations))
                .toList();
        this.counter = newCounter();
        world.later(COUNTER_MILLIS, this::changeCounter);
    }

    private CounterChecker newCounter() {
        CounterChecker added = new CounterChecker("counter " + counters.size(), violations);
        counters.add(added);
        return added;
    }

    private void changeCounter() {
        if (!isStopped) {
            counter = newCounter();
            world.later(COUNTER_MILLIS, this::changeCounter);
        }
    }

    /** Starts the clients of one machine. */
    void on(Machine machine) {
        repeat(machine, 200, () -> increment(machine, counter));
        repeat(machine, 300, () -> count(machine, counter));
        repeat(machine, 600, () -> race(machine));
        repeat(machine, 2_500, () -> put(machine, "small", small, SMALL_KEYS, 10));
        repeat(machine, 400, () -> get(machine));
        repeat(machine, 5_000, () -> put(machine, "large", large, LARGE_KEYS, MAX_VALUE_LENGTH));
        repeat(machine, 20_000, () -> list(machine, "large", large));
        repeat(machine, 400, () -> lock(machine, locks.get(0), anyLockTimeout(), 50));
        repeat(machine, 1_000, () -> lock(machine, locks.get(1), anyLockTimeout(), 6_000));
    }

    /** Submits more increments at once than fit into the window of a client. */
    void burst(Machine machine) {
        CounterChecker own = newCounter();
        for (int i = 0; i < RaftGroupClient.WINDOW_CALLS + 100; i++) {
            increment(machine, own);
        }
    }

    /** Stops the clients of a machine that is about to leave. */
    void stopOn(Machine machine) {
        leaving.add(machine);
    }

    private void repeat(Machine machine, long maxPauseMillis, Supplier<CompletableFuture<?>> operation) {
        machine.setTimer(world.random.nextLong(1, maxPauseMillis), () -> {
            if (!isStopped && !leaving.contains(machine)) {
                operation.get().whenComplete((result, failure) -> repeat(machine, maxPauseMillis, operation));
            }
        });
    }

    private <T> CompletableFuture<T> track(
            Machine machine, CompletableFuture<T> operation, Consumer<T> onSuccess, Runnable onRejection) {
        unfinished.put(operation, machine);
        operation
                .handle((result, failure) -> {
                    unfinished.remove(operation);
                    if (failure == null) {
                        acknowledged++;
                        onSuccess.accept(result);
                    } else if ((failure instanceof CompletionException ? failure.getCause() : failure)
                            instanceof RejectedOperationException) {
                        rejected++;
                        onRejection.run();
                    }
                    return true;
                })
                .exceptionally(world.bugs::add);
        return operation;
    }

    private <T> CompletableFuture<T> track(Machine machine, CompletableFuture<T> operation, Consumer<T> onSuccess) {
        return track(machine, operation, onSuccess, () -> {});
    }

    private CompletableFuture<?> increment(Machine machine, CounterChecker checker) {
        long floor = checker.floor();
        checker.incrementStarted();
        return track(
                machine,
                machine.member.call(new Add(checker.name, 1)),
                response -> checker.incremented(floor, response.value()),
                checker::incrementRejected);
    }

    private CompletableFuture<?> count(Machine machine, CounterChecker checker) {
        long floor = checker.floor();
        return track(
                machine,
                machine.member.call(new GetCounter(checker.name)),
                response -> checker.read(floor, response.value()));
    }

    private CompletableFuture<?> race(Machine machine) {
        String key = "race " + TimeUnit.NANOSECONDS.toMillis(world.nanoTime()) / RACE_MILLIS;
        String value = "attempt " + attempts++;
        return track(
                machine,
                machine.member.call(new Put(Condition.IF_ABSENT, "races", key, null, value, 0)),
                response -> small.raced(key, response.isApplied() ? value : String.valueOf(response.previous())));
    }

    private CompletableFuture<?> put(Machine machine, String map, MapChecker checker, int keys, int maxLength) {
        int number = world.random.nextInt(keys);
        String key = map + " " + number;
        long ttlMillis = number % 2 == 0 ? 0 : world.random.nextLong(100, 4_000);
        MapChecker.Write write = checker.putStarted(key, ttlMillis);
        String value = write.label + "x".repeat(world.random.nextInt(maxLength / 3, maxLength));
        return track(
                machine,
                machine.member.call(new Put(Condition.ALWAYS, map, key, null, value, ttlMillis)),
                response -> checker.acknowledged(write),
                () -> checker.rejected(write));
    }

    private CompletableFuture<?> get(Machine machine) {
        String key = "small " + world.random.nextInt(SMALL_KEYS);
        long beginNanos = world.nanoTime();
        return track(
                machine,
                machine.member.call(new Get("small", key)),
                response -> small.read(key, beginNanos, response.value()));
    }

    private CompletableFuture<?> list(Machine machine, String map, MapChecker checker) {
        long beginNanos = world.nanoTime();
        return track(
                machine, machine.member.entries(map, false, false), entries -> checker.listed(beginNanos, entries));
    }

    private long anyLockTimeout() {
        return LOCK_TIMEOUTS_MILLIS[world.random.nextInt(LOCK_TIMEOUTS_MILLIS.length)];
    }

    /** Takes and releases a lock. The future completes after the release. */
    private CompletableFuture<?> lock(Machine machine, LockChecker checker, long timeoutMillis, long maxHoldMillis) {
        long beginNanos = world.nanoTime();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        CompletableFuture<HeldLock> request = machine.member.acquire(checker.name, timeoutMillis);
        track(machine, request, lock -> {
            granted++;
            Holder holder = new Holder(machine, lock.token());
            checker.granted(holder);
            lock.lost().thenRun(() -> checker.ended(holder));
            machine.setTimer(world.random.nextLong(1, isStopped ? 50 : maxHoldMillis), () -> {
                checker.ended(holder);
                lock.release();
                released.complete(true);
            });
        });
        request.whenComplete((lock, failure) -> {
            if (failure != null) {
                // Requests fail at once when two groups meet, which GroupChecker reports.
                if (!leaving.contains(machine) && machine.member.view().otherGroup() == null) {
                    checker.failed(beginNanos, timeoutMillis, failure);
                }
                released.completeExceptionally(failure);
            }
        });
        return released;
    }

    /** Starts no more operations, and checks that all unfinished ones end. */
    void drain() {
        isStopped = true;
        if (!finishesInTime()) {
            unfinished.values().forEach(machine -> violations.add(NO_WAITER_FORGOTTEN, machine.name + " still waits"));
            unfinished.clear();
        }
    }

    private boolean finishesInTime() {
        for (long millis = 0; millis < DRAIN_MILLIS; millis += RaftMemberSettings.TICK_MILLIS) {
            unfinished.values().removeIf(Machine::isKilled);
            if (unfinished.isEmpty()) {
                return true;
            }
            world.run(RaftMemberSettings.TICK_MILLIS);
        }
        return false;
    }

    /** Reads back all counters and maps. */
    void checkData() {
        Machine reader = world.machines().get(0);
        List<CompletableFuture<?>> reads = new ArrayList<>();
        counters.forEach(checker -> reads.add(count(reader, checker)));
        reads.add(list(reader, "small", small));
        reads.add(list(reader, "large", large));
        requireSuccess("reading the data", reads);
    }

    /** Checks that every member can write and take every lock. */
    void checkService() {
        Machine first = world.machines().get(0);
        requireSuccess("making room", List.of(track(first, first.member.call(new Clear("large")), response -> {})));
        CounterChecker last = newCounter();
        List<CompletableFuture<?>> operations = new ArrayList<>();
        for (Machine machine : world.machines()) {
            operations.add(increment(machine, last));
            locks.forEach(checker -> operations.add(lock(machine, checker, 15_000, 50)));
        }
        requireSuccess("writing and locking", operations);
    }

    private void requireSuccess(String purpose, List<CompletableFuture<?>> operations) {
        drain();
        operations.forEach(operation -> operation.exceptionally(failure -> {
            violations.add(WORKS_AT_THE_END, purpose + " failed: " + failure);
            return null;
        }));
    }
}
