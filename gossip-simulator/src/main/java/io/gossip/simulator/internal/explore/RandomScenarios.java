/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.explore;

import io.gossip.core.wire.ProtocolVersion;
import io.gossip.simulator.internal.law.LawBook;
import io.gossip.simulator.scenario.Action;
import io.gossip.simulator.scenario.Action.Attack;
import io.gossip.simulator.scenario.EngineSettings;
import io.gossip.simulator.scenario.Expectation;
import io.gossip.simulator.scenario.MemberSet;
import io.gossip.simulator.scenario.NetworkSettings.Change;
import io.gossip.simulator.scenario.NetworkSettings.Latency;
import io.gossip.simulator.scenario.NetworkSettings.Loss;
import io.gossip.simulator.scenario.Scenario;
import io.gossip.simulator.scenario.ScenarioBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Generates random scenarios: a small cluster on an unreliable network, a period of faults and writes, and then a quiet
 * period in which the cluster must converge.
 *
 * <p>Member 1, the seed node, is running at the end, and all faults end before convergence is required. Any violation
 * therefore indicates a bug. Faults that reach a known limit of the protocol waive invariants only
 * {@linkplain ScenarioBuilder#excuseWhereAffected where they have an effect}.
 */
public final class RandomScenarios {
    private static final int FAULT_MILLIS = 25_000;
    private static final Duration CONVERGENCE_TIMEOUT = Duration.ofSeconds(40);
    private static final Duration LONG_CONVERGENCE_TIMEOUT = Duration.ofSeconds(150);
    private static final int SMALL_DATAGRAM_BYTES = 1_400;
    private static final int SMALL_STATE_BYTES = 3_000;

    private static final int FULL_DATAGRAM_BYTES = 65_507;
    private static final int BULK_KEYS = 24;

    private final RandomGenerator random;

    /** A separate generator, so that a random seed keeps producing the same faults. */
    private final RandomGenerator bulk;

    /** Another separate generator, for fragment loss and the large values that it affects. */
    private final RandomGenerator fragments;

    private final int members;
    private final boolean mayAuthenticate;
    private final ScenarioBuilder builder;
    private Duration tombstoneGrace = Duration.ZERO;
    private boolean hasForgeries;
    private boolean reusesGeneration;
    private boolean catchesUpSlowly;

    private RandomScenarios(long randomSeed) {
        this.random = new SplittableRandom(randomSeed);
        this.bulk = new SplittableRandom(randomSeed).split();
        this.fragments = new SplittableRandom(randomSeed).split().split();
        this.members = 2 + random.nextInt(random.nextInt(8) == 0 ? 20 : 7);
        this.builder = Scenario.builder("explored-" + Long.toUnsignedString(randomSeed))
                .members(members)
                .randomSeed(randomSeed);
        // A separate generator, so that a random seed keeps producing the same faults.
        RandomGenerator features = new SplittableRandom(~randomSeed);
        builder.rustLike(rustLike(features));
        if (features.nextInt(3) == 0) {
            builder.lifeLine(Duration.ofMillis(1 + features.nextInt(300)));
        }
        if (features.nextInt(12) == 0) {
            builder.at(Duration.ofSeconds(5), new Action.Hostile(Attack.ANSWER, 10, Duration.ofSeconds(10)));
        }
        mayAuthenticate = features.nextBoolean();
        for (int waits = features.nextBoolean() ? features.nextInt(8) : 0; waits > 0; waits--) {
            writeAndAwait(features);
        }
    }

    private MemberSet rustLike(RandomGenerator own) {
        List<MemberSet.Range> ranges = new ArrayList<>();
        if (own.nextInt(4) == 0) {
            ranges.add(new MemberSet.Range(1 + own.nextInt(members), members));
        }
        if (own.nextInt(4) == 0) {
            int single = 1 + own.nextInt(members);
            ranges.add(new MemberSet.Range(single, single));
        }
        return new MemberSet(ranges);
    }

    private void writeAndAwait(RandomGenerator own) {
        Duration at = Duration.ofMillis(own.nextInt(FAULT_MILLIS));
        MemberSet writer = MemberSet.of(1 + own.nextInt(members));
        if (own.nextBoolean()) {
            builder.at(at, new Action.Write(writer, "awaited", "at" + at.toMillis(), false));
        }
        builder.at(at, new Action.Await(writer, Duration.ofMillis(1 + own.nextInt(3_000))));
    }

    /**
     * Generates the scenario for a random seed.
     *
     * @return a scenario that depends only on the random seed
     */
    public static Scenario of(long randomSeed) {
        return new RandomScenarios(randomSeed).scenario();
    }

    private Scenario scenario() {
        settings();
        network();
        int faults = random.nextInt(10);
        for (int i = 0; i < faults; i++) {
            fault(Duration.ofMillis(random.nextInt(FAULT_MILLIS)));
        }
        endFaults();
        Scenario open = builder.build();
        return mayAuthenticate && allHaveTheSecret(open) ? builder.sealed(true).build() : open;
    }

    private static boolean allHaveTheSecret(Scenario scenario) {
        EngineSettings engine = scenario.engine();
        return engine.rustLike().equals(EngineSettings.DEFAULT.rustLike())
                && scenario.steps().stream().noneMatch(step -> step.action() instanceof Action.Hostile);
    }

    private void settings() {
        tombstoneGrace = Duration.ofMillis(pick(500, 3_000, 15_000, 600_000));
        builder.interval(Duration.ofMillis(pick(100, 200, 500)))
                .detector(8, Duration.ofMillis(pick(500, 1_000)))
                .protocol(List.of(ProtocolVersion.values()).get(pick(0, 1, 2, 2)))
                .startEvery(Duration.ofMillis(pick(0, 10, 300)));
        int keys = pick(0, 1, 5, 40);
        int valueBytes = pick(0, 10, 300);
        Duration deadNodeGrace = Duration.ofSeconds(pick(15, 60, 86_400));
        int datagramBytes = pick(SMALL_DATAGRAM_BYTES, 9_000, FULL_DATAGRAM_BYTES);
        builder.initialKeys(keys, valueBytes)
                .grace(tombstoneGrace, deadNodeGrace)
                .limits(datagramBytes, 10_000);
        catchesUpSlowly = datagramBytes == SMALL_DATAGRAM_BYTES && keys * valueBytes > SMALL_STATE_BYTES;
        if (datagramBytes == FULL_DATAGRAM_BYTES && members <= 8 && bulk.nextBoolean()) {
            exceedStateLimit();
        }
        if (datagramBytes > SMALL_DATAGRAM_BYTES && fragments.nextInt(3) == 0) {
            loseFragments();
        }
        if (random.nextInt(4) == 0) {
            builder.seedNodes(MemberSet.range(1, 1 + random.nextInt(Math.min(3, members))));
        }
    }

    /** Adds the loss of single fragments, and incompressible values of which some are larger than a packet. */
    private void loseFragments() {
        Loss loss = new Loss.PerFragment((1 + fragments.nextInt(25)) / 100.0, 1_500);
        builder.at(Duration.ofMillis(fragments.nextInt(FAULT_MILLIS / 4)), new Action.Network(new Change.ToLoss(loss)));
        for (int bursts = 1 + fragments.nextInt(3); bursts > 0; bursts--) {
            Duration at = Duration.ofMillis(fragments.nextInt(FAULT_MILLIS));
            MemberSet writer = MemberSet.of(1 + fragments.nextInt(members));
            for (int key = 0; key < BULK_KEYS; key++) {
                int bytes = 1 + fragments.nextInt(fragments.nextInt(4) == 0 ? 6_000 : 900);
                builder.at(at, new Action.Write(writer, "noise" + key, "random:" + bytes, false));
            }
        }
    }

    /** Adds writes that exceed the smallest state limit, and deletes them when the faults end. */
    private void exceedStateLimit() {
        builder.stateLimit(1 << 20);
        for (int bursts = 1 + bulk.nextInt(4); bursts > 0; bursts--) {
            Duration at = Duration.ofMillis(bulk.nextInt(FAULT_MILLIS));
            MemberSet writers = MemberSet.range(1 + bulk.nextInt(members), members);
            for (int key = bulk.nextInt(BULK_KEYS / 2); key < BULK_KEYS; key++) {
                int dice = bulk.nextInt(8);
                builder.at(
                        at,
                        dice == 0
                                ? new Action.Delete(writers, "bulk" + key)
                                : new Action.Write(
                                        writers, "bulk" + key, "x*" + (20_000 + bulk.nextInt(10_000)), dice == 1));
            }
        }
        for (int key = 0; key < BULK_KEYS; key++) {
            builder.at(Duration.ofMillis(FAULT_MILLIS), new Action.Delete(MemberSet.range(1, members), "bulk" + key));
        }
    }

    private void network() {
        if (random.nextBoolean()) {
            builder.network(new Change.ToLoss(loss()));
        }
        if (random.nextBoolean()) {
            builder.network(new Change.ToLatency(latency()));
        }
        if (random.nextInt(3) == 0) {
            builder.network(new Change.ToDuplicate(random.nextInt(30) / 100.0));
        }
        if (random.nextInt(3) == 0) {
            builder.network(new Change.ToReorder(random.nextInt(50) / 100.0, Duration.ofMillis(random.nextInt(800))));
        }
    }

    private Loss loss() {
        return random.nextBoolean()
                ? new Loss.Uniform(random.nextInt(50) / 100.0)
                : new Loss.Burst(
                        random.nextInt(20) / 100.0, (5 + random.nextInt(60)) / 100.0, random.nextInt(100) / 100.0);
    }

    private Latency latency() {
        Duration some = Duration.ofMillis(random.nextInt(60));
        return switch (random.nextInt(3)) {
            case 0 -> new Latency.Constant(some);
            case 1 -> new Latency.Uniform(some, some.plusMillis(random.nextInt(300)));
            default -> logNormal(some, random.nextInt(20) / 10.0);
        };
    }

    private Latency logNormal(Duration median, double sigma) {
        if (median.toMillis() * Math.exp(3 * sigma) > 1_000) {
            // A datagram that outlives its sender by seconds cannot be distinguished from that of a running member.
            builder.excuseWhereAffected(LawBook.NO_RESURRECTION_OF_MEMBERS);
        }
        return new Latency.LogNormal(median, sigma);
    }

    private void fault(Duration at) {
        switch (random.nextInt(18)) {
            case 0, 1, 2 ->
                builder.at(at, new Action.Writes(1 + random.nextInt(20), randomDuration(at), 1 + random.nextInt(6)));
            case 3 ->
                builder.at(at, new Action.Write(some(), "color", "red" + random.nextInt(5), random.nextBoolean()));
            case 4 -> builder.at(at, new Action.Delete(some(), "key" + (1 + random.nextInt(5))));
            case 5, 6 -> partition(at);
            case 7 -> builder.at(at, new Action.Link(some(), some(), (50 + random.nextInt(51)) / 100.0));
            case 8 -> builder.at(at, new Action.Crash(some()));
            case 9, 10 -> restart(at);
            case 11 -> leave(at);
            case 12 -> builder.at(at, new Action.Pause(some(), randomDuration(at)));
            case 13 -> clocks(at);
            case 14 -> slow(at);
            case 15 -> builder.at(at, new Action.Forget(some()));
            case 16 ->
                builder.at(at, new Action.Churn((1 + random.nextInt(10)) / 10.0, randomDuration(at), MemberSet.of(1)));
            default -> hostile(at);
        }
    }

    private void partition(Duration at) {
        int middle = 1 + random.nextInt(members - 1);
        builder.at(at, new Action.Partition(List.of(MemberSet.range(1, middle), MemberSet.range(middle + 1, members))));
    }

    private void restart(Duration at) {
        boolean same = random.nextInt(3) == 0;
        reusesGeneration |= same;
        if (same) {
            // If a member restarts with its old generation, and passes its old versions and heartbeats before a peer
            // shows them to it, it cannot know of its old keys. Other members cannot distinguish them from new ones.
            builder.excuseWhereAffected(LawBook.AGREEMENT_ON_KEYS);
        }
        builder.at(at, new Action.Restart(some(), same));
    }

    private void leave(Duration at) {
        if (members > 2) {
            builder.at(at, new Action.Leave(MemberSet.of(2 + random.nextInt(members - 1))));
        }
    }

    private void clocks(Duration at) {
        switch (random.nextInt(3)) {
            case 0 -> builder.at(at, new Action.Drift(some(), (8 + random.nextInt(5)) / 10.0));
            case 1 -> builder.at(at, new Action.Jump(some(), Duration.ofMillis(random.nextInt(20_000))));
            default -> builder.at(at, new Action.WallJump(some(), Duration.ofSeconds(random.nextInt(7_200) - 3_600)));
        }
    }

    private void slow(Duration at) {
        builder.at(at, new Action.Slow(some(), 5 + random.nextInt(60), 1 + random.nextInt(100)));
        // A slow member can process a queued datagram seconds after its sender has stopped.
        builder.excuseWhereAffected(LawBook.NO_RESURRECTION_OF_MEMBERS);
    }

    private void hostile(Duration at) {
        List<Attack> attacks = List.of(Attack.GARBAGE, Attack.MUTATE, Attack.SPOOF, Attack.INVENT, Attack.LIE);
        Attack attack = attacks.get(random.nextInt(attacks.size()));
        builder.at(at, new Action.Hostile(attack, 1 + random.nextInt(30), randomDuration(at)));
        if (attack == Attack.SPOOF || attack == Attack.LIE) {
            // The protocol does not authenticate senders, so members accept what is sent in another member's name.
            hasForgeries = true;
        }
        if (attack == Attack.MUTATE) {
            // A member accepts the keys of an unverified member from any address, because it may be behind NAT.
            builder.excuseWhereAffected(LawBook.NOTHING_OVERLOOKED)
                    .excuseWhereAffected(LawBook.NO_RESURRECTION_OF_KEYS)
                    .excuseWhereAffected(LawBook.AGREEMENT_ON_KEYS);
        }
        if (attack != Attack.GARBAGE) {
            builder.excuseWhereAffected(LawBook.OWN_STATE);
        }
    }

    private void endFaults() {
        Duration at = Duration.ofMillis(FAULT_MILLIS);
        builder.at(at, new Action.Heal())
                .at(at, new Action.Network(new Change.ToLoss(new Loss.Uniform(0))))
                .at(at, new Action.Network(new Change.ToLatency(new Latency.Constant(Duration.ofMillis(1)))))
                .at(at, new Action.Slow(MemberSet.range(1, members), 0, 0))
                .at(at, new Action.Restart(MemberSet.of(1), false));
        if (hasForgeries) {
            // Two members that have removed each other with forged heartbeats do not meet again, so nobody is removed
            // here. See the known limits in gossip-simulator/README.md.
            builder.grace(tombstoneGrace, Duration.ofHours(24))
                    .excuseWhereAffected(LawBook.NOTHING_OVERLOOKED)
                    .excuseWhereAffected(LawBook.CONFIRMED_IS_KNOWN)
                    .excuseWhereAffected(LawBook.NO_RESURRECTION_OF_KEYS)
                    .excuseWhereAffected(LawBook.AGREEMENT_ON_KEYS);
        }
        // A member renumbers its versions at most once a minute, and a forged heartbeat takes as long to be discarded.
        // A small datagram with the digest of twenty or more members has capacity for only a few entries.
        boolean takesLong = hasForgeries || reusesGeneration || catchesUpSlowly;
        builder.expect(new Expectation.Converged(takesLong ? LONG_CONVERGENCE_TIMEOUT : CONVERGENCE_TIMEOUT));
    }

    private Duration randomDuration(Duration at) {
        return Duration.ofMillis(Math.max(1, Math.min(random.nextInt(10_000), FAULT_MILLIS - 1 - at.toMillis())));
    }

    private MemberSet some() {
        int from = 1 + random.nextInt(members);
        return random.nextInt(3) > 0
                ? MemberSet.of(from)
                : MemberSet.range(from, from + random.nextInt(members - from + 1));
    }

    private int pick(int... values) {
        return values[random.nextInt(values.length)];
    }
}
