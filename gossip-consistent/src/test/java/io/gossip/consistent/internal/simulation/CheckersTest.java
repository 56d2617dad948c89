/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_EARLY_EXPIRY;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_EXCEPTION;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_EXTRA_EFFECT;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_LOST_WRITE_OR_STALE_READ;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_WAITER_FORGOTTEN;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.ONE_GROUP;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.ONE_HOLDER;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.TOKENS_INCREASE;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.WORKS_AT_THE_END;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.simulation.InvariantViolations.Invariant;
import io.gossip.consistent.internal.simulation.InvariantViolations.Violation;
import io.gossip.consistent.internal.simulation.LockChecker.Holder;
import io.gossip.consistent.internal.simulation.MapChecker.Write;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Makes each checker of the simulation fail. */
class CheckersTest {
    private final SimulatedWorld world = new SimulatedWorld(1, TestSettings.of(1, 3_000, 1_000));
    private final InvariantViolations violations = new InvariantViolations(world::nanoTime);
    private final CounterChecker counter = new CounterChecker("counter", violations);
    private final MapChecker map = new MapChecker(violations);
    private final LockChecker lock = new LockChecker("lock", violations);

    private void assertFound(Invariant... expected) {
        assertThat(violations.all().stream().map(Violation::invariant).distinct())
                .containsExactly(expected);
    }

    private Write put(String key, long ttlMillis) {
        Write write = map.putStarted(key, ttlMillis);
        map.acknowledged(write);
        world.run(10);
        return write;
    }

    @Test
    void findsALostIncrement() {
        counter.incrementStarted();
        counter.incrementStarted();
        counter.incremented(0, 1);
        counter.incremented(0, 1);
        assertFound(NO_LOST_WRITE_OR_STALE_READ);
    }

    @Test
    void findsADoubledIncrement() {
        counter.incrementStarted();
        counter.incremented(0, 2);
        assertFound(NO_EXTRA_EFFECT);
    }

    @Test
    void findsAStaleCount() {
        counter.incrementStarted();
        counter.incremented(0, 1);
        counter.read(counter.floor(), 0);
        assertFound(NO_LOST_WRITE_OR_STALE_READ);
    }

    @Test
    void findsTheEffectOfARejectedIncrement() {
        counter.incrementStarted();
        counter.read(0, 1);
        assertFound();
        counter.incrementRejected();
        assertFound(NO_EXTRA_EFFECT);
    }

    @Test
    void findsTheValueOfARejectedPut() {
        Write write = map.putStarted("key", 0);
        map.rejected(write);
        map.read("key", world.nanoTime(), write.label);
        assertFound(NO_EXTRA_EFFECT);
    }

    @Test
    void findsTheRejectionOfAPutThatWasRead() {
        Write write = map.putStarted("key", 0);
        map.read("key", world.nanoTime(), write.label);
        map.rejected(write);
        assertFound(NO_EXTRA_EFFECT);
    }

    @Test
    void findsAnOverwrittenValueButAllowsALateOneWithUnknownOutcome() {
        Write unknown = map.putStarted("key", 0);
        Write first = put("key", 0);
        put("key", 0);
        map.read("key", world.nanoTime(), unknown.label);
        assertFound();
        map.read("key", world.nanoTime(), first.label);
        assertFound(NO_LOST_WRITE_OR_STALE_READ);
    }

    @Test
    void findsAnEntryThatAListingLacks() {
        put("key", 0);
        map.listed(world.nanoTime(), Map.of());
        assertFound(NO_LOST_WRITE_OR_STALE_READ);
    }

    @Test
    void findsAListingOfTwoMoments() {
        Write old = put("first", 0);
        long beginNanos = world.nanoTime();
        put("first", 0);
        Write later = put("second", 0);
        map.listed(beginNanos, Map.of("first", old.label, "second", later.label));
        assertFound(NO_LOST_WRITE_OR_STALE_READ);
    }

    @Test
    void findsAnEarlyExpiry() {
        put("due", 10);
        put("key", 20);
        map.read("due", world.nanoTime(), null);
        assertFound();
        map.read("key", world.nanoTime(), null);
        assertFound(NO_EARLY_EXPIRY);
    }

    @Test
    void findsTwoWinnersOfARace() {
        map.raced("key", "one");
        map.raced("key", "other");
        assertFound(NO_LOST_WRITE_OR_STALE_READ);
    }

    @Test
    void findsTwoRunningHolders() {
        lock.granted(new Holder(world.start("a"), 1));
        lock.granted(new Holder(world.start("b"), 2));
        assertFound(ONE_HOLDER);
    }

    @Test
    void judgesAFrozenHolderByItsToken() {
        Machine frozen = world.start("a");
        lock.granted(new Holder(frozen, 1));
        world.freeze(frozen, 1_000);
        lock.granted(new Holder(world.start("b"), 1));
        assertFound(TOKENS_INCREASE);
    }

    @Test
    void findsALockRequestThatFailsBeforeItsTimeout() {
        lock.failed(world.nanoTime(), 1_000, new TimeoutException());
        assertFound(NO_WAITER_FORGOTTEN);
    }

    @Test
    void findsAWaiterThatIsNeverServed() {
        Machine machine = world.start("a");
        var neverReleased = machine.member.acquire("short lock", 10_000);
        world.runUntil(neverReleased::isDone, 10_000);
        SimulatedWorkload load = new SimulatedWorkload(world, violations);
        load.on(machine);
        world.run(30_000);
        load.drain();
        assertFound(NO_WAITER_FORGOTTEN);
    }

    @Test
    void findsTwoGroups() {
        new GroupChecker(world, violations).start();
        world.start("a");
        world.partition(List.of(world.start("b")));
        world.run(1_000);
        assertFound(ONE_GROUP);
    }

    @Test
    void findsAReportedBug() {
        world.start("a").failed(new IllegalStateException());
        new GroupChecker(world, violations).start();
        assertFound(NO_EXCEPTION);
    }

    @Test
    void findsAGroupThatDoesNotWork() {
        world.start("a", TestSettings.of(3, 3_000, 1_000));
        new SimulatedWorkload(world, violations).checkService();
        assertFound(WORKS_AT_THE_END);
    }
}
