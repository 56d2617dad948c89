/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SessionReportTest {
    private final SideResult gossip = result(Side.GOSSIP, 12_000, 5);
    private final List<SideResult> results = List.of(
            gossip, result(Side.RELEASE, 11_000, 1), result(Side.INFINISPAN, 3_000, 8), result(Side.HAZELCAST, 600, 4));

    @Test
    void comparesEachRowWithItsBestPeerAndNeverWithTheRelease() {
        assertThat(new SessionReport(RunSettings.parse(), results).toMarkdown())
                .contains("| 12,000 | 11,000 | 3,000 | 600 | 4.00 | ratio of at least 4: met |")
                .contains("| 5.0 s | 1.0 s | 8.0 s | 4.0 s | 1.25 | ratio of at most 1: missed |");
    }

    @Test
    void meetsNoGoalWhenThisVersionFailed() {
        gossip.addFailure("3 requests failed");

        assertThat(new SessionReport(RunSettings.parse(), results).toMarkdown())
                .contains("gossip (failed)", "- gossip failed: 3 requests failed")
                .doesNotContain(": met");
    }

    @Test
    void meetsNoRatioGoalWithoutAPeer() {
        assertThat(new SessionReport(RunSettings.parse(), List.of(gossip, new SideResult(Side.HAZELCAST, "hazelcast")))
                        .toMarkdown())
                .contains("| 12,000 | – |  | ratio of at least 4: not measured |");
    }

    @Test
    void showsGoalsOnlyForTheDefaultSize() {
        assertThat(new SessionReport(RunSettings.parse("--members", "10"), results).toMarkdown())
                .doesNotContain("goal");
    }

    @Test
    void severalRunsGiveMediansButHideNoFault() {
        List<SideResult> runs = List.of(gossip, result(Side.GOSSIP, 1_000, 1), result(Side.GOSSIP, 11_000, 9));
        runs.forEach(run -> run.put(SessionMetric.ERRORS, 0));
        gossip.put(SessionMetric.ERRORS, 3);
        gossip.addFailure("3 requests failed");

        SideResult summary = SideResult.summary(runs);

        assertThat(summary.get(SessionMetric.REQUEST_RATE)).contains(11_000.0);
        assertThat(summary.get(SessionMetric.ERRORS)).contains(3.0);
        assertThat(summary.failures()).containsExactly("3 requests failed");
    }

    private static SideResult result(Side side, double requestsPerSecond, double joinSeconds) {
        SideResult result = new SideResult(side, side.id());
        result.put(SessionMetric.REQUEST_RATE, requestsPerSecond);
        result.put(SessionMetric.JOIN_TIME, joinSeconds);
        return result;
    }
}
