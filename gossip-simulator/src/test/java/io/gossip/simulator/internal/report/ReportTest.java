/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.simulator.internal.law.LawBook;
import io.gossip.simulator.law.Violation;
import io.gossip.simulator.run.RunResult;
import io.gossip.simulator.run.Simulation;
import io.gossip.simulator.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the text, JSON and HTML reports. */
class ReportTest {
    private static final RunResult RESULT = Simulation.run(Scenario.parse("""
            scenario report
            about reads "well" & <safely>
            members 6
            interval 100ms
            detector 8 500ms
            at 3s write 2 color red
            at 5s crash 6
            at 5s expect 1-5 sees-dead 6 within 8s
            at 6s expect 1-5 reads 2 color value blue within 1s
            """));

    @Test
    void summaryListsViolationsAndMeasurements() {
        assertThat(SummaryText.of(RESULT))
                .startsWith("report: INVARIANTS VIOLATED\n")
                .contains("violated: expectation at 7.000 s: members 1-5 read color of 2: ")
                .contains("An 'expect' line was not met")
                .doesNotContain("bug")
                .contains("'n2 color' at 3.0 s: reached 50 % of members after")
                .contains("crash detection took");
        assertThat(SummaryText.oneLine(RESULT)).startsWith("report ").contains("VIOLATED");
    }

    @Test
    void summaryAsksForABugReportIfAnEngineViolatesAnInvariant() {
        RunResult failed = new RunResult(
                RESULT.scenario(),
                List.of(new Violation(LawBook.TOTAL, 0, "threw")),
                1,
                0,
                RESULT.fingerprint(),
                RESULT.totals(),
                RESULT.virtualSeconds(),
                RESULT.convergedSeconds(),
                List.of(),
                List.of(),
                List.of(),
                RESULT.series(),
                RESULT.waiverTotals());

        assertThat(SummaryText.of(failed))
                .contains("Known limits", "please report it")
                .doesNotContain("'expect' line");
    }

    @Test
    void jsonListsViolationsAndMeasurements() {
        assertThat(JsonReport.of(RESULT))
                .startsWith("{\"scenario\":\"report\",\"about\":\"reads \\\"well\\\" & <safely>\"")
                .contains("\"passed\":false", "\"law\":\"expectation\"", "\"detection_seconds\":[")
                .contains("\"converged_seconds\":null")
                .endsWith("}")
                .doesNotContain("\n", ",,", "[,", "{,");
    }

    @Test
    void htmlIsEscapedAndSelfContained() {
        String page = HtmlReport.of(RESULT);
        assertThat(page)
                .contains("reads &quot;well&quot; &amp; &lt;safely&gt;", "<polyline", "Crash detection time")
                .doesNotContain("<script", "http:", "https:", "@import", "url(");
    }
}
