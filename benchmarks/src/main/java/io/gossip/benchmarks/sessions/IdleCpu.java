/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.gossip.benchmarks.SteadyRate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures the CPU time of the members of a cluster that gets no requests. */
final class IdleCpu {
    private static final Duration SETTLING_PERIOD = Duration.ofSeconds(2);
    private static final int MAX_SETTLING_PERIODS = 30;

    /** After a load, the JIT compiler works in bursts for about half a minute. */
    private static final int STEADY_PERIODS = 8;

    /** The CPU time of a process counts in steps of 10 ms, in user mode and in kernel mode. */
    private static final long PROCESS_ERROR_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The times of the threads are exact. Only the time of the process includes the threads that have ended. */
    private record Reading(long processNanos, Map<Path, Long> threadNanos) {
        static Reading of(SessionServerProcess member) throws IOException {
            Map<Path, Long> threads = new HashMap<>();
            try (Stream<Path> tasks = Files.list(Path.of("/proc", Long.toString(member.pid()), "task"))) {
                for (Path task : tasks.toList()) {
                    try {
                        threads.put(
                                task,
                                Long.parseLong(Files.readString(task.resolve("schedstat"))
                                        .split(" ", -1)[0]));
                    } catch (IOException e) {
                        if (Files.exists(task)) {
                            throw e;
                        }
                    }
                }
            }
            return new Reading(member.cpuNanos(), threads);
        }

        long nanosSince(Reading before) {
            long threads = threadNanos.entrySet().stream()
                    .mapToLong(thread -> thread.getValue() - before.threadNanos.getOrDefault(thread.getKey(), 0L))
                    .sum();
            return Math.max(threads, processNanos - before.processNanos - PROCESS_ERROR_NANOS);
        }
    }

    private final List<SessionServerProcess> members;
    private final List<Reading> before = new ArrayList<>();
    private final long startNanos;

    private IdleCpu(SessionCluster cluster) throws IOException {
        members = cluster.members();
        for (SessionServerProcess member : members) {
            before.add(Reading.of(member));
        }
        startNanos = System.nanoTime();
    }

    private double percentPerMember() throws IOException {
        long elapsedNanos = System.nanoTime() - startNanos;
        long nanos = 0;
        for (int i = 0; i < members.size(); i++) {
            nanos += Reading.of(members.get(i)).nanosSince(before.get(i));
        }
        return 100.0 * nanos / elapsedNanos / members.size();
    }

    /**
     * Waits until the CPU time of no cluster is still falling, for at most 60 s, and then measures all at the same time.
     *
     * @return for each cluster, the mean CPU time of a member, in percent of one core
     */
    static List<Double> measure(List<SessionCluster> clusters, RunSettings settings, Deadline deadline)
            throws IOException {
        List<SteadyRate> rates =
                clusters.stream().map(cluster -> new SteadyRate(STEADY_PERIODS)).toList();
        for (int i = 0; i < MAX_SETTLING_PERIODS && !rates.stream().allMatch(SteadyRate::isSteady); i++) {
            List<Double> percents = during(SETTLING_PERIOD, clusters, deadline);
            for (int cluster = 0; cluster < clusters.size(); cluster++) {
                rates.get(cluster).add(1 / percents.get(cluster));
            }
        }
        return during(Duration.ofSeconds(settings.idleSeconds()), clusters, deadline);
    }

    static List<Double> during(Duration period, List<SessionCluster> clusters, Deadline deadline) throws IOException {
        List<IdleCpu> measurements = new ArrayList<>();
        for (SessionCluster cluster : clusters) {
            measurements.add(new IdleCpu(cluster));
        }
        deadline.sleep(period);
        List<Double> percents = new ArrayList<>();
        for (IdleCpu measurement : measurements) {
            percents.add(measurement.percentPerMember());
        }
        return percents;
    }
}
