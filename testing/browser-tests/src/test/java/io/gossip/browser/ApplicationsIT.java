/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static io.gossip.browser.DashboardCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.browser.Applications.Member;
import io.gossip.cluster.MapFullException;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.GossipLock;
import io.gossip.consistent.StateLimitException;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.AsyncMap;
import java.io.FileNotFoundException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The dashboard of applications with the cluster manager, in a window of 1,280 × 720: real faults, and the listings. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApplicationsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String MARKUP = "<img src=x><i>door</i>";

    private final Browser browser = Browser.open();
    private Applications applications = new Applications();

    @BeforeEach
    void resize() {
        browser.resize(1_280, 720);
    }

    @AfterEach
    void stop() {
        browser.reset();
        applications.close();
        applications = new Applications();
    }

    @AfterAll
    void quit() {
        browser.close();
    }

    /** Waits until one line of the verdict names a fault and its next step, and checks that it needs no scrolling. */
    private void awaitOnFirstScreen(String screenshot, String fault, String nextStep) {
        browser.await(fault + ", and then " + nextStep, () -> (Boolean) browser.run(
                "return [...document.querySelectorAll('#problems li')]"
                        + ".some(line => line.innerText.includes(arguments[0]) && line.innerText.includes(arguments[1]))",
                fault,
                nextStep));
        browser.screenshot(screenshot);
        assertThat(browser.find("#health").isDisplayed()).isTrue();
        assertThat(browser.text("#verdict")).doesNotContain("no problems");
        assertThat(browser.run("const box = document.querySelector('#health').getBoundingClientRect();"
                        + "return scrollY === 0 && box.bottom <= 720 && document.documentElement.scrollWidth <= 1280"))
                .isEqualTo(true);
    }

    /** Its lease outlasts a stall and an election, so that the locks that a test expects on the page stay held. */
    private Member startConsistent(Member... seeds) {
        return applications.start(options -> options.setExpectedMembers(1).setLockLease(TIMEOUT), seeds);
    }

    private List<Member> startThreeVoters() {
        // With the default lease, its singleton stops soon after the quorum is lost.
        Member first = applications.start(options -> options.setExpectedMembers(1));
        List<Member> members = List.of(first, startConsistent(first), startConsistent(first));
        for (int i = 0; i < members.size(); i++) {
            members.get(i).announceHost(browser, "shop-" + i);
        }
        browser.await("three vote", () -> await(first.data().status()).voters().size() == 3);
        return members;
    }

    /** Every member offers three services. The check of one offer at the last member follows the flag. */
    private static List<Offer> offerServices(List<Member> members, AtomicBoolean isHealthy) {
        List<Offer> offers = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            await(member.vertx().deployVerticle(new GossipVerticle(new GossipOptions(), member.node())));
            ServiceRegistry registry = ServiceRegistry.create(member.vertx());
            boolean isLast = i == members.size() - 1;
            OfferOptions checked = new OfferOptions()
                    .putMetadata("version", isLast ? "2.1" : "2.0")
                    .setCheck(() -> isLast && !isHealthy.get()
                            ? Future.failedFuture(new FileNotFoundException())
                            : Future.succeededFuture());
            offers.add(await(registry.offer("checkout", 8080 + i, checked)));
            offers.add(await(registry.offer("catalog", 8090 + i)));
            offers.add(await(registry.offer("search", 9200 + i, new OfferOptions().setShard(i))));
        }
        return offers;
    }

    /** Any of the voters may lead, because a stall of a second can cause an election. */
    private void awaitRoles(List<Member> voters) {
        browser.await("the leader, and the lag of the others", "#group-replicas", () -> {
            String leader = await(voters.get(0).data().status()).leader();
            String shown = browser.text("#group-replicas");
            return voters.stream()
                    .allMatch(voter -> shown.contains(voter.announced("gossip:host")
                            + (voter.node().self().nodeId().equals(leader) ? " leader" : " voter, lag")));
        });
    }

    @Test
    void showsAHealthyClusterByHostNamesAndThenNamesALostQuorum() {
        List<Member> members = startThreeVoters();
        Member first = members.get(0);
        await(members.get(1).data().lock("invoices/2026-12", TIMEOUT));
        members.get(2).data().lock("invoices/2026-12", Duration.ofMinutes(10));
        await(first.data().map("orders").put("key", "value"));
        for (Member member : members) {
            await(member.vertx().eventBus().consumer("orders", message -> {}).completion());
            await(member.vertx()
                    .deployVerticle(new ClusterSingleton(
                            member.data(), "reports", token -> context -> Future.succeededFuture())));
        }
        await(first.vertx()
                .eventBus()
                .consumer("gossip.keyed-sender/a", message -> {})
                .completion());
        AtomicBoolean isHealthy = new AtomicBoolean(true);
        List<Offer> offers = offerServices(members, isHealthy);
        first.openDashboard(browser);

        browser.awaitText("#service-list", "checkout3 of 3 ready");
        isHealthy.set(false);
        browser.awaitText("#service-list", "checkout2 of 3 ready");
        browser.awaitText("#problems", "failing at shop-2");
        browser.awaitText("#verdict", "no problems");
        browser.awaitText("#member-view tbody", "shop-2");
        browser.awaitText("#consistent-rows", "invoices/2026-12shop-1");
        awaitRoles(members);
        browser.awaitText("#singletons-view", "shop-");
        browser.awaitText("#bus-view", "shop-2");
        assertThat(browser.text("#self-id")).isEqualTo("shop-0");
        assertThat(browser.text("#bus-view")).contains("orders").doesNotContain("gossip.");
        assertThat(browser.accessibilityViolations()).isEmpty();
        browser.awaitText("#agreement", "2 of 2");
        browser.resize(1_280, 1_110);
        browser.screenshot("application"); // the picture in the README
        offers.forEach(offer -> await(offer.withdraw()));
        browser.awaitNoText("#problems", "checkout");
        browser.click("#bus-internal");
        browser.awaitText("#bus-view", "gossip.keyed-sender/a");
        assertThat(browser.consoleErrors()).isEmpty();
        browser.resize(1_280, 720);
        browser.execute("scrollTo(0, 0)");

        await(Future.all(members.get(1).node().abort(), members.get(2).node().abort()));
        await(first.node().reconfigure(first.node().options().setPhiThreshold(8)));

        browser.awaitText("#problems", "live voters: shop-0; missing: ");
        browser.awaitText("#problems li", "effect: the singleton 'reports' runs nowhere");
        awaitOnFirstScreen(
                "lost-quorum",
                "has no quorum",
                "gossip group restart --url " + browser.run("return location.origin") + " --node "
                        + first.node().self().nodeId());
        Doctor.awaitAgreement(browser);
        browser.awaitText("#group-state", "shop-0 (live), shop-1 (missing), shop-2 (missing)");
        browser.resize(375, 740);
        browser.screenshot("lost-quorum-phone");
        assertThat(browser.run("return document.documentElement.scrollWidth <= 375"))
                .isEqualTo(true);
        browser.awaitText("#consistent-tally", "as shop-0 last knew them");
        assertThat(browser.text("#consistent-rows")).contains("invoices/2026-12");
    }

    @Test
    void namesRolesAndEscapesControlCharacters() {
        Member data = startConsistent();
        Member lite = applications.start(
                options -> options.setExpectedMembers(1).setLiteMember(true).setNodeId("worker"), data);
        await(lite.data().lock("door" + (char) 0x202e + "cba", TIMEOUT));

        lite.openDashboard(browser);

        browser.awaitText("#live-note", "1 data, 1 lite");
        browser.awaitText("#member-view", "lite · ");
        browser.awaitText("#group-state", "not durable");
        browser.awaitText("#consistent-rows", "door\\u202ecba");
        browser.awaitText("#verdict", "no problems");
        browser.screenshot("lite");
        assertThat(browser.find("#maps").isDisplayed()).isFalse();
        assertThat(Doctor.run(browser)).startsWith("worker is a lite member (live: 1 data, 1 lite)\n");
    }

    @Test
    void namesTwoGroups() {
        Member one = startConsistent();
        Member two = startConsistent();
        await(Future.all(
                one.data().counter("c").incrementAndGet(),
                two.data().counter("c").incrementAndGet()));
        await(one.node().gossip(two.node().listenAddress()));
        one.openDashboard(browser);

        awaitOnFirstScreen("two-groups", "the cluster has two groups", "gossip group restart");
        Doctor.awaitAgreement(browser);
    }

    @Test
    void namesAFullMapAndALaggingMember() {
        UnaryOperator<GossipNodeOptions> small = options -> options.setMaxMapBytes(1L << 20);
        Member one = applications.start(small);
        Member two = applications.start(small, one);
        two.announceHost(browser, "shop-1");
        applications.start(small, one).announceHost(browser, "shop-2"); // a write needs a majority
        one.openDashboard(browser);
        browser.awaitText("#member-view", "shop-1");
        AsyncMap<String, String> sessions = await(one.vertx().sharedData().getAsyncMap("sessions"));

        Semaphore resume = new Semaphore(0);
        Promise<Void> paused = Promise.promise();
        two.node().withState(access -> {
            paused.complete();
            resume.acquireUninterruptibly();
            return true;
        });
        try {
            await(paused.future());
            sessions.put("first", "session");
            awaitOnFirstScreen("lagging-member", "may be missing at member shop-1", "check their load");
        } finally {
            resume.release();
        }

        fill(sessions);
        awaitOnFirstScreen("full-map", "writes that add data fail", "raise max-map-bytes");
        Doctor.awaitAgreement(browser);
    }

    private static void fill(AsyncMap<String, String> map) {
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 1_000; i++) {
                        await(map.put("key-" + i, "x".repeat(20_000)));
                    }
                })
                .cause()
                .isInstanceOfAny(MapFullException.class, StateLimitException.class);
    }

    @Test
    void namesASingletonThatRunsNowhereAndFullConsistentMaps() {
        Member alone =
                applications.start(options -> options.setExpectedMembers(1).setMaxConsistentBytes(1L << 20));
        alone.announceHost(browser, "shop-0");
        String singleton = await(alone.vertx()
                .deployVerticle(new ClusterSingleton(
                        alone.data(),
                        "<i>reports</i>",
                        token -> context -> Future.failedFuture("expected by the test"))));
        fill(alone.data().map("orders"));
        alone.openDashboard(browser);

        awaitOnFirstScreen(
                "singleton", "'<i>reports</i>' runs nowhere", "failed at shop-0. Look for the cause in the log");
        awaitOnFirstScreen("full-consistent-map", "consistent maps and counters hold", "raise max-consistent-bytes");
        Doctor.awaitAgreement(browser);

        await(alone.vertx().undeploy(singleton));
        await(alone.data().map("orders").clear());
        browser.awaitText("#verdict", "no problems");
    }

    @Test
    void pagesThrough100000Locks() {
        Member alone = startConsistent();
        GossipLock watched = await(alone.data().lock(MARKUP, TIMEOUT));
        for (int i = 1; i < 100_000; i += 5_000) {
            await(Future.all(IntStream.range(i, Math.min(i + 5_000, 100_000))
                    .mapToObj(number -> alone.data().lock("lock-" + (100_000 + number), TIMEOUT))
                    .toList()));
        }
        await(alone.data().counter("visits").addAndGet(987_654_321));
        alone.openDashboard(browser);

        browser.awaitText("#consistent-tally", "100,000 held locks");
        browser.awaitText("#consistent-rows", MARKUP);
        assertThat(browser.text("#consistent-rows")).contains(Long.toString(watched.token()));
        assertThat(browser.run("return document.querySelectorAll('#consistent-rows tr').length"))
                .isEqualTo(100L);
        assertThat(browser.run("return document.querySelectorAll('#consistent :is(img, i)').length"))
                .isEqualTo(0L);
        browser.click("#consistent-link");
        browser.screenshot("locks");
        browser.click("#consistent-next");
        browser.awaitText("#consistent-rows", "lock-100199");
        browser.click("#consistent-previous");
        browser.awaitText("#consistent-rows", MARKUP);
        browser.type("#consistent-prefix", "lock-19999");
        browser.awaitText("#consistent-rows", "lock-199999");
        assertThat(browser.find("#consistent-next").isEnabled()).isFalse();
        browser.type("#consistent-prefix", "v");
        browser.click("#consistent-kind option[value=counters]");
        browser.awaitText("#consistent-rows", "visits206 B");
        assertThat(browser.text("#consistent")).doesNotContain("987654321", "987,654,321");
        assertThat(await(alone.data().directory().summary()).locks()).isEqualTo(100_000);
        assertThat(browser.consoleErrors()).isEmpty();
    }
}
