/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.browser.DashboardCluster.Member;
import io.gossip.consistent.ConsistentData;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.KeysPublication;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.UdpTransport;
import io.gossip.transport.group.GroupPart;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.web.AccessToken;
import io.gossip.web.GossipServer;
import io.gossip.web.GossipServerOptions;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.gossip.web.TokenRole;
import io.gossip.web.WebSecurityOptions;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests the dashboard of a real member as a user sees it. */
class DashboardIT {
    private static Browser browser;
    private static DashboardCluster cluster;
    private static Member first;
    private static Member second;

    @BeforeAll
    static void start() {
        browser = Browser.open();
        cluster = DashboardCluster.of("storefront-1", "storefront-2", "search-1", "search-2", "ledger-1");
        first = cluster.member(0);
        second = cluster.member(1);
    }

    @AfterAll
    static void stop() {
        browser.close();
        cluster.close();
    }

    @BeforeEach
    void open() {
        browser.reset();
        browser.openDashboard(first.httpPort());
    }

    @Test
    void showsTheClusterAtAGlance() {
        browser.awaitText("#live-count", "5");
        browser.awaitText("#member-view", "search-2");
        browser.awaitText("#service-list", "data_processor");
        browser.awaitText("#cluster-id", "shop");
        browser.await(
                "phi over time",
                () -> browser.run(
                                "return [...document.querySelectorAll('.spark path')].filter(p => p.getAttribute('d')).length")
                        .equals(4L));

        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void showsANewKey() {
        browser.type("#key-member", "storefront-2" + Keys.TAB);
        browser.awaitText("#keys-tally", "1 key"); // its service
        CompletableFuture<Long> published = cluster.keysPublished(first, about("storefront-2", "deploy/version"));

        DashboardCluster.await(second.service().set("deploy/version", "1.4.2"));

        long at = published.orTimeout(Waiting.TIMEOUT_SECONDS, SECONDS).join();
        browser.await("the key", () -> browser.text("#key-view").contains("deploy/version"));
        browser.await("the event", () -> browser.text("#event-view").contains("deploy/version = 1.4.2"));
        System.out.println("key shown " + millisSince(at) + " ms after its publication");
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void showsWhetherConsistentDataWorks() {
        GossipNodeOptions node = new GossipNodeOptions()
                .setNodeId("alone")
                .setListenAddress("127.0.0.1:0")
                .setExpectedMembers(3);
        GossipServerOptions options =
                new GossipServerOptions(new GossipOptions().setNode(node), new GossipWebOptions().setPort(0));
        GossipServer server = DashboardCluster.await(GossipServer.start(cluster.vertx(), options, new UdpTransport()));
        ConsistentData data = DashboardCluster.await(ConsistentData.join(server.node()));

        browser.openDashboard(server.httpPort());
        browser.awaitText("#group-state", "Consistent data is unavailable");
        browser.awaitText("#problems", "the Raft group is not bootstrapped yet");
        browser.await(
                "a restart is allowed",
                () -> DashboardCluster.await(data.restart(true).map(true).otherwise(false)));

        browser.awaitText("#group-state", "Consistent data is available, but not durable. Leader: alone.");
        assertThat(browser.text("#group-state")).contains("voters: alone. 0 operations rejected");
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void showsZonesAndTheWarningsOfTheGroup() {
        GossipNodeOptions node = new GossipNodeOptions()
                .setNodeId("alone")
                .setListenAddress("127.0.0.1:0")
                .setZone("eu-west-1a");
        GossipServerOptions options = new GossipServerOptions(
                new GossipOptions().setAddressPrefix("zones").setNode(node),
                new GossipWebOptions().setAddressPrefix("zones").setPort(0));
        GossipServer server = DashboardCluster.await(GossipServer.start(cluster.vertx(), options, new UdpTransport()));
        NodeInternals.of(server.node()).registerGroup(new GroupPart() {
            @Override
            public Future<GroupStatus> status() {
                return Future.succeededFuture(new GroupStatus(
                        "g", "alone", List.of("alone", "constructor"), true, false, 0, null, List.of("<b>risk</b>")));
            }

            @Override
            public Future<Boolean> restart(boolean allowEmpty) {
                return Future.failedFuture(new UnsupportedOperationException());
            }

            @Override
            public Future<Void> leave() {
                return Future.succeededFuture();
            }
        });

        browser.openDashboard(server.httpPort());

        browser.awaitText("#member-view", "eu-west-1a");
        browser.awaitText("#group-warnings", "<b>risk</b>");
        assertThat(browser.text("#group-state")).contains("voters: alone (eu-west-1a), constructor (missing).");
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void showsTheOwnerOfEachSingleton() {
        GossipNode node = second.server().node();
        String key = "gossip:singleton/<b>invoices</b>";
        assertThat(browser.find("#singletons").isDisplayed()).isFalse();

        DashboardCluster.await(
                node.withState(access -> access.setReserved(key, Optional.of("running 9007199254740993"))));

        browser.awaitText("#singletons-view", "<b>invoices</b>");
        assertThat(browser.text("#singletons-view")).contains("storefront-2, token 9007199254740993");
        DashboardCluster.await(node.withState(access -> access.setReserved(key, Optional.empty())));
        browser.await("it is hidden again", () -> !browser.find("#singletons").isDisplayed());
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void showsTheConsumersOfEachBusAddress() {
        GossipNode node = second.server().node();
        assertThat(browser.find("#bus").isDisplayed()).isFalse();

        // These are the keys that the cluster manager would write.
        DashboardCluster.await(node.withState(access -> {
            access.setReserved("gossip:bus/<b>news</b>", Optional.of("1-3"));
            return access.setReserved("gossip:bus", Optional.of("{\"host\":\"192.0.2.7\",\"port\":7290}"));
        }));

        browser.awaitText("#bus-view", "<b>news</b>");
        assertThat(browser.text("#bus-view")).contains("storefront-2 × 3");
        assertThat(browser.text("#bus-members")).contains("storefront-2 at 192.0.2.7:7290");
        DashboardCluster.await(node.withState(access -> {
            access.setReserved("gossip:bus/<b>news</b>", Optional.empty());
            return access.setReserved("gossip:bus", Optional.empty());
        }));
        browser.await("it goes with them", () -> !browser.find("#bus").isDisplayed());
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void showsPastEvents() {
        browser.go("about:blank");
        DashboardCluster.await(first.service().set("before", "the page"));
        DashboardCluster.await(first.service().delete("before"));

        browser.openDashboard(first.httpPort());

        browser.awaitText("#event-view", "before deleted");
        assertThat(browser.text("#event-view")).contains("before = the page");
        assertThat(browser.text("#announcement")).isEmpty();
        browser.awaitText("#keys-tally", "key");
        assertThat(browser.text("#key-view")).doesNotContain("before");
        browser.find("#event-kind").sendKeys("Members");
        browser.awaitText("#event-view", "ledger-1 is live");
    }

    @Test
    void setsAndDeletesAKeyOfThisMember() {
        browser.type("#new-key", "team");
        browser.type("#new-value", "checkout" + Keys.ENTER);

        browser.awaitText("#key-outcome", "Set team");
        browser.awaitText("#key-view", "checkout");
        assertThat(DashboardCluster.await(first.service().get("team")).value()).isEqualTo("checkout");

        browser.click("[aria-label='Delete team']");
        browser.click("#delete-confirm");

        browser.awaitText("#key-outcome", "Deleted team");
        browser.awaitNoText("#key-view", "checkout");
        assertThat(DashboardCluster.await(first.service().keys("team"))).isEmpty();
    }

    @Test
    void reportsWhyAWriteFailed() {
        browser.type("#new-key", "gossip:state");
        browser.type("#new-value", "leaving" + Keys.ENTER);

        browser.awaitText("#key-outcome", "Failed");
        assertThat(browser.find("#key-outcome").getDomAttribute("class")).contains("failed");
        assertThat(browser.find("#new-value").getDomProperty("value")).isEqualTo("leaving");
    }

    @Test
    void findsKeysByPrefix() {
        for (String key : List.of("color/back", "color/front", "size/width")) {
            DashboardCluster.await(first.service().set(key, "x"));
        }
        browser.awaitText("#key-view", "size/width");

        browser.type("#key-prefix", "color/");

        browser.awaitText("#keys-tally", "2 keys");
        assertThat(browser.text("#key-view")).contains("color/front").doesNotContain("size/width");
    }

    @Test
    void escapesTextFromMembers() {
        String evil = "<script>document.title='pwned'</script><img src=x onerror=\"document.title='pwned'\">'\"&";
        DashboardCluster.await(second.service().set(evil, evil));
        browser.type("#key-member", "storefront-2" + Keys.TAB);

        browser.awaitText("#key-view td.c-key[title*=script]", "<script>");
        browser.awaitText("#key-view td.c-value[title*=script]", evil);
        assertThat(browser.run("return document.querySelectorAll('#content img, #content script').length"))
                .isEqualTo(0L);
        assertThat(browser.run("return document.title")).asString().doesNotContain("pwned");
        DashboardCluster.await(second.service().delete(evil));
    }

    @Test
    void reconnectsAfterARedeployment() {
        GossipWebOptions options =
                new GossipWebOptions().setAddressPrefix(first.prefix()).setPort(0);
        GossipWebVerticle verticle = new GossipWebVerticle(options);
        String deployment = DashboardCluster.await(cluster.vertx().deployVerticle(verticle));
        int port = verticle.actualPort();
        browser.openDashboard(port);

        DashboardCluster.await(cluster.vertx().undeploy(deployment));

        browser.awaitText("#connection-text", "Reconnecting");
        assertThat(browser.text("#trouble")).contains("out of date");
        browser.screenshot("disconnected");
        DashboardCluster.await(second.service().set("while/away", "yes"));
        GossipWebVerticle again = new GossipWebVerticle(options.setPort(port));
        deployment = DashboardCluster.await(cluster.vertx().deployVerticle(again));

        browser.awaitText("#connection-text", "Connected");
        browser.await("the error is hidden", () -> !browser.find("#trouble").isDisplayed());
        browser.awaitText("#event-view", "Reconnected");
        DashboardCluster.await(second.service().delete("while/away")); // other tests count this member's keys
        DashboardCluster.await(cluster.vertx().undeploy(deployment));
    }

    @Test
    void isAccessibleInLightAndDarkMode() {
        browser.awaitText("#live-count", "5");
        for (String scheme : List.of("light", "dark")) {
            browser.prefer(scheme);
            assertThat(browser.accessibilityViolations()).as(scheme).isEmpty();
            browser.screenshot(scheme);
        }
        assertThat(browser.run("return getComputedStyle(document.body).backgroundColor"))
                .isEqualTo("rgb(16, 20, 26)");
        browser.prefer("light");
        browser.resize(400, 900);
        assertThat(browser.run("return document.documentElement.scrollWidth <= 400"))
                .as("fits a narrow screen")
                .isEqualTo(true);
        assertThat(browser.accessibilityViolations()).as("narrow").isEmpty();
        browser.screenshot("narrow");
        browser.resize(1440, 1180);
    }

    @Test
    void theFocusStaysWithAMemberThatMoves() {
        browser.awaitText("#member-view", "storefront-2");

        browser.execute("document.querySelector('#member-view button[value=storefront-2]').focus();"
                + "document.querySelector('th button[data-sort=name]').click();");

        assertThat(browser.run("return document.querySelector('#member-view td button').value"))
                .isEqualTo("storefront-2");
        assertThat(browser.run("return document.activeElement.value")).isEqualTo("storefront-2");
    }

    @Test
    void takesABearerTokenForThisTab() {
        browser.click("#token-open");
        browser.type("#token-value", "s3cret" + Keys.ENTER);

        browser.await(
                "the token is kept",
                () -> "s3cret".equals(browser.run("return sessionStorage.getItem('gossip.token') ?? ''")));
        browser.click("#token-open");
        browser.click("#token-forget");
        browser.await(
                "the token is forgotten",
                () -> browser.run("return sessionStorage.getItem('gossip.token') ?? ''")
                        .equals(""));
    }

    @Test
    void worksAfterTheRequiredTokenIsEntered() {
        WebSecurityOptions closed =
                new WebSecurityOptions().setTokens(List.of(new AccessToken("reader-0123456789", TokenRole.READ)));
        try (DashboardCluster guarded = DashboardCluster.with(closed, "guarded-1", "guarded-2")) {
            browser.openPage(guarded.member(0).httpPort());
            browser.awaitText("#connection-text", "Access denied");
            assertThat(browser.text("body")).doesNotContain("guarded-2");

            browser.click("#token-open");
            browser.type("#token-value", "reader-0123456789" + Keys.ENTER);

            browser.awaitText("#live-count", "2");
            browser.awaitText("#member-view", "guarded-2");
            browser.awaitText("#service-list", "api_gateway1 of 1 ready");
            browser.type("#key-member", "guarded-2" + Keys.TAB);
            browser.awaitText("#keys-tally", "1 key"); // its service
            DashboardCluster.await(guarded.member(1).service().set("sealed", "yes"));
            browser.awaitText("#key-view", "sealed"); // through the event stream
            browser.click("#token-open");
            browser.click("#token-forget");
        }
    }

    @Test
    void listsChangesOfReservedKeysOnlyOnRequest() {
        DashboardCluster.await(first.server().node().withState(access -> {
            access.setReserved("gossip:noise", Optional.of("loud"));
            return access.set("signal", "clear");
        }));

        browser.awaitText("#event-view", "signal = clear");
        assertThat(browser.text("#event-view")).doesNotContain("gossip:");
        browser.find("#event-kind").sendKeys("Reserved");
        browser.awaitText("#event-view", "gossip:noise = loud");
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @Test
    void showsADeadMember() {
        try (DashboardCluster mortals = DashboardCluster.of("watcher", "mortal")) {
            browser.openDashboard(mortals.member(0).httpPort());
            browser.awaitText("#live-count", "2");
            CompletableFuture<Long> published = mortals.membersPublished(
                    mortals.member(0),
                    change -> change.dead().stream().anyMatch(id -> id.nodeId().equals("mortal")));

            mortals.unplug(1);

            long at = published.orTimeout(Waiting.TIMEOUT_SECONDS, SECONDS).join();
            browser.await(
                    "the death",
                    () -> browser.text("#dead-count").equals("1")
                            && browser.text("#member-view tr.dead").contains("mortal")
                            && browser.text("#event-view").contains("mortal is dead"));
            System.out.println("death shown " + millisSince(at) + " ms after its publication");
            assertThat(browser.text("#announcement")).isEqualTo("mortal is dead");
            assertThat(browser.text("#dead-note")).isEqualTo("crashed or unreachable");
            browser.openDashboard(mortals.member(0).httpPort());
            browser.awaitText("#member-view tr.dead .c-state small", " s");
            browser.awaitText("#event-view", "mortal is dead");
            assertThat(browser.find("#member-view tr.dead .c-state").getDomAttribute("title"))
                    .startsWith("dead, known since ");
            browser.screenshot("death");
        }
    }

    @Test
    void aMemberThatJoinedAfterADeathSaysSinceWhenItKnowsOfIt() {
        try (DashboardCluster mortals = DashboardCluster.of("watcher", "mortal")) {
            browser.openDashboard(mortals.member(0).httpPort());
            browser.awaitText("#live-count", "2");
            mortals.unplug(1);
            browser.awaitText("#dead-count", "1");

            browser.openDashboard(mortals.add("late").httpPort());

            browser.awaitText("#problems", "mortal is dead, known since ");
            assertThat(browser.text("#problems time")).matches("(\\w+ \\d+ )?\\d\\d:\\d\\d:\\d\\d");
            browser.awaitText("#member-view tr.dead .c-state small", "\u2265 ");
            browser.screenshot("late");
        }
    }

    @Test
    void comparesWithAnotherMember() {
        try (FakeLargeCluster there = new FakeLargeCluster(3, 4, 1, 0);
                FakeLargeCluster here = new FakeLargeCluster(3, 5, 0, there.httpPort())) {
            browser.openDashboard(here.httpPort());
            browser.awaitText("#agreement", "0 of 1");
            browser.type("#compare-member", "server-0001" + Keys.ENTER);

            browser.awaitText("#compare-tally", "of 3 members differ");
            browser.click("#compare-view button[value=server-0000]");

            browser.awaitText("#compare-what", "Key of server-0000");
            browser.awaitText("#compare-view", "config/000004");
            browser.awaitText("#compare-view", "unknown");
            browser.screenshot("compare");
            browser.type("#compare-member", "server-0002" + Keys.ENTER);
            browser.awaitText("#compare-empty", "does not advertise an HTTP address");
        }
    }

    private static Predicate<KeysPublication> about(String nodeId, String key) {
        return keys -> keys.node().nodeId().equals(nodeId)
                && keys.changes().stream().anyMatch(change -> change.key().equals(key));
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}
