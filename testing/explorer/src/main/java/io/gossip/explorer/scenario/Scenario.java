/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The steps that a cluster goes through while its clients work. Immutable: each method returns a longer scenario.
 *
 * <p>Members are numbered from 1. Only {@link #sleep}, the {@code await} steps and those that write data take time. A fault with the argument
 * {@code millis} ends by itself. A step that does not apply, such as the kill of a stopped member, does nothing, so any steps can be
 * removed. After the last step, the run waits for the faults to end, starts the initial members that are missing, and audits the cluster.
 *
 * @param randomSeed decides everything that the steps leave open
 * @param size the number of initial members
 * @param seeds how members find each other
 * @param hasConsistentData whether {@code expectedMembers} is set, to the size
 * @param traits what else differs from default settings and the basic workload
 * @param steps the steps in order
 */
public record Scenario(
        long randomSeed, int size, Seeds seeds, boolean hasConsistentData, Set<Trait> traits, List<Step> steps) {
    /** The number of the first lite member. All members from this one on are lite. */
    public static final int FIRST_WORKER = 901;

    /** As the first member of a step: the one that leads the Raft group at that time. */
    public static final int LEADER = 1_001;

    /** As the first member of a step: the one that was last granted a lock. */
    public static final int HOLDER = 1_002;

    /** As the first member of a step: the one that last started the singleton. */
    public static final int SINGLETON = 1_003;

    /** As the first member of a step: the one that crashed last. */
    public static final int CRASHED = 1_004;

    /** As the first member of a step: one that holds no lock and does not run the singleton. */
    public static final int BYSTANDER = 1_005;

    /** As the first member of a step: each one that runs. In an ordinary scenario, this counts as one fault. */
    public static final int EVERYONE = 1_006;

    /** The longest fault of an ordinary scenario. */
    static final long MAX_ORDINARY_FAULT_MILLIS = 100_000;

    public Scenario {
        if (size < 1) {
            throw new IllegalArgumentException("A scenario needs at least 1 initial member, but has " + size);
        }
        if (traits.contains(Trait.ORDINARY)
                && (size < 3
                        || seeds.names() == 0
                        || steps.stream()
                                .anyMatch(step ->
                                        step.action().isFault() && step.millis() > MAX_ORDINARY_FAULT_MILLIS))) {
            throw new IllegalArgumentException(
                    "An ordinary scenario needs at least 3 members, a seed name and faults of at most 100 s, but has "
                            + size + " members, the seeds " + seeds + " and the steps " + steps);
        }
        traits = Collections.unmodifiableSet(new TreeSet<>(traits));
        steps = List.copyOf(steps);
    }

    /** {@return a scenario with consistent data and no steps} */
    public static Scenario of(long randomSeed, int size, Seeds seeds) {
        return new Scenario(randomSeed, size, seeds, true, Set.of(), List.of());
    }

    /** Leaves {@code expectedMembers} unset, so that there are only sessions and keyed requests. */
    public Scenario withoutConsistentData() {
        return new Scenario(randomSeed, size, seeds, false, traits, steps);
    }

    public Scenario withRandomSeed(long other) {
        return new Scenario(other, size, seeds, hasConsistentData, traits, steps);
    }

    public Scenario with(Trait trait) {
        Set<Trait> more = new TreeSet<>(traits);
        more.add(trait);
        return new Scenario(randomSeed, size, seeds, hasConsistentData, more, steps);
    }

    public Scenario without(Trait trait) {
        Set<Trait> fewer = new TreeSet<>(traits);
        fewer.remove(trait);
        return new Scenario(randomSeed, size, seeds, hasConsistentData, fewer, steps);
    }

    public static boolean isWorker(int member) {
        return member >= FIRST_WORKER && member < LEADER;
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    Scenario withSteps(List<Step> others) {
        return new Scenario(randomSeed, size, seeds, hasConsistentData, traits, others);
    }

    Scenario then(Action action, int target, long amount, long millis) {
        List<Step> longer = new ArrayList<>(steps);
        longer.add(new Step(action, target, amount, millis));
        return withSteps(longer);
    }

    /** Starts the initial members together, and waits until they are ready. */
    public Scenario startAll() {
        Scenario result = this;
        for (Action action : List.of(Action.START, Action.AWAIT_READY)) {
            for (int member = 1; member <= size; member++) {
                result = result.then(action, member, 0, 0);
            }
        }
        return result;
    }

    /** Stops a member gracefully, starts it at the same address, and waits until it is ready. */
    public Scenario restart(int member) {
        return stop(member).awaitEnd(member).start(member).awaitReady(member);
    }

    public Scenario sleep(long millis) {
        return then(Action.SLEEP, 0, 0, millis);
    }

    /** Waits until the start of a member has succeeded or failed, for at most two minutes. In an ordinary scenario, waits until all members pass readiness. */
    public Scenario awaitReady(int member) {
        return then(Action.AWAIT_READY, member, 0, 0);
    }

    /** Waits until a stopping member has ended, for at most two minutes. */
    public Scenario awaitEnd(int member) {
        return then(Action.AWAIT_END, member, 0, 0);
    }

    /** Stores sessions of 1 kB at a member, and waits for the results, for at most two minutes. */
    public Scenario fill(int member, int sessions) {
        return then(Action.FILL, member, sessions, 0);
    }

    /** Writes 9 MB through the Raft log, so that the voters take a snapshot, and later voters have to install it. */
    public Scenario growLog(int member) {
        return then(Action.GROW_LOG, member, 0, 0);
    }

    /** Fills both kinds of map until they reject writes, and frees the space again. Needs {@link Trait#SMALL_LIMITS} and a cluster at rest. */
    public Scenario exhaust(int member) {
        return then(Action.EXHAUST, member, 0, 0);
    }

    /** Begins more consistent writes at once than a member accepts. Needs a cluster at rest. */
    public Scenario overload(int member) {
        return then(Action.OVERLOAD, member, 0, 0);
    }

    /** Starts a member at the address that it had before, if any. */
    public Scenario start(int member) {
        return then(Action.START, member, 0, 0);
    }

    /** Starts a member at a new address, and turns its former host off. Member 1 keeps an address that is a literal seed node. */
    public Scenario startElsewhere(int member) {
        return then(Action.START_ELSEWHERE, member, 0, 0);
    }

    /** Starts a member at the address of another that has ended. It keeps its own during a fault, and if seed nodes are literal addresses. */
    public Scenario startAt(int member, int other) {
        return then(Action.START_AT, member, other, 0);
    }

    /** Closes the node of the cluster manager while the application runs, and stops the process a second later. */
    public Scenario closeNode(int member) {
        return then(Action.CLOSE_NODE, member, 0, 0);
    }

    /** Begins a graceful stop. */
    public Scenario stop(int member) {
        return then(Action.STOP, member, 0, 0);
    }

    /** Runs the hook of {@code exit-handover}, and then ends the process without closing Vert.x. A member without that hook stops instead. */
    public Scenario exit(int member) {
        return then(Action.EXIT, member, 0, 0);
    }

    /** Runs the same hook beside one of the application, which works for a while and then closes Vert.x. */
    public Scenario exitAndClose(int member, long workMillis) {
        return then(Action.EXIT_AND_CLOSE, member, workMillis, 0);
    }

    /** Ends a process as SIGKILL does. Its host closes its connections. */
    public Scenario kill(int member) {
        return then(Action.KILL, member, 0, 0);
    }

    /** Ends a process and silences its host, until the next start. */
    public Scenario powerOff(int member) {
        return then(Action.POWER_OFF, member, 0, 0);
    }

    /** Makes a voter take a snapshot at its next entry. With {@link Trait#DISKS}, it writes a checkpoint if its log outweighs its state. */
    public Scenario checkpoint(int member) {
        return then(Action.CHECKPOINT, member, 0, 0);
    }

    /** Deletes the files of a member that is not running. */
    public Scenario wipeDisk(int member) {
        return then(Action.WIPE_DISK, member, 0, 0);
    }

    /** Changes a byte in each file of a member that is not running. */
    public Scenario corruptDisk(int member) {
        return then(Action.CORRUPT_DISK, member, 0, 0);
    }

    /** Takes a snapshot of a member's volume, whether or not it runs. */
    public Scenario copyDisk(int member) {
        return then(Action.COPY_DISK, member, 0, 0);
    }

    /** Replaces the files of a member that is not running with its last snapshot. */
    public Scenario restoreDisk(int member) {
        return then(Action.RESTORE_DISK, member, 0, 0);
    }

    /** Makes each flush of a member's disk take longer. */
    public Scenario slowDisk(int member, long latencyMillis, long millis) {
        return then(Action.SLOW_DISK, member, latencyMillis, millis);
    }

    /** Keeps the files of a member from growing. */
    public Scenario fillDisk(int member, long millis) {
        return then(Action.FILL_DISK, member, 0, millis);
    }

    /** Makes the flushes of a member's disk fail. */
    public Scenario failDisk(int member, long millis) {
        return then(Action.FAIL_DISK, member, 0, millis);
    }

    /** Freezes a process. Its host still accepts connections. */
    public Scenario pause(int member, long millis) {
        return then(Action.PAUSE, member, 0, millis);
    }

    /** Freezes a host and its monotonic clock. */
    public Scenario suspend(int member, long millis) {
        return then(Action.SUSPEND, member, 0, millis);
    }

    /** Blocks the event loops of Vert.x, but not that of the node. */
    public Scenario stallApplication(int member, long millis) {
        return then(Action.STALL_APPLICATION, member, 0, millis);
    }

    /** Blocks only the event loop of the node. */
    public Scenario stallNode(int member, long millis) {
        return then(Action.STALL_NODE, member, 0, millis);
    }

    /** Throttles the CPU of a process: it runs for 20 to 100 ms between pauses of random length. */
    public Scenario starve(int member, long longestPauseMillis, long millis) {
        return then(Action.STARVE, member, longestPauseMillis, millis);
    }

    /** Partitions one member from all others. */
    public Scenario isolate(int member, long millis) {
        return then(Action.ISOLATE, member, 0, millis);
    }

    /** Partitions two members, which still reach each other, from all others. */
    public Scenario isolatePair(int member, int other, long millis) {
        return then(Action.ISOLATE_PAIR, member, other, millis);
    }

    /** Partitions the members from 1 up to the given one from all others, including those that start on new hosts. A worker is partitioned with member 1. */
    public Scenario split(int last, long millis) {
        return then(Action.SPLIT, last, 0, millis);
    }

    /** Separates the same members by a firewall that rejects packets, so that each side sees the signs of a crash on the other. */
    public Scenario reject(int last, long millis) {
        return then(Action.REJECT, last, 0, millis);
    }

    /** Drops the packets in one direction. */
    public Scenario cut(int from, int to, long millis) {
        return then(Action.CUT, from, to, millis);
    }

    /** Drops the UDP datagrams to a host. */
    public Scenario blockGossip(int member, long millis) {
        return then(Action.BLOCK_GOSSIP, member, 0, millis);
    }

    /** Drops the packets to the peer port of a host. */
    public Scenario blockPeerPort(int member, long millis) {
        return then(Action.BLOCK_PEER_PORT, member, 0, millis);
    }

    /** Drops the packets to the event bus port of a host. */
    public Scenario blockBus(int member, long millis) {
        return then(Action.BLOCK_BUS, member, 0, millis);
    }

    /**
     * Drops one TCP connection of a host silently and for good. {@code choice % 3} selects the packets: those to the server, those to the
     * client, or both. {@code choice / 3} counts through the open connections, from the oldest.
     */
    public Scenario dropConnection(int member, int choice) {
        return then(Action.DROP_CONNECTION, member, choice, 0);
    }

    /**
     * Puts a host behind a firewall that forgets idle connections, for the rest of the run. This excuses no failure, so the timeout must
     * exceed the 20 s between the pings of the event bus.
     */
    public Scenario forgetIdle(int member, long timeoutMillis) {
        return then(Action.FORGET_IDLE, member, timeoutMillis, 0);
    }

    /** Resets one TCP connection of a host at both ends. The choice counts through the open connections. */
    public Scenario resetConnection(int member, int choice) {
        return then(Action.RESET_CONNECTION, member, choice, 0);
    }

    /** Loses packets from and to a host. */
    public Scenario lose(int member, int percent, long millis) {
        return then(Action.LOSE, member, percent, millis);
    }

    /** Delays the packets from and to a host. */
    public Scenario delay(int member, long latencyMillis, long millis) {
        return then(Action.DELAY, member, latencyMillis, millis);
    }

    /** Limits each link from and to a host. */
    public Scenario throttle(int member, long bytesPerSecond, long millis) {
        return then(Action.THROTTLE, member, bytesPerSecond, millis);
    }

    /** Moves the wall clock of a host, and back at the end. */
    public Scenario jumpClock(int member, long offsetMillis, long millis) {
        return then(Action.JUMP_CLOCK, member, offsetMillis, millis);
    }

    /** Makes each lookup of a {@linkplain Seeds seed name} take longer. */
    public Scenario delayLookups(int name, long delayMillis, long millis) {
        return then(Action.DELAY_LOOKUPS, name, delayMillis, millis);
    }

    /** Makes a seed name keep its current addresses. */
    public Scenario staleLookups(int name, long millis) {
        return then(Action.STALE_LOOKUPS, name, 0, millis);
    }

    /** Makes a seed name unknown. */
    public Scenario failLookups(int name, long millis) {
        return then(Action.FAIL_LOOKUPS, name, 0, millis);
    }

    /** {@return a Java expression for this scenario} */
    @Override
    public String toString() {
        StringBuilder code = new StringBuilder("Scenario.of(" + randomSeed + "L, " + size + ", Seeds." + seeds + ")");
        code.append(hasConsistentData ? "" : ".withoutConsistentData()");
        traits.forEach(trait -> code.append(".with(Trait.").append(trait).append(')'));
        steps.forEach(step -> code.append("\n        ").append(step));
        return code.toString();
    }
}
