/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static io.gossip.browser.DashboardCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.ClusterManagerStatusSupplier;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.internal.node.NodeInternals;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the part of the dashboard that is visible without scrolling: the health status comes first, and no panel is empty. */
class FirstScreenIT {
    private static final Problem NO_QUORUM = new Problem(Kind.GROUP_UNAVAILABLE, "No quorum. Start the voters");
    private static final Problem NO_DATA = new Problem(Kind.MISSING_DATA, "No data. Check the peer port");

    @Test
    void beginsWithTheVerdictAndCollapsesUnusedPanels() {
        try (DashboardCluster cluster = DashboardCluster.of("shop-1");
                Browser browser = Browser.open()) {
            DashboardCluster.Member member = cluster.member(0);
            await(member.service().withdrawService());
            browser.resize(1_280, 720);
            browser.openDashboard(member.httpPort());

            browser.awaitText("#verdict", "no problems");
            browser.await("the keys collapse", () -> browser.find("#keys-show").isDisplayed());
            assertThat(browser.find("#key-form").isDisplayed()).isFalse();
            assertThat(browser.find("#services").isDisplayed()).isFalse();
            assertThat(browser.accessibilityViolations()).isEmpty();

            report(member, NO_QUORUM);
            browser.awaitText("#verdict", "reports 1 problem");
            assertThat(browser.accessibilityViolations()).isEmpty();

            report(member, NO_QUORUM, NO_DATA);
            browser.awaitText("#verdict", "down, with 2 problems");
            assertThat(browser.text("#problems"))
                    .containsSubsequence("no data", "check the peer port", "no quorum", "start the voters");
            assertThat(browser.run("return document.querySelector('#health').getBoundingClientRect().bottom < 240"))
                    .isEqualTo(true);

            browser.click("#keys-show");
            assertThat(browser.find("#key-form").isDisplayed()).isTrue();
            await(member.service().setService("searcher", 1, null));
            browser.await("the service appears", () -> browser.find("#services").isDisplayed());
            assertThat(browser.consoleErrors()).isEmpty();

            await(member.server().close());
            browser.await("the verdict is gone", () -> !browser.find("#health").isDisplayed());
        }
    }

    /** The explorer's {@code HealthTest} causes each problem, and checks that the manual lists exactly these kinds. */
    @Test
    void showsEveryProblemExactlyAsTheDoctorDoes() {
        try (DashboardCluster cluster = DashboardCluster.of("shop-1");
                Browser browser = Browser.open()) {
            DashboardCluster.Member member = cluster.member(0);
            // The first round omits the kinds that hide the facts, or turn other problems into consequences.
            for (EnumSet<Kind> kinds : List.of(
                    EnumSet.complementOf(EnumSet.of(Kind.OFFLINE, Kind.LOOP_BLOCKED, Kind.LOOP_STOPPED)),
                    EnumSet.allOf(Kind.class))) {
                report(
                        member,
                        kinds.stream()
                                .map(kind -> new Problem(kind, "It has <" + kind + ">. Run 'gossip group status'"))
                                .toArray(Problem[]::new));
                browser.openPage(member.httpPort());
                browser.awaitText("#verdict", "down");

                assertThat(Doctor.onPage(browser))
                        .isEqualTo(Doctor.run(browser))
                        .contains(kinds.stream()
                                .map(kind -> ": it has <" + kind + ">\n")
                                .toList())
                        .contains("advice: run 'gossip group status --url http://127.0.0.1:" + member.httpPort() + "'");
            }
        }
    }

    private static void report(DashboardCluster.Member member, Problem... problems) {
        ClusterManagerStatus status =
                new ClusterManagerStatus(List.of(problems), List.of(), 0, 1 << 20, List.of(), List.of(), 0, Map.of());
        NodeInternals.of(member.server().node()).attach(ClusterManagerStatusSupplier.class, () -> status);
    }
}
