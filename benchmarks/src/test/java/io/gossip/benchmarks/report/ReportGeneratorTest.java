/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReportGeneratorTest {
    private static final Path ROOT = Path.of("..");
    private static final RecordedResult RESULT = RecordedResult.parse("example", """
            command: run
            machine: 2 cores
            date: 2026-01-01
            load average: 0.1
            commit: not recorded

            other output
            | | gossip | Other 1.0 |
            | --- | --- | --- |
            | start | 500 ms | 2.0 s |
            | rate | 1,000/s | 12,000/s |
            | range | 1 to 2 s | 3 s |
            """);

    private final ReportGenerator generator = new ReportGenerator(ROOT);

    @Test
    void pagesAndChartMatchTheRecordedResults() throws IOException {
        for (String page : ReportGenerator.PAGES) {
            assertThat(Files.readString(ROOT.resolve(page)))
                    .as("%s; run benchmarks/report to update it", page)
                    .isEqualTo(generator.page(page));
        }
        assertThat(Files.readString(ROOT.resolve(ReportGenerator.CHART)))
                .as("the chart; run benchmarks/report to update it")
                .isEqualTo(generator.chart());
    }

    @Test
    void pagesShowEachResultOnce() throws IOException {
        String pages = ReportGenerator.PAGES.stream().map(generator::page).collect(Collectors.joining());
        try (Stream<Path> files = Files.list(ROOT.resolve(ReportGenerator.RESULTS))) {
            List<String> names = files.map(file -> file.getFileName().toString().replace(".txt", ""))
                    .toList();
            assertThat(names)
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(pages).containsOnlyOnce("<!-- results: " + name + " -->"));
        }
    }

    @Test
    void showsTheCommandTheTableAndTheKnownConditions() {
        assertThat(RESULT.toMarkdown())
                .contains("```sh\nrun\n```", "| start | 500 ms | 2.0 s |", "*2026-01-01; 2 cores; load average 0.1.*")
                .doesNotContain("other output");
    }

    @Test
    void leavesOutEarlierReleasesButKeepsOtherSystems() {
        RecordedResult result = RecordedResult.parse("releases", """
                command: run
                machine: 2 cores
                date: 2026-01-01
                load average: not recorded
                commit: not recorded
                note: Release 0.9.0 ran once. Medians of 3 runs.

                | | gossip | release 0.9.0, V0 | 0.9.0 | other 0.7.0 | gossip / 0.9.0 |
                | --- | --- | --- | --- | --- | --- |
                | V2 (0.9.0 in V0) | 1 | 2 | 3 | 4 | 5 |
                """);

        assertThat(result.withoutEarlierReleases().toMarkdown()).endsWith("""
                | | gossip | other 0.7.0 |
                | --- | --- | --- |
                | V2 | 1 | 4 |

                *2026-01-01; 2 cores. Medians of 3 runs.*
                """);
    }

    @Test
    void showsBothValuesAndHighlightsThoseOfABetterSystem() {
        assertThat(headline("start", "lower").toValuesRow()).endsWith("| 500 ms | Other: 2.0 s |\n");
        assertThat(headline("rate", "higher").toValuesRow()).endsWith("| 1,000/s | Other: **12,000/s** |\n");
    }

    @Test
    void omitsRowsAndColumnsByTheirLabels() {
        assertThat(RESULT.without(List.of("rate", "gossip")).table())
                .hasSize(RESULT.table().size() - 1)
                .contains("| start | 2.0 s |");
    }

    @Test
    void comparesValuesInDifferentUnits() {
        assertThat(headline("start", "lower").toMarkdownRow()).endsWith("| 4.0 times better |\n");
    }

    @Test
    void highlightsALoss() {
        assertThat(headline("rate", "higher").toMarkdownRow()).endsWith("| **12 times worse** |\n");
    }

    @Test
    void rejectsAHeadlineWithoutASingleValue() {
        assertThatIllegalArgumentException().isThrownBy(() -> headline("range", "lower"));
        assertThatIllegalArgumentException().isThrownBy(() -> headline("missing", "lower"));
    }

    private static Headline headline(String row, String better) {
        return Headline.parse(
                String.join("\t", "label", "anchor", "example", row, "gossip", "Other", better), name -> RESULT);
    }
}
