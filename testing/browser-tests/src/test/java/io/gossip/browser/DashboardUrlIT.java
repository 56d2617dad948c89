/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Tests the dashboard's shareable URL and its links, also behind a proxy. */
class DashboardUrlIT {
    private static Browser browser;
    private static DashboardCluster cluster;

    @BeforeAll
    static void start() {
        browser = Browser.open("--ignore-certificate-errors");
        cluster = DashboardCluster.of("shop-1", "shop-2", "ledger-1");
    }

    @AfterAll
    static void stop() {
        browser.close();
        cluster.close();
    }

    @Test
    void storesFiltersInTheUrlAndTheHistory() {
        browser.openDashboard(cluster.member(0).httpPort());
        browser.awaitText("#members-tally", "3 members");
        browser.type("#member-filter", "shop" + Keys.ENTER);
        browser.awaitText("#members-tally", "2 of 3");
        browser.click("#member-view button[value=shop-2]");
        browser.await("the URL has both", () -> address().endsWith("?find=shop&member=shop-2"));
        String passedOn = address();

        browser.back();
        browser.await("the former member", () -> "shop-1".equals(value("#key-member")));
        assertThat(value("#member-filter")).isEqualTo("shop");
        browser.back();
        browser.awaitText("#members-tally", "3 members");

        browser.go("about:blank");
        browser.go(passedOn);
        browser.awaitText("#members-tally", "2 of 3");
        browser.awaitText("#keys-tally", "1 key");
        assertThat(value("#key-member")).isEqualTo("shop-2");
    }

    @Test
    void linksToTheDashboardsOfOtherMembers() {
        browser.openDashboard(cluster.member(0).httpPort());

        browser.click("#member-view a[aria-label='dashboard of shop-2']");

        browser.awaitText("#self-id", "shop-2");
        assertThat(address()).isEqualTo("http://127.0.0.1:" + cluster.member(1).httpPort() + "/dashboard");
    }

    @Test
    void resumesAfterBackNavigation() {
        browser.openDashboard(cluster.member(2).httpPort());
        browser.click("a[href=docs]");
        browser.awaitText("#members pre", "/api/v1/members");
        DashboardCluster.await(cluster.member(2).service().set("meanwhile", "something"));

        browser.back();

        browser.awaitText("#event-view", "meanwhile = something");
        browser.awaitText("#key-view", "meanwhile");
    }

    @Test
    void worksBelowAPathOfAnHttpsProxy(@TempDir Path directory) {
        HttpsProxy proxy = new HttpsProxy(cluster.vertx(), cluster.member(0).httpPort(), directory);
        browser.go(proxy.url("/dashboard"));
        browser.awaitText("#connection-text", "Connected");
        browser.awaitText("#member-view", "ledger-1");
        browser.type("#new-key", "through");
        browser.type("#new-value", "the proxy" + Keys.ENTER);
        browser.awaitText("#key-view", "the proxy");
        browser.awaitText("#event-view", "through = the proxy");
        assertThat(browser.consoleErrors()).isEmpty();

        assertThat(browser.find("a[href=metrics]").getDomProperty("href")).isEqualTo(proxy.url("/metrics"));
        browser.click("a[href=docs]");

        browser.awaitText("#members pre", proxy.url("/api/v1/members"));
    }

    private static String address() {
        return (String) browser.run("return location.href");
    }

    private static Object value(String selector) {
        return browser.run("return document.querySelector(arguments[0]).value", selector);
    }
}
