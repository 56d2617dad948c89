/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.engine.MemberVitals;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.web.internal.api.HostNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests the dashboard with many members. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargeClusterIT {
    private static final String WATCH = "window.longest = 0; window.tasks = 0;"
            + "new PerformanceObserver(list => list.getEntries().forEach(entry => {"
            + "  window.longest = Math.max(window.longest, entry.duration); window.tasks++;"
            + "})).observe({type: 'longtask', buffered: true});";

    private final Browser browser = Browser.open();

    @AfterEach
    void reset() {
        browser.reset();
    }

    @AfterAll
    void quit() {
        browser.close();
    }

    @Test
    void listsThreeDataMembersBefore97LiteOnes() {
        try (ScriptedNode node = workerAmongAHundred()) {
            browser.resize(1_280, 720);
            browser.openDashboard(node.httpPort());

            browser.awaitText("#live-note", "3 data, 97 lite");
            browser.awaitText("#verdict", "no problems");
            browser.awaitText("#member-view", "worker-3");
            assertThat(browser.text("#member-view tbody"))
                    .containsSubsequence("shop-0data", "shop-1data", "shop-2data", "worker-3lite", "worker-10lite");
            browser.awaitNoText("#member-view td.c-phi", "–");
            browser.screenshot("hundred");

            browser.resize(375, 740);
            browser.screenshot("hundred-phone");
            assertThat(browser.run("return document.documentElement.scrollWidth <= 375"))
                    .isEqualTo(true);
            assertThat(browser.run("return [...document.querySelectorAll('.tile .note')]"
                            + ".filter(note => note.scrollWidth > note.clientWidth).map(note => note.textContent)"))
                    .as("notes that are cut off")
                    .isEqualTo(List.of());

            browser.type("#member-filter", "data");
            browser.awaitText("#members-tally", "3 of 100");
            browser.type("#member-filter", "lite");
            browser.awaitText("#members-tally", "97 of 100");
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }

    /** The members have generated node ids, and those of the data members sort last. None has an HTTP address to contact. */
    private static ScriptedNode workerAmongAHundred() {
        List<MemberSnapshot> members = new ArrayList<>();
        List<MemberVitals> vitals = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            String address = "192.0.2." + (200 - i) + ":7280";
            NodeIdentity identity =
                    new NodeIdentity("server:" + address + "-calm-brave-otter", 1, GossipAddress.parse(address));
            Map<String, String> keys = new HashMap<>(Map.of(ReservedKeys.CAN, EventBusReservedKeys.LITE_CAPABILITY));
            keys.put(HostNames.KEY, (i < 3 ? "shop-" : "worker-") + i);
            keys.put(ReservedKeys.ZONE, "eu-west-1" + "abc".charAt(i % 3));
            if (i >= 3) {
                keys.put(ReservedKeys.LITE, "");
            }
            members.add(0, ScriptedNode.member(identity, MemberState.LIVE, keys));
            vitals.add(FakeLargeCluster.vitals(identity, i % 49));
        }
        NodeIdentity self = vitals.remove(99).identity();
        return new ScriptedNode(new ClusterSnapshot("shop", self, members, List.of()), vitals, Map.of());
    }

    @Test
    void staysUsableWith1000MembersAnd100000ChangingKeys() {
        try (FakeLargeCluster cluster = new FakeLargeCluster(1_000, 100_000)) {
            browser.resize(1_440, 1_040);
            browser.startCpuTimer();
            browser.openDashboard(cluster.httpPort());
            long opened = System.nanoTime();
            double busy = browser.cpuSeconds();
            browser.execute(WATCH);
            browser.awaitText("#live-count", "980");
            browser.awaitText("#keys-tally", "first 500");
            cluster.changeEvery(20);

            browser.awaitText("#event-view", "now");
            report(browser, "opened");
            scrollToTheEnd(browser, "member-view");
            browser.awaitText("#member-view", cluster.nodeId(999));
            for (int page = 0; page < 10; page++) {
                scrollToTheEnd(browser, "key-view");
                String expected = "first " + (page + 2) * 500;
                browser.await(
                        "page after page of keys",
                        () -> browser.text("#keys-tally").replace(",", "").contains(expected));
            }
            report(browser, "scrolled");
            browser.type("#key-prefix", "config/0999");
            browser.awaitText("#key-view", "config/099900");
            browser.awaitText("#keys-tally", "100 keys");
            browser.type("#member-filter", "server-0777");
            browser.awaitText("#members-tally", "1 of 1,000");
            browser.type("#member-filter", " ");
            browser.click("th button[data-sort=phi]");
            browser.awaitText("#members-tally", "1,000 members");
            report(browser, "searched and sorted");
            double seconds = (System.nanoTime() - opened) / 1e9;
            System.out.printf("the page ran for %.1f of %.1f s%n", browser.cpuSeconds() - busy, seconds);
            browser.screenshot("large");

            assertThat((Long) browser.run("return document.querySelectorAll('tr').length"))
                    .as("rows in the document")
                    .isLessThan(200);
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }

    private static void scrollToTheEnd(Browser browser, String id) {
        browser.execute("const view = document.getElementById(arguments[0]); view.scrollTop = view.scrollHeight;", id);
    }

    private static void report(Browser browser, String what) {
        System.out.println(what + ": longest task " + browser.run("return Math.round(window.longest)") + " ms, "
                + browser.run("return window.tasks") + " above 50 ms");
    }
}
