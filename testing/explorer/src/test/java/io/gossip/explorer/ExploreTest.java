/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ExploreTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private int explore(String arguments) {
        return Explore.run(List.of(arguments.split(" ", -1)), new PrintStream(output, true, StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ten",
                "-1",
                "1 x",
                "1 2 3",
                "1 --jobs=0",
                "1 --seeds=",
                "1 --skip=x",
                "1 --verticles --disks",
                "--verbose",
                "1 99999999999999999999"
            })
    void rejectsWrongArguments(String arguments) {
        assertThat(explore(arguments)).isEqualTo(2);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("Usage");
    }

    @Test
    void runsOneSeedAndSumsItUp() {
        assertThat(explore("0 0 --seeds=1 --skip=0,1 --jobs=1 --fail-fast --verbose"))
                .isZero();
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("passed seed 2", "virtual hours", "BLOCK_PEER_PORT", "1 passed, 0 failed");
    }

    @Test
    void aSearchFallsShortIfItJudgesTooFewReadsOfOrdinaryScenarios() {
        Summary summary = new Summary();
        String exempt = Summary.READS + Summary.EXEMPT;
        summary.add(new Report(1, 1, 1, Map.of(Summary.READS, 1L, exempt, 9L), Map.of()));
        summary.add(new Report(2, 2, 1, Map.of(Summary.ORDINARY, 1L, Summary.READS, 80L, exempt, 20L), Map.of()));
        assertThat(summary.toString()).containsPattern("session reads +80 % of 100 +10 % of 10\n");
        assertThat(summary.shortfalls(false)).noneMatch(text -> text.contains(Summary.READS));

        summary.add(new Report(4, 4, 1, Map.of(Summary.ORDINARY, 1L, exempt, 1L), Map.of()));
        assertThat(summary.shortfalls(false)).anyMatch(text -> text.contains("79 % of 101 session reads"));
    }

    @Test
    void aSummaryListsTheForgivenHarm() {
        Summary summary = new Summary();

        summary.add(Report.of(
                Scenario.of(1, 2, Seeds.ALL).startAll().sleep(9_000).kill(1).kill(2)));

        assertThat(summary.toString())
                .containsPattern("LOST_CONSISTENT_DATA: NO_COPY_SURVIVED +- +[0-9]+ in 1\n")
                .contains("LOST_SESSION: LAST_COPY_CRASHED")
                .doesNotContain("TWO_HOLDERS");
    }

    @Test
    void aSummaryNamesTheFailedSeedsAndTheIdleCheckers() {
        Summary summary = new Summary();

        summary.add(Report.parse(new Report(7, -1, 1_000, Map.of("JOIN", 3L), Map.of("JOIN", "two\nlines")).toJson()));

        assertThat(summary.failingSeeds()).containsExactly(Map.entry("JOIN", new TreeSet<>(List.of(7L))));
        assertThat(summary.idleCheckers()).contains(Checker.QUORUM).doesNotContain(Checker.JOIN);
        assertThat(summary.toString()).endsWith("0 passed, 1 failed");
    }
}
