/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.WriteResult;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.simulator.internal.text.ValueText;
import io.gossip.simulator.run.ScheduledEventEncoding.Kind;
import io.gossip.simulator.scenario.Action;
import io.gossip.simulator.scenario.MemberSet;
import io.gossip.simulator.scenario.Rollout;
import io.gossip.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Performs the actions of a scenario at their scheduled times. */
final class ScenarioActionRunner {
    private final SimulatedClusterDriver cluster;
    private final RandomGenerator random;

    ScenarioActionRunner(SimulatedClusterDriver cluster) {
        this.cluster = cluster;
        this.random = cluster.random(4, 0);
    }

    void planAll() {
        long startEvery = cluster.scenario.startEvery().toNanos();
        for (int number = 1; number < cluster.members.length; number++) {
            cluster.plan((number - 1) * startEvery, Kind.START, cluster.members[number], 0);
        }
        for (Scenario.Step step : cluster.scenario.steps()) {
            cluster.planTask(step.at().toNanos(), () -> perform(step.action()));
        }
        cluster.scenario.engine().rollout().ifPresent(this::plan);
    }

    private void plan(Rollout rollout) {
        List<SimulatedMember> waiting = new ArrayList<>();
        forEachMember(rollout.who(), waiting::add);
        int count = waiting.size();
        for (int i = 0; i < count; i++) {
            SimulatedMember member = waiting.remove(random.nextInt(waiting.size()));
            cluster.planTask(
                    rollout.at().toNanos() + rollout.lasts().toNanos() / count * i, () -> cluster.replace(member));
        }
    }

    private void perform(Action action) {
        switch (action) {
            case Action.Write a -> forEachRunning(a.who(), m -> write(m, a));
            case Action.Delete a -> forEachRunning(a.who(), m -> cluster.with(m, access -> access.delete(a.key())));
            case Action.Writes a -> repeat(a.perSecond(), a.forHow(), () -> writeAtRandom(a.keys()));
            case Action.Await a -> forEachRunning(a.who(), m -> await(m, a.forHow()));
            case Action.Network a -> cluster.network.change(a.change());
            case Action.Partition a -> cluster.network.partition(a);
            case Action.Link a -> cluster.network.link(a);
            case Action.Heal _ -> cluster.network.heal();
            case Action.Crash a -> forEachRunning(a.who(), cluster::stop);
            case Action.Restart a -> {
                for (int number : a.who().numbers()) {
                    cluster.start(cluster.members[number], a.sameGeneration());
                }
            }
            case Action.Leave a -> forEachRunning(a.who(), cluster::leave);
            case Action.Pause a -> forEachRunning(a.who(), m -> pause(m, a.forHow()));
            case Action.Churn a -> churn(a);
            case Action.Hostile a -> {
                ForgedDatagramInjector attacker = new ForgedDatagramInjector(cluster, a.kind());
                repeat(a.perSecond(), a.forHow(), attacker::attack);
            }
            case Action.Drift a -> forEachMember(a.who(), m -> m.clock.drift(a.factor(), cluster.nowNanos));
            case Action.Jump a -> forEachMember(a.who(), m -> m.clock.jump(a.by().toNanos(), cluster.nowNanos));
            case Action.WallJump a -> forEachMember(a.who(), m -> m.clock.wallJump(a.by().toMillis()));
            case Action.Slow a -> forEachMember(a.who(), m -> slow(m, a));
            case Action.Forget a -> forEachRunning(a.who(), m -> cluster.with(m, ScenarioActionRunner::forgetDead));
        }
    }

    private void forEachRunning(MemberSet who, Consumer<SimulatedMember> task) {
        forEachMember(who, member -> {
            if (member.isRunning()) {
                task.accept(member);
            }
        });
    }

    private void forEachMember(MemberSet who, Consumer<SimulatedMember> task) {
        for (int number : who.numbers()) {
            task.accept(cluster.members[number]);
        }
    }

    private void write(SimulatedMember member, Action.Write write) {
        String value = ValueText.expand(write.key(), write.value());
        WriteResult result = cluster.with(
                member,
                access -> write.limited() ? access.setWithTtl(write.key(), value) : access.set(write.key(), value));
        if (result != null && result.version() != 0) {
            cluster.statistics.track(member.nodeId + " " + write.key(), member, result.version(), cluster.nowNanos);
        }
    }

    private void writeAtRandom(int keys) {
        SimulatedMember member = anyRunning();
        if (member == null || member.paused) {
            return;
        }
        String key = "k" + random.nextInt(keys);
        String value = "v" + random.nextInt(1_000);
        int dice = random.nextInt(10);
        cluster.with(member, access -> switch (dice) {
            case 0, 1 -> access.delete(key);
            case 2 -> access.setWithTtl(key, value);
            case 3 -> access.touch(key);
            case 4 -> access.deleteAfterTtl(key);
            default -> access.set(key, value);
        });
    }

    private void await(SimulatedMember member, Duration forHow) {
        ClusterSnapshot snapshot = member.paused ? null : cluster.with(member, ClusterAccess::snapshot);
        if (snapshot != null) {
            cluster.handle(member, cluster.invariants.awaits(snapshot, forHow));
        }
    }

    private @Nullable SimulatedMember anyRunning() {
        for (int attempt = 0; attempt < 20; attempt++) {
            SimulatedMember member = cluster.members[1 + random.nextInt(cluster.members.length - 1)];
            if (member.isStaying()) {
                return member;
            }
        }
        return null;
    }

    private void pause(SimulatedMember member, Duration forHow) {
        member.paused = true;
        cluster.plan(cluster.nowNanos + forHow.toNanos(), Kind.RESUME, member, member.run);
    }

    private static void slow(SimulatedMember member, Action.Slow slow) {
        member.datagramsPerSecond = slow.perSecond();
        member.queueLimit = slow.perSecond() == 0 ? SimulatedMember.SOCKET_BUFFER_DATAGRAMS : slow.queue();
        if (slow.perSecond() == 0) {
            member.inbox.clear();
        }
    }

    private static boolean forgetDead(ClusterAccess access) {
        access.deadNodes().forEach(access::remove);
        return true;
    }

    private void churn(Action.Churn churn) {
        BitSet spared = NetworkFaultModel.bits(churn.spared());
        BitSet down = new BitSet();
        long interval = cluster.scenario.engine().interval().toNanos();
        Runnable crash = () -> {
            SimulatedMember member = anyRunning();
            if (member != null && !spared.get(member.number) && !member.paused) {
                cluster.stop(member);
                down.set(member.number);
                int run = member.run;
                long later = cluster.nowNanos + interval + (long) (random.nextDouble() * 4 * interval);
                cluster.planTask(later, () -> restartIfDown(member, run, down));
            }
        };
        repeat(churn.perSecond(), churn.forHow(), crash);
        cluster.planTask(cluster.nowNanos + churn.forHow().toNanos(), () -> {
            for (int number : down.stream().toArray()) {
                restartIfDown(cluster.members[number], cluster.members[number].run, down);
            }
        });
    }

    private void restartIfDown(SimulatedMember member, int run, BitSet down) {
        if (down.get(member.number) && member.run == run && !member.isRunning()) {
            down.clear(member.number);
            cluster.start(member, false);
        }
    }

    /** Runs a task at a fixed rate for a duration. */
    private void repeat(double perSecond, Duration forHow, Runnable task) {
        long gap = Math.max(1, (long) (1e9 / perSecond));
        long end = cluster.nowNanos + forHow.toNanos();
        scheduleRepetition(gap, end, task);
    }

    private void scheduleRepetition(long gapNanos, long endNanos, Runnable task) {
        long at = cluster.nowNanos + gapNanos;
        if (at < endNanos) {
            cluster.planTask(at, () -> {
                task.run();
                scheduleRepetition(gapNanos, endNanos, task);
            });
        }
    }
}
