/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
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
    @ValueSource(strings = {"", "ten", "-1", "1 x", "1 2 3", "1 99999999999999999999"})
    void rejectsWrongArguments(String arguments) {
        assertThat(explore(arguments)).isEqualTo(2);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("Usage");
    }

    @Test
    void runsOneSeedAndSumsItUp() {
        assertThat(explore("0 1")).isZero();
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("virtual hours", "BLOCK_PEER_PORT", "1 passed, 0 failed");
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
