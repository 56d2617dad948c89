/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import io.gossip.testkit.Partition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Injects overlapping faults in random order. Each kind occurs once before any is repeated.
 *
 * <p>Freezes and partitions may take away the quorum, because they heal. Kills and graceful leaves never do; see {@link #expendable}.
 */
final class FaultInjector {
    private static final List<Integer> HOSTS =
            IntStream.rangeClosed(1, 9).boxed().toList();
    private static final int MIN_MEMBERS = 3;
    private static final int MAX_MEMBERS = 6;
    private static final int MEAN_INTERVAL_MILLIS = Scale.of("faultIntervalMillis", 2_000, 4_000);
    private static final int MAX_FAULT_MILLIS = 13_000;

    /** For this long after a member has ended, the leader may still consider it live and promote it. */
    private static final double PROMOTION_SECONDS = 2;

    enum Kind {
        KILL,
        LEAVE,
        SCALE,
        FREEZE,
        TWO_WAY,
        ONE_WAY,
        BRIDGE
    }

    private record Repair(long dueNanos, Runnable action) {}

    private final ProcessCluster cluster;
    private final Workload workload;
    private final SingletonHistory singleton;
    private final Random random;
    private final List<Kind> upcoming = new ArrayList<>();
    private final Queue<Repair> repairs = new PriorityQueue<>(Comparator.comparingLong(Repair::dueNanos));
    private final List<Partition> partitions = new ArrayList<>();
    private final Deque<Integer> freeHosts = new ArrayDeque<>(HOSTS);
    private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);

    FaultInjector(ProcessCluster cluster, Workload workload, SingletonHistory singleton, Random random) {
        this.cluster = cluster;
        this.workload = workload;
        this.singleton = singleton;
        this.random = random;
        cluster.running().forEach(member -> freeHosts.remove(member.host()));
    }

    /** Injects faults for some time, and then repairs all that remain. */
    void run(Duration duration) {
        long endNanos = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() < endNanos) {
            singleton.noteDisturbance();
            injectNext();
            singleton.noteDisturbance();
            repairUntil(Math.min(endNanos, afterMillis(random.nextInt(2 * MEAN_INTERVAL_MILLIS))));
        }
        while (!repairs.isEmpty()) {
            repair(repairs.remove());
        }
    }

    Map<Kind, Integer> counts() {
        return counts;
    }

    private void repairUntil(long endNanos) {
        while (!repairs.isEmpty() && repairs.element().dueNanos() < endNanos) {
            Repair repair = repairs.remove();
            Timing.pass(Duration.ofNanos(repair.dueNanos() - System.nanoTime()));
            repair(repair);
        }
        Timing.pass(Duration.ofNanos(endNanos - System.nanoTime()));
    }

    private void repair(Repair repair) {
        singleton.noteDisturbance();
        repair.action().run();
        singleton.noteDisturbance();
    }

    /** Injects the first upcoming fault that is possible now. The others keep their turn. */
    private void injectNext() {
        if (upcoming.isEmpty()) {
            upcoming.addAll(shuffled(List.of(Kind.values())));
        }
        for (Kind kind : upcoming) {
            if (inject(kind)) {
                upcoming.remove(kind);
                counts.merge(kind, 1, Integer::sum);
                return;
            }
        }
    }

    private boolean inject(Kind kind) {
        return switch (kind) {
            case KILL -> kill();
            case LEAVE -> leave();
            case SCALE -> scale();
            case FREEZE -> freeze();
            case TWO_WAY, ONE_WAY, BRIDGE -> partition(kind);
        };
    }

    private boolean kill() {
        List<MemberHandle> victims = expendable();
        victims.forEach(victim -> {
            cluster.report("kill " + victim);
            victim.kill();
            restartLater(victim);
        });
        return !victims.isEmpty();
    }

    private boolean leave() {
        Optional<MemberHandle> victim = startLeave();
        victim.ifPresent(this::restartLater);
        return victim.isPresent();
    }

    private boolean scale() {
        int size = HOSTS.size() - freeHosts.size();
        if (size < MAX_MEMBERS && (size == MIN_MEMBERS || random.nextBoolean())) {
            start(freeHosts.remove());
            return true;
        }
        Optional<MemberHandle> victim = startLeave();
        victim.ifPresent(member -> freeHosts.add(member.host()));
        return victim.isPresent();
    }

    private Optional<MemberHandle> startLeave() {
        Optional<MemberHandle> victim =
                expendable().stream().filter(member -> !member.isFrozen()).findFirst();
        victim.ifPresent(member -> {
            cluster.report("graceful leave of " + member);
            member.leave();
        });
        return victim;
    }

    /** Restarts a member at its address, or replaces it by one at another address. */
    private void restartLater(MemberHandle victim) {
        boolean moves = random.nextBoolean();
        repairLater(0, () -> {
            if (moves) {
                freeHosts.add(victim.host());
            }
            start(moves ? freeHosts.remove() : victim.host());
        });
    }

    private void start(int host) {
        cluster.all().stream().filter(member -> member.host() == host).forEach(MemberHandle::awaitEndNanos);
        MemberHandle member = cluster.start(host);
        cluster.report("start " + member);
        workload.add(member);
        singleton.deploy(member);
    }

    private boolean freeze() {
        Optional<MemberHandle> victim = target().filter(member -> !member.isFrozen());
        victim.ifPresent(member -> {
            cluster.report("freeze " + member);
            member.freeze();
            repairLater(200, () -> {
                cluster.report("resume " + member);
                member.resume();
            });
        });
        return victim.isPresent();
    }

    /** Separates a target and some random hosts from the others. Unused hosts take sides too, so members can start in a partition. */
    private boolean partition(Kind kind) {
        Optional<MemberHandle> target = target();
        List<MemberHandle> others = shuffled(cluster.running());
        target.ifPresent(others::remove);
        if (target.isEmpty() || others.size() < 2) {
            return false;
        }
        List<Integer> inside = new ArrayList<>(List.of(target.get().host()));
        List<Integer> outside = new ArrayList<>(List.of(others.get(0).host()));
        for (int host : HOSTS) {
            boolean isBridge = kind == Kind.BRIDGE && host == others.get(1).host();
            if (!isBridge && !inside.contains(host) && !outside.contains(host)) {
                (random.nextInt(4) == 0 ? inside : outside).add(host);
            }
        }
        boolean outbound = random.nextBoolean();
        Partition partition = new Partition(
                outbound ? inside : outside, outbound ? outside : inside, kind == Kind.ONE_WAY, random.nextBoolean());
        cluster.report(kind + " " + partition);
        long beginNanos = System.nanoTime();
        partitions.add(partition);
        cluster.network().setPartitions(partitions);
        repairLater(1_000, () -> {
            cluster.report("heal " + partition);
            partitions.remove(partition);
            cluster.network().setPartitions(partitions);
            singleton.noteHealing(beginNanos);
        });
        return true;
    }

    /** Chooses the leader, the holder of the long lock or the singleton, or any member. */
    private Optional<MemberHandle> target() {
        Optional<MemberHandle> preferred = switch (random.nextInt(7)) {
            case 0, 1 -> leader();
            case 2, 3 -> workload.longLockHolder();
            case 4, 5 -> singleton.latest().map(SingletonHistory.Run::member);
            default -> Optional.empty();
        };
        return preferred
                .filter(member -> !member.isStopped())
                .or(() -> shuffled(cluster.running()).stream().findFirst());
    }

    /**
     * Returns members that can end at once without taking the quorum, judged by the leader's actual voters.
     *
     * <p>All of at least three voters must be running, and the leader must just have committed a write, which rules out a deposed
     * leader's view. The result is then one voter, or up to two other members. A voter and another member would be too many,
     * because the other one may be a learner that is being promoted.
     */
    private List<MemberHandle> expendable() {
        boolean settled = cluster.all().stream()
                .filter(MemberHandle::isStopped)
                .allMatch(
                        member -> member.hasEnded() && Timing.secondsSince(member.awaitEndNanos()) > PROMOTION_SECONDS);
        MemberHandle leader = settled ? leader().orElse(null) : null;
        if (leader == null || leader.perform(Operation.Kind.ADD, "probe", 1, 0).failure() != null) {
            return List.of();
        }
        MemberHandle.Status status = leader.status();
        List<MemberHandle> ready = shuffled(
                cluster.running().stream().filter(MemberHandle::isReady).toList());
        List<MemberHandle> voters = ready.stream()
                .filter(member -> status.voters().contains(member.nodeId()))
                .toList();
        if (!leader.nodeId().equals(status.leader())
                || voters.size() < 3
                || voters.size() < status.voters().size()) {
            return List.of();
        }
        List<MemberHandle> others = ready.stream()
                .filter(member -> !voters.contains(member))
                .limit(2)
                .toList();
        cluster.report("leader " + leader + ", voters " + voters);
        return switch (random.nextInt(4)) {
            case 0 -> List.of(leader);
            case 1 -> others.isEmpty() ? List.of(leader) : others;
            default -> List.of(voters.get(0));
        };
    }

    private Optional<MemberHandle> leader() {
        return cluster.running().stream()
                .filter(member -> member.isReady() && !member.isFrozen())
                .filter(member -> {
                    MemberHandle.Status status = member.status();
                    return status.trouble() == null && member.nodeId().equals(status.leader());
                })
                .findFirst();
    }

    private void repairLater(int minMillis, Runnable action) {
        repairs.add(new Repair(afterMillis(random.nextInt(minMillis, MAX_FAULT_MILLIS)), action));
    }

    private static long afterMillis(int millis) {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private <T> List<T> shuffled(List<T> items) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, random);
        return copy;
    }
}
