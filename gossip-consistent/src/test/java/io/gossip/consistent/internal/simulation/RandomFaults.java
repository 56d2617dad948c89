/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.simulation.VoterChangeObserver.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The faults that end no process: partitions, lost and slow messages, pauses and clock steps. They overlap freely. */
final class RandomFaults {
    /** Twice the lease, so that about half of the faults outlast one. */
    private static final long MAX_MILLIS = 2 * GroupSimulation.LEASE_MILLIS;

    private final SimulatedWorld world;
    private final boolean movesClocks;
    private final Consumer<String> trace;
    private int partitions;
    private int losses;

    RandomFaults(SimulatedWorld world, boolean movesClocks, Consumer<String> trace) {
        this.world = world;
        this.movesClocks = movesClocks;
        this.trace = trace;
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(world.random.nextInt(choices.size()));
    }

    /** {@return a random member, which is a voter in at least half of the cases if there is one} */
    Machine victim() {
        List<Machine> voters = world.machines().stream()
                .filter(machine -> machine.member.view().votes())
                .toList();
        return anyOf(voters.isEmpty() || world.random.nextBoolean() ? world.machines() : voters);
    }

    private long duration() {
        return world.random.nextLong(100, MAX_MILLIS);
    }

    /** Injects a random fault. */
    void inject() {
        Machine victim = victim();
        switch (world.random.nextInt(10)) {
            case 0 -> partition(List.of(victim), duration());
            case 1 -> partition(someMachines(), duration());
            case 2 -> cutLinks(List.of(victim), List.of(victim()), true);
            case 3 -> cutLinks(List.of(victim), someMachines(), true);
            case 4 -> cutOneWay(victim);
            case 5 -> freeze(victim);
            case 6 -> slowDown(victim);
            case 7 -> throttle(victim);
            case 8 -> loseMessages();
            default -> moveClock(victim);
        }
    }

    /** Injects a fault that interrupts what a member has just begun. */
    void interrupt(Moment moment, Machine sender) {
        trace.accept("interrupt " + moment + " at " + sender.name);
        if (moment == Moment.ELECTION && world.isPartitioned()) {
            // A voter that has elected the new leader meets the former one again.
            List<String> voters = sender.member.view().voters();
            Machine moved = anyOf(world.machines().stream()
                    .filter(machine -> machine != sender || voters.size() == 1)
                    .filter(machine -> voters.contains(machine.name))
                    .toList());
            trace.accept(moved.name + " changes sides");
            world.switchSide(moved);
            return;
        }
        switch (world.random.nextInt(6)) {
            case 0 -> partition(List.of(sender, victim()), duration());
            case 1 -> cutOneWay(sender);
            case 2 -> freeze(victim());
            default -> partition(List.of(sender), duration());
        }
    }

    private List<Machine> someMachines() {
        List<Machine> some = new ArrayList<>(world.machines());
        some.removeIf(machine -> world.random.nextBoolean());
        return some;
    }

    /** Replaces the present partition with one that drops or rejects packets. */
    void partition(List<Machine> apart, long millis) {
        boolean rejects = world.random.nextInt(4) == 0;
        trace.accept((rejects ? "reject " : "partition ") + names(apart) + " for " + millis);
        world.endPartition();
        if (rejects) {
            world.partitionAndReject(apart);
        } else {
            world.partition(apart);
        }
        int number = ++partitions;
        world.later(millis, () -> {
            if (number == partitions) {
                world.endPartition();
            }
        });
    }

    private void cutOneWay(Machine victim) {
        if (world.random.nextBoolean()) {
            cutLinks(List.of(victim), world.machines(), false);
        } else {
            cutLinks(world.machines(), List.of(victim), false);
        }
    }

    /** Cuts the links between two sets of members. Members in neither set can still reach both. */
    private void cutLinks(List<Machine> senders, List<Machine> receivers, boolean isMutual) {
        long millis = duration();
        trace.accept("cut " + names(senders) + (isMutual ? " <-> " : " -> ") + names(receivers) + " for " + millis);
        for (Machine sender : senders) {
            for (Machine receiver : receivers) {
                cutLink(sender, receiver, millis);
                if (isMutual) {
                    cutLink(receiver, sender, millis);
                }
            }
        }
    }

    private void cutLink(Machine from, Machine to, long millis) {
        world.cutLinkOneWay(from, to);
        world.later(millis, () -> world.restoreLink(from, to));
    }

    private void freeze(Machine victim) {
        if (!victim.isFrozen()) {
            long millis = duration();
            trace.accept("freeze " + victim.name + " for " + millis);
            world.freeze(victim, millis);
        }
    }

    private void slowDown(Machine victim) {
        long millis = duration();
        long delayMillis = world.random.nextLong(20, 600);
        trace.accept("delay " + victim.name + " by " + delayMillis + " for " + millis);
        world.delayMessagesTo(victim, delayMillis);
        world.later(millis, () -> world.delayMessagesTo(victim, 0));
    }

    private void throttle(Machine victim) {
        long millis = duration();
        trace.accept("throttle " + victim.name + " for " + millis);
        for (Machine sender : world.machines()) {
            world.limitBandwidth(sender, victim, 1_000_000);
            world.later(millis, () -> world.limitBandwidth(sender, victim, Long.MAX_VALUE));
        }
    }

    private void loseMessages() {
        long millis = duration();
        trace.accept("lose messages for " + millis);
        world.loseMessages(world.random.nextDouble(0.01, 0.2));
        int number = ++losses;
        world.later(millis, () -> {
            if (number == losses) {
                world.loseMessages(0);
            }
        });
    }

    private void moveClock(Machine victim) {
        if (movesClocks) {
            long offsetMillis = world.random.nextLong(-TimeUnit.HOURS.toMillis(2), TimeUnit.HOURS.toMillis(2));
            trace.accept("move the clock of " + victim.name + " to " + offsetMillis);
            world.setClockOffset(victim, offsetMillis);
        }
    }

    /** Runs until all faults have ended. */
    void awaitEnd() {
        world.run(MAX_MILLIS);
    }

    private static List<String> names(List<Machine> machines) {
        return machines.stream().map(machine -> machine.name).toList();
    }
}
