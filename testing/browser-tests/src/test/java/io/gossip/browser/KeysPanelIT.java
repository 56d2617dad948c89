/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static io.gossip.browser.ScriptedNode.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.BusPicture;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests that names are readable at every screen width, and that keys and differences belong to the member that they name. */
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

    /** A script that returns whether an element of a table shows a part of its text. */
    private static final String SHOWS_TEXT = """
            const [selector, wanted] = arguments;
            const node = document.querySelector(selector);
            const range = document.createRange();
            const start = node.textContent.indexOf(wanted);
            range.setStart(node.firstChild, start);
            range.setEnd(node.firstChild, start + wanted.length);
            const inner = range.getBoundingClientRect();
            return inner.width > 0 && [node, node.closest('td'), node.closest('.viewport')]
              .map((outer) => outer.getBoundingClientRect()).every((outer) => inner.left >= outer.left && inner.right <= outer.right + 1);
            """;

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

    @Test
    void theDeadRowOfARestartedMemberShowsItsOwnKeys() {
        NodeIdentity self = identity(OWN, 2);
        try (ScriptedNode node = node(
                self,
                Map.of(),
                member(identity(OWN, 1), MemberState.DEAD, Map.of("run", "earlier", "gossip:hidden", "x")),
                member(self, MemberState.LIVE, Map.of("run", "successor")))) {
            browser.openDashboard(node.httpPort());
            browser.awaitText("#verdict", "This member");
            browser.awaitText("#key-view", "successor");

            browser.click("#member-view tr.dead button");

            browser.awaitText("#key-view", "earlier");
            assertThat(browser.text("#keys-tally")).isEqualTo("1 key");
            assertThat(browser.find("[aria-label='Edit run']").isDisplayed()).isFalse();
            browser.awaitText("#member-view tr:has([aria-current]) .c-state", "dead");
            assertThat(browser.text("#member-view tr.live [aria-current]")).isEmpty();

            browser.go((String) browser.run("return location.href"));
            browser.awaitText("#verdict", "This member");
            browser.awaitText("#key-view", "earlier");

            browser.click("#member-view tr.live button");
            browser.awaitText("#key-view", "successor");
            assertThat(browser.find("[aria-label='Edit run']").isDisplayed()).isTrue();
        }
    }

    @Test
    void keysThatFailedToLoadAreNotCountedAndAreLoadedAgain() {
        DashboardCluster.await(cluster.member(1).service().set("retried", "at last"));
        browser.awaitText("#keys-tally", "key");
        browser.execute("""
                window.send = window.fetch;
                window.fetch = (url, init) => url.pathname.endsWith('/keys') ? Promise.reject(new TypeError()) : send(url, init);
                """);

        browser.type("#key-member", OTHER + Keys.TAB);

        browser.awaitText("#keys-empty", "the node is unreachable");
        assertThat(browser.text("#keys-tally")).isEqualTo("not loaded");

        browser.execute("window.fetch = send");

        browser.awaitText("#key-view", "at last");
    }

    @Test
    void compareTrimsItsInputShowsNamesAndKeepsItsVersionsOnAPhone() {
        NodeIdentity own = identity(OWN, 2);
        NodeIdentity other = identity(OTHER, 1);
        String value = "a value that is far too long for the screen of a phone";
        try (ScriptedNode there = node(
                        other,
                        Map.of(),
                        member(identity(OWN, 1), MemberState.LIVE, Map.of()),
                        member(own, MemberState.LIVE, Map.of("motto", value)),
                        member(other, MemberState.LIVE, Map.of()));
                ScriptedNode here = node(
                        own,
                        Map.of("bus", busOf(own)),
                        member(identity(OWN, 1), MemberState.DEAD, Map.of()),
                        member(own, MemberState.LIVE, Map.of("all/" + LONG_KEY.repeat(3), "3", "motto", value)),
                        member(other, MemberState.LIVE, Map.of(ReservedKeys.HTTP, "127.0.0.1:" + there.httpPort())))) {
            String link = "#compare-view button[value='" + OWN + "']";
            browser.resize(390, 2_700);
            browser.openDashboard(here.httpPort());
            browser.awaitText("#agreement-note", "seen differently by merry-eagle-sails");

            browser.type("#compare-member", " merry-eagle-sails " + Keys.ENTER);

            browser.awaitText("#compare-tally", "members differ");
            assertThat(browser.text("#compare-view"))
                    .contains("merry-eagle-sails", "loyal-crow-nods · generation 1")
                    .doesNotContain("server:");
            assertThat(browser.text(link))
                    .as("the earlier generation has no link to the keys of its successor")
                    .isEqualTo("loyal-crow-nods · generation 2");
            showsVersions("#compare-view tr:has([value='" + OWN + "'])");

            browser.click(link);

            browser.awaitText("#compare-what", "Key of loyal-crow-nods");
            showsVersions("#compare-view tr:has([title=motto])");
            browser.screenshot("compare-narrow");
        }
    }

    @Test
    void anAddressKeepsBothEndsOnAPhoneAndAnyCutIsMarked() {
        NodeIdentity self = identity(OWN, 1);
        try (ScriptedNode node = node(self, Map.of("bus", busOf(self)), member(self, MemberState.LIVE, Map.of()))) {
            browser.resize(390, 800);
            browser.openDashboard(node.httpPort());

            shows("#bus-view td.c-what");
            assertThat(browser.run(SHOWS_TEXT, "#bus-view .head", "com.example"))
                    .isEqualTo(true);

            browser.execute("document.querySelector('#bus-view td.c-what').style.width = '10ch'");

            assertThat(browser.run(SHOWS_TEXT, "#bus-view .head", "co"))
                    .as("room for a letter and the ellipsis")
                    .isEqualTo(true);
        }
    }

    private static BusPicture busOf(NodeIdentity member) {
        String address = "com.example.shop.checkout.region-eu-central-1.orders.created";
        return new BusPicture(
                List.of(new BusPicture.Member(member, "127.0.0.1", 7_281)),
                new TreeMap<>(Map.of(address, Map.of(member, 2))),
                List.of());
    }

    private static NodeIdentity identity(String nodeId, long generation) {
        return new NodeIdentity(nodeId, generation, GossipAddress.parse("127.0.0.1:" + nodeId.split("[:-]", -1)[2]));
    }

    private static ScriptedNode node(NodeIdentity self, Map<String, Object> results, MemberSnapshot... members) {
        return new ScriptedNode(new ClusterSnapshot("shop", self, List.of(members), List.of()), List.of(), results);
    }

    private static void showsVersions(String row) {
        assertThat(browser.run(SHOWS_TEXT, row + " td:nth-child(2) button", "version 2"))
                .isEqualTo(true);
        assertThat(browser.run(SHOWS_TEXT, row + " td:nth-child(3) button", "version 1"))
                .isEqualTo(true);
    }

    private static void shows(String selector) {
        browser.await("the end of " + selector, () -> (Boolean) browser.run(SHOWS_ITS_END, selector));
    }

    private static Object chosen() {
        return browser.run("return document.querySelector('#key-member').value");
    }
}
