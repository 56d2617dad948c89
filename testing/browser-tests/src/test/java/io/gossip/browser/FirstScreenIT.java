/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static io.gossip.browser.DashboardCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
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

            member.report(NO_QUORUM);
            browser.awaitText("#verdict", "reports 1 problem");
            assertThat(browser.accessibilityViolations()).isEmpty();

            member.report(NO_QUORUM, NO_DATA);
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
}
