/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.EngineCounter;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.simulator.internal.law.LawBook;
import io.gossip.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Runs a scenario as a discrete-event simulation, with one engine per member, on one thread and in virtual time.
 *
 * <p>The engines are the production engines, and they exchange real datagrams. Every random choice derives from the
 * scenario's random seed, so a scenario always produces the same result.
 *
 * <p><b>Threads:</b> a run uses only the calling thread. Several threads can run scenarios concurrently.
 */
public final class Simulation {
    private final SimulatedClusterDriver cluster;
    private final ExpectationChecker expectations;
    private final long endNanos;
    private final long quietNanos;
    private int sampleCursor;

    private Simulation(Scenario scenario) {
        this.cluster = new SimulatedClusterDriver(scenario);
        this.expectations = new ExpectationChecker(cluster);
        this.endNanos = scenario.duration().toNanos();
        this.quietNanos = scenario.quietFrom().toNanos();
    }

    /**
     * Runs a scenario to its end. Violations are returned in the result and are not thrown.
     *
     * @return the result of the run
     */
    public static RunResult run(Scenario scenario) {
        return new Simulation(scenario).run();
    }

    private RunResult run() {
        new ScenarioActionRunner(cluster).planAll();
        expectations.planAll();
        planSamples();
        while (cluster.queue.nextNanos() <= endNanos && !isOver()) {
            cluster.queue.take();
            cluster.nowNanos = cluster.queue.timeNanos();
            cluster.invariants.now(cluster.nowNanos);
            dispatch(cluster.queue.code());
        }
        cluster.nowNanos = isOver() ? cluster.nowNanos : endNanos;
        cluster.invariants.now(cluster.nowNanos);
        return result();
    }

    private boolean isOver() {
        return cluster.scenario.endsEarly() && !expectations.isOpen() && cluster.nowNanos > quietNanos;
    }

    private void dispatch(long code) {
        SimulatedMember member = cluster.members[ScheduledEventEncoding.member(code)];
        int detail = ScheduledEventEncoding.detail(code);
        switch (ScheduledEventEncoding.kind(code)) {
            case START -> cluster.start(member, false);
            case ROUND -> cluster.round(member, detail);
            case PUSH -> cluster.push(member, detail);
            case DELIVER -> {
                if (member.moves == detail) {
                    cluster.deliver(member, (SimulatedDatagram) Objects.requireNonNull(cluster.queue.payload()));
                }
            }
            case RESUME -> {
                if (member.run == detail) {
                    cluster.resume(member);
                }
            }
            case DRAIN -> cluster.drain(member, detail);
            case STOP -> {
                if (member.run == detail) {
                    cluster.stop(member);
                }
            }
            case TASK -> ((Runnable) Objects.requireNonNull(cluster.queue.payload())).run();
        }
    }

    // Sampling

    private void planSamples() {
        long bucketNanos = cluster.statistics.bucketNanos;
        for (int bucket = 0; bucket < cluster.statistics.bytesPerBucket.length; bucket++) {
            int index = bucket;
            long at = Math.min(endNanos, (bucket + 1) * bucketNanos - 1);
            cluster.planTask(at, () -> sample(index));
        }
    }

    private void sample(int bucket) {
        long seen = 0;
        int observers = 0;
        int stride = Math.max(1, cluster.scenario.members() / 50);
        for (int number = 1; number < cluster.members.length; number += stride) {
            SimulatedMember member = cluster.members[number];
            if (member.isStaying()) {
                seen += Objects.requireNonNull(cluster.with(member, ClusterAccess::liveNodes))
                        .size();
                observers++;
            }
        }
        cluster.statistics.liveSeenPerBucket[bucket] = observers == 0 ? 0 : (double) seen / observers;
        cluster.statistics.runningPerBucket[bucket] = cluster.statistics.running;
        cluster.statistics.completedBuckets = bucket + 1;
        int samples = cluster.scenario.members() <= 64 ? cluster.scenario.members() : 4;
        for (int i = 0; i < samples; i++) {
            sampleNextWatched();
        }
        cluster.reviewWaivers();
    }

    private void sampleNextWatched() {
        for (int tries = 1; tries < cluster.members.length; tries++) {
            sampleCursor = sampleCursor % (cluster.members.length - 1) + 1;
            if (cluster.invariants.isWatched(sampleCursor)) {
                sample(cluster.members[sampleCursor]);
                return;
            }
        }
    }

    private void sample(SimulatedMember member) {
        if (member.isRunning()) {
            ClusterSnapshot snapshot = Objects.requireNonNull(cluster.with(member, ClusterAccess::snapshot));
            EngineStats stats = Objects.requireNonNull(cluster.with(member, ClusterAccess::stats));
            cluster.invariants.sampled(member.number, snapshot, stats);
            cluster.invariants.bounded(member.engine().config(), stats);
        }
    }

    // The result

    private RunResult result() {
        for (SimulatedMember member : cluster.members) {
            if (member.number > 0 && cluster.invariants.isWatched(member.number)) {
                sample(member);
            }
        }
        RunStatisticsCollector statistics = cluster.statistics;
        LawBook invariants = cluster.invariants;
        RunResult.Totals totals = totals(statistics);
        return new RunResult(
                cluster.scenario,
                invariants.violations(),
                invariants.count(),
                invariants.excusedCount(),
                "%016x".formatted(statistics.fingerprint),
                totals,
                cluster.nowNanos / 1e9,
                expectations.convergedSeconds(),
                statistics.detectionNanos.stream().sorted().map(n -> n / 1e9).toList(),
                statistics.accusations,
                statistics.spreads(),
                series(statistics),
                invariants.waiverTotals());
    }

    private RunResult.Totals totals(RunStatisticsCollector statistics) {
        long resets = 0;
        long renumberings = 0;
        long partial = 0;
        int digestBytes = 0;
        long stateBytes = 0;
        for (SimulatedMember member : cluster.members) {
            if (member.isRunning()) {
                EngineStats stats = Objects.requireNonNull(cluster.with(member, ClusterAccess::stats));
                resets += stats.count(EngineCounter.RESETS);
                renumberings += stats.count(EngineCounter.RENUMBERINGS);
                partial += stats.count(EngineCounter.DIGESTS_PARTIAL);
                digestBytes = Math.max(digestBytes, stats.digestBytes());
                stateBytes = Math.max(stateBytes, stats.stateBytes());
            }
        }
        return new RunResult.Totals(
                statistics.datagrams,
                statistics.bytes,
                statistics.lost,
                statistics.overflowed,
                statistics.largestDatagram,
                statistics.events,
                statistics.falseDeaths,
                statistics.running,
                resets,
                renumberings,
                partial,
                digestBytes,
                stateBytes);
    }

    private static RunResult.Series series(RunStatisticsCollector statistics) {
        double seconds = statistics.bucketNanos / 1e9;
        List<Double> bytes = new ArrayList<>();
        List<Double> datagrams = new ArrayList<>();
        List<Double> live = new ArrayList<>();
        List<Double> running = new ArrayList<>();
        for (int i = 0; i < statistics.completedBuckets; i++) {
            double memberSeconds = Math.max(1, statistics.runningPerBucket[i]) * seconds;
            bytes.add(statistics.bytesPerBucket[i] / memberSeconds);
            datagrams.add(statistics.datagramsPerBucket[i] / memberSeconds);
            live.add(statistics.liveSeenPerBucket[i]);
            running.add((double) statistics.runningPerBucket[i]);
        }
        return new RunResult.Series(seconds, bytes, datagrams, live, running);
    }
}
