/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** Uses a consistent map, a counter and locks, and checks that nothing acknowledged is lost, and that no number or token repeats or falls. */
final class Ledger {
    private static final String BALLAST = "x".repeat(30_000);

    private final Simulation simulation;
    private final Set<Integer> keys = new HashSet<>();
    private final TreeSet<Long> numbers = new TreeSet<>(Set.of(0L));
    private final TreeSet<Long> tokens = new TreeSet<>(Set.of(0L));
    private final Set<String> groups = new HashSet<>();
    private int calls;
    private String heldName = "";
    private BooleanSupplier isHeld = () -> false;

    Ledger(Simulation simulation) {
        this.simulation = simulation;
    }

    int acknowledged() {
        return keys.size() + numbers.size() + tokens.size() - 2;
    }

    /** Begins a series of operations, which ends at the first failure. */
    void write(Member member, int operations) {
        if (operations > 0) {
            call(member, this::operate).onSuccess(done -> write(member, operations - 1));
        }
    }

    private Future<?> operate(ConsistentData data) {
        int call = calls++;
        return switch (call % 4) {
            case 0 -> lock(data);
            case 1 -> increment(data);
            default -> data.map("ledger").put(call, true).onSuccess(stored -> keys.add(call));
        };
    }

    private Future<Long> increment(ConsistentData data) {
        return requireGrowth("number", numbers, data.counter("number").incrementAndGet());
    }

    /** Each lock has a new name, so that none waits for the lease of a crashed holder. The tokens of all locks form one sequence. */
    private Future<Long> lock(ConsistentData data) {
        return requireGrowth(
                "token",
                tokens,
                data.lock("lock-" + calls++, Duration.ofSeconds(3)).map(lock -> {
                    lock.release();
                    return lock.token();
                }));
    }

    private Future<Long> requireGrowth(String name, NavigableSet<Long> seen, Future<Long> next) {
        long before = seen.last();
        return next.onSuccess(value -> {
            if (value <= before || !seen.add(value)) {
                simulation
                        .timeline()
                        .fail(new AssertionError(
                                "The " + name + " " + value + " has repeated or fallen, after " + before));
            }
        });
    }

    /** Lets a member take a lock and keep it. */
    void hold(Member member) {
        String name = "held-" + calls++;
        call(
                member,
                data -> data.lock(name, Duration.ofSeconds(3)).onSuccess(lock -> {
                    Future<?> lost = lock.lost();
                    heldName = name;
                    isHeld = () -> !member.hasEnded() && !member.isStopping() && !lost.isComplete();
                }));
    }

    /** Checks that the last such lock is not granted again, and returns false if its holder has ended or lost it. */
    boolean contest(Member member) {
        if (!isHeld.getAsBoolean()) {
            return false;
        }
        Future<?> second = call(member, data -> data.lock(heldName, Duration.ofMillis(100)));
        simulation.await(second::isComplete);
        assertThat(second.succeeded() && isHeld.getAsBoolean())
                .as("two holders of " + heldName)
                .isFalse();
        return true;
    }

    /** Makes the log outweigh the state, so that the next snapshot is followed by a checkpoint. */
    Future<?> growLog(Member member) {
        return call(
                member,
                data -> Future.all(Stream.generate(() -> data.map("ballast").replace("absent", BALLAST))
                        .limit(1 + keys.size() / 150)
                        .toList()));
    }

    /** Checks all data at a member, and returns false if that gets no response. */
    boolean audit(Member member) {
        Set<Integer> lost = new TreeSet<>(keys);
        Future<?> read = call(
                member,
                data -> data.<Integer, Boolean>map("ledger")
                        .keys()
                        .onSuccess(lost::removeAll)
                        .compose(found -> Future.all(increment(data), lock(data)))
                        .compose(done -> data.status())
                        .onSuccess(status -> groups.add(String.valueOf(status.group()))));
        simulation.await(read::isComplete);
        simulation.timeline().note("audit at " + member + ": " + (read.succeeded() ? "complete" : read.cause()));
        if (read.succeeded()) {
            assertThat(lost).as("the acknowledged keys that are lost").isEmpty();
            assertThat(groups).hasSize(1);
        }
        return read.succeeded();
    }

    private static Future<?> call(Member member, Function<ConsistentData, Future<?>> code) {
        return member.call(vertx -> code.apply(ConsistentData.of(vertx)).mapEmpty());
    }
}
