/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.RandomScenario;
import io.gossip.explorer.scenario.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Runs random scenarios: those of the listed seeds, and the first {@code gossip.seeds}. A second JVM repeats three of them, or all with
 * {@code -Dgossip.repeats=all}. The name keeps this class out of {@code mvn verify}, and {@code .ci/run} selects it.
 */
class FixedSeeds {
    private static final int FIRST_SEEDS = Integer.getInteger("gossip.seeds", 0);
    private static final int REPEATS = "all".equals(System.getProperty("gossip.repeats")) ? Integer.MAX_VALUE : 3;

    private static Map<Long, Report> run(Stream<Long> seeds) {
        try (Worker worker = new Worker(FIRST_SEEDS == 0, false)) {
            return seeds.collect(Collectors.toMap(seed -> seed, worker::run));
        }
    }

    @Test
    void giveTheSameTracesInTwoJvmsAndShowOnlyTheOpenFaults() throws IOException {
        Map<Long, Set<String>> listed = listedSeeds();
        Set<Long> seeds = new TreeSet<>(listed.keySet());
        LongStream.rangeClosed(1, FIRST_SEEDS)
                .filter(seed -> !RandomScenario.of(seed).has(Trait.SECRET))
                .forEach(seeds::add);

        // In the opposite order, so that whatever one run leaves behind in its JVM shows as a difference.
        CompletableFuture<Map<Long, Report>> backwards = CompletableFuture.supplyAsync(
                () -> run(seeds.stream().sorted(Comparator.reverseOrder()).limit(REPEATS)),
                task -> new Thread(task).start());
        Map<Long, Report> reports = run(seeds.stream());

        assertThat(backwards.join().keySet())
                .isNotEmpty()
                .filteredOn(seed ->
                        !Objects.equals(reports.get(seed), backwards.join().get(seed)))
                .as("the seeds whose runs differ")
                .isEmpty();
        assertThat(reports.values().stream().map(Report::trace)).doesNotHaveDuplicates();

        Summary summary = new Summary();
        reports.values().forEach(summary::add);
        System.out.println(summary.totals() + ", violations: " + summary.failingSeeds());
        assertThat(summary.shortfalls(false)).isEmpty();
        assertThat(Action.values())
                .filteredOn(Action::isFault)
                .allMatch(fault -> reports.values().stream()
                        .anyMatch(report -> report.counts().containsKey(fault.name())));
        listed.forEach((seed, open) -> assertThat(
                        Objects.requireNonNull(reports.get(seed)).violations().keySet())
                .as("the violations that '.ci/explore 0 %s' explains", seed)
                .isEqualTo(open));
    }

    private static Map<Long, Set<String>> listedSeeds() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/fixed-seeds.txt")).stream()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(line -> !line.isEmpty())
                .map(line -> List.of(line.split("\\s+", -1)))
                .collect(Collectors.toMap(
                        words -> Long.valueOf(words.get(0)), words -> Set.copyOf(words.subList(1, words.size()))));
    }
}
