/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Runs the first random scenarios in two JVMs. Its name keeps it out of {@code mvn verify}, because it takes both cores for a minute.
 * {@code .ci/run} selects it.
 */
class FixedSeeds {
    /** The seeds that the list of open faults covers. */
    private static final int LISTED = 12;

    private static final int SEEDS = Integer.getInteger("gossip.seeds", LISTED);

    private static SortedMap<Long, Report> run(LongStream seeds) {
        SortedMap<Long, Report> reports = new TreeMap<>();
        try (Worker worker = new Worker()) {
            seeds.forEach(seed -> reports.put(seed, worker.run(seed)));
        }
        return reports;
    }

    @Test
    void giveTheSameTracesInTwoJvmsAndShowOnlyTheOpenFaults() throws IOException {
        // In the opposite order, so that whatever one run leaves behind in its JVM shows as a difference.
        CompletableFuture<SortedMap<Long, Report>> backwards = CompletableFuture.supplyAsync(
                () -> run(LongStream.range(0, SEEDS).map(index -> SEEDS - index)), task -> new Thread(task).start());
        SortedMap<Long, Report> reports = run(LongStream.rangeClosed(1, SEEDS));

        assertThat(reports.values())
                .filteredOn(report -> !report.equals(backwards.join().get(report.randomSeed())))
                .extracting(Report::randomSeed)
                .as("the seeds whose runs differ")
                .isEmpty();
        assertThat(reports.values().stream().map(Report::trace)).hasSize(SEEDS).doesNotHaveDuplicates();

        Summary summary = new Summary();
        reports.values().forEach(summary::add);
        System.out.println(summary.totals());
        assertThat(summary.idleCheckers()).isEmpty();
        assertThat(reports.headMap(LISTED + 1L).values().stream()
                        .flatMap(report -> report.violations().keySet().stream()
                                .map(checker -> report.randomSeed() + " " + checker)))
                .as("the violations, which '.ci/explore 0 SEED' explains")
                .containsExactlyInAnyOrderElementsOf(openFaults());
    }

    private static List<String> openFaults() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/open-faults.txt")).stream()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(line -> !line.isEmpty())
                .toList();
    }
}
