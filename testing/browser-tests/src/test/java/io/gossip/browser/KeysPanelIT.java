/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests that names are readable at every screen width, and that the form names the member it writes to. */
class KeysPanelIT {
    private static final String OWN = "server:127.0.0.1:11001-loyal-crow-nods";
    private static final String OTHER = "server:127.0.0.1:11002-merry-eagle-sails";
    private static final String LONG_KEY = "services/checkout/region-eu-central-1/replicas";

    /** A script that returns whether the last characters of an element's text are visible. */
    private static final String SHOWS_ITS_END = "const node = document.querySelector(arguments[0]);"
            + "if (!node) return false;"
            + "const end = document.createRange(); const text = node.lastChild; const length = text.textContent.length;"
            + "end.setStart(text, Math.max(0, length - 17)); end.setEnd(text, length);"
            + "const inner = end.getBoundingClientRect(); const outer = node.getBoundingClientRect();"
            + "return inner.width > 0 && inner.left >= outer.left && inner.right <= outer.right + 1"
            + " && inner.bottom <= outer.bottom + 1;";

    private static Browser browser;
    private static DashboardCluster cluster;

    @BeforeAll
    static void start() {
        browser = Browser.open();
        cluster = DashboardCluster.of(OWN, OTHER);
    }

    @AfterAll
    static void stop() {
        browser.close();
        cluster.close();
    }

    @BeforeEach
    void open() {
        browser.resize(1280, 1000);
        browser.openDashboard(cluster.member(0).httpPort());
        browser.awaitText("#member-view", OTHER);
    }

    @Test
    void keysHaveReadableNamesOnAPhone() {
        DashboardCluster.await(cluster.member(0).service().set(LONG_KEY, "3"));
        for (int width : new int[] {360, 600, 768}) {
            browser.resize(width, 800);
            browser.awaitText("td.c-key[title='" + LONG_KEY + "']", LONG_KEY);
            shows("td.c-key[title='" + LONG_KEY + "']");
            assertThat(browser.run("return document.documentElement.scrollWidth"))
                    .as("nothing is wider than the screen")
                    .isEqualTo((long) width);
        }
        browser.resize(360, 800);
        assertThat(browser.run(
                        "return document.querySelector(arguments[0]).scrollHeight"
                                + " <= document.querySelector(arguments[0]).clientHeight + 1",
                        "td.c-key[title='" + LONG_KEY + "']"))
                .as("the whole name is there")
                .isEqualTo(true);
    }

    @Test
    void aTruncatedNameKeepsItsEnd() {
        shows("#member-view button[value='" + OTHER + "']");
        assertThat((Long) browser.run("return document.querySelector('th.c-key').clientWidth"))
                .as("room for more than a few characters")
                .isGreaterThan(200);
    }

    @Test
    void theFormNamesItsMemberAndTheListShowsWhatItSet() {
        browser.click("#member-view button[value='" + OTHER + "']");
        browser.await("the other member is chosen", () -> OTHER.equals(chosen()));
        assertThat(browser.text("#key-form-title")).isEqualTo("Set a key of " + OWN);
        browser.type("#key-prefix", "none like this");
        browser.awaitText("#keys-empty", "No key has this prefix");

        browser.type("#new-key", "team");
        browser.type("#new-value", "checkout" + Keys.ENTER);

        browser.awaitText("#key-view", "checkout");
        assertThat(chosen()).isEqualTo(OWN);
        assertThat(DashboardCluster.await(cluster.member(0).service().get("team"))
                        .value())
                .isEqualTo("checkout");
    }

    @Test
    void keysAndCompareAcceptTheNameThatTheTableShows() {
        DashboardCluster.await(cluster.member(1).service().set("owner", "the eagle"));
        browser.awaitText("#member-view button[value='" + OTHER + "']", "merry-eagle-sails");

        browser.type("#key-member", "merry-eagle-sails" + Keys.TAB);
        browser.awaitText("#key-view", "the eagle");

        browser.type("#compare-member", "merry-eagle-sails" + Keys.ENTER);
        browser.awaitText("#compare-tally", "2 members");

        browser.go("http://127.0.0.1:" + cluster.member(0).httpPort() + "/dashboard?member=merry-eagle-sails");
        browser.awaitText("#key-view", "the eagle");
    }

    @Test
    void aClickOnAMemberPutsItIntoCompare() {
        browser.click("#member-view button[value='" + OTHER + "']");
        browser.click("#compare-form [type=submit]");

        browser.awaitText("#compare-tally", "2 members");
    }

    private static void shows(String selector) {
        browser.await("the end of " + selector, () -> (Boolean) browser.run(SHOWS_ITS_END, selector));
    }

    private static Object chosen() {
        return browser.run("return document.querySelector('#key-member').value");
    }
}
