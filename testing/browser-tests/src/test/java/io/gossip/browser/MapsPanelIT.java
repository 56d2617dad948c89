/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Ports;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.MapUsage;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The dashboard's panel for the cluster manager's maps. */
class MapsPanelIT {
    private static final String MARKUP = "<img src=x><i>carts</i>";
    private static final ClusterManagerStatus TROUBLED = new ClusterManagerStatus(
            List.of(
                    new Problem(Kind.MISSING_DATA, "The transfer from shop-2 has stalled"),
                    new Problem(Kind.LAGGING_MEMBERS, "<i>shop-3</i> did not acknowledge a write in time")),
            List.of(new MapUsage(MARKUP, 2, 900), new MapUsage("vertx-web.sessions", 40_000, 48 << 20)),
            (48 << 20) + 900,
            64 << 20,
            List.of("<i>shop-3</i>"),
            17,
            Map.of(Operation.WRITE, 2L));
    private static final ClusterManagerStatus EMPTY =
            new ClusterManagerStatus(List.of(), List.of(), 0, 64 << 20, List.of(), 0, Map.of());

    @Test
    void appearsWithAClusterManagerAndFollowsItsStatus() {
        try (DashboardCluster cluster = DashboardCluster.of("shop-1");
                Browser browser = Browser.open()) {
            browser.openDashboard(cluster.member(0).httpPort());
            browser.await(
                    "the first response",
                    () -> !browser.run(
                                    "return performance.getEntriesByType('resource').filter(r => r.name.endsWith('/maps')).length")
                            .equals(0L));
            assertThat(browser.find("#maps").isDisplayed()).isFalse();
            assertThat(browser.find("#maps-link").isDisplayed()).isFalse();

            Ports.setManager(cluster.member(0).server().node(), () -> TROUBLED);

            browser.awaitText("#maps-view", MARKUP);
            assertThat(browser.text("#maps-view")).contains("vertx-web.sessions", "40,000", "48.0 MiB", "900 B");
            assertThat(browser.text("#maps-tally")).isEqualTo("40,002 entries, 2 maps");
            assertThat(browser.text("#maps-usage")).isEqualTo("48.0 MiB of 64.0 MiB (75.0 %)");
            assertThat(browser.text("#maps-lagging")).isEqualTo("<i>shop-3</i>");
            assertThat(browser.text("#maps-facts")).contains("17", "write 2");
            browser.awaitText("#problems", "problem: ");
            assertThat(browser.text("#problems")).contains("problem: the transfer", "warning: <i>shop-3</i>");
            assertThat(browser.run("return document.querySelectorAll(':is(#maps, #problems) :is(img, i)').length"))
                    .isEqualTo(0L);
            assertThat(browser.accessibilityViolations()).isEmpty();
            browser.click("#maps-link");
            browser.screenshot("maps");

            Ports.setManager(cluster.member(0).server().node(), () -> EMPTY);

            browser.awaitNoText("#maps-view", MARKUP);
            browser.awaitNoText("#problems", "problem: ");
            assertThat(browser.text("#problems")).isEmpty();
            assertThat(browser.find("#maps-empty").isDisplayed()).isTrue();
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }
}
