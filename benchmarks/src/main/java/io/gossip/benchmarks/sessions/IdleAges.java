/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures the idle CPU time of two sides when they are young, and again when the JIT compiler has had time to compile their
 * periodic work. Both clusters run at once, and get no requests after they are filled.
 */
final class IdleAges {
    private IdleAges() {}

    /** Returns a Markdown table. */
    static String run(RunSettings settings) throws IOException {
        Side own = settings.sides().get(0);
        Side other = settings.sides().get(1);
        Deadline deadline = new Deadline(settings.timeLimitSeconds() + settings.idleAgeSeconds());
        try (SessionCluster first = new SessionCluster(own, 0, settings, deadline);
                SessionCluster second = new SessionCluster(other, 0, settings, deadline)) {
            List<SessionCluster> clusters = List.of(first, second);
            first.start();
            second.start();
            clusters.forEach(cluster -> cluster.share(settings.entries(), SessionServerProcess::fill));
            clusters.forEach(SessionCluster::awaitStable);
            long idleNanos = System.nanoTime();
            List<String> lines = new ArrayList<>();
            lines.add("| CPU time of an idle member, share of one core | " + own.title() + " | " + other.title()
                    + " | ratio |");
            lines.add("| --- | --- | --- | --- |");
            lines.add(row(IdleCpu.measure(clusters, settings, deadline), idleNanos, settings));
            deadline.pollUntil(Duration.ofSeconds(1), () -> secondsSince(idleNanos) >= settings.idleAgeSeconds());
            lines.add(row(
                    IdleCpu.during(Duration.ofSeconds(settings.idleSeconds()), clusters, deadline),
                    idleNanos,
                    settings));
            for (SessionCluster cluster : clusters) {
                if (!cluster.members().stream().allMatch(member -> member.clusterSize() == settings.members())
                        || cluster.members().get(0).entries() != settings.entries()) {
                    throw new IllegalStateException(
                            "A cluster has lost members or entries, see " + BenchmarkPaths.LOGS);
                }
            }
            return String.join("\n", lines) + "\n";
        }
    }

    private static String row(List<Double> percents, long idleNanos, RunSettings settings) {
        return String.format(
                Locale.ROOT,
                "| after %d idle seconds | %.2f %% | %.2f %% | %.2f |",
                secondsSince(idleNanos) - settings.idleSeconds(),
                percents.get(0),
                percents.get(1),
                percents.get(0) / percents.get(1));
    }

    private static long secondsSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos).toSeconds();
    }
}
