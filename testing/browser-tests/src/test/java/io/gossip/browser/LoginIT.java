/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static io.gossip.browser.DashboardCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipSessionStore;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins and logouts with {@code GossipSessionStore}, at three members behind a load balancer without sticky sessions. */
class LoginIT {
    private static final int LOGINS = Integer.getInteger("gossip.logins", 2);

    private static final String START_POLLING = """
            window.polls = 0;
            const poll = () => fetch('/poll', {cache: 'no-store'}).then(r => r.text()).then(() => { polls++; poll(); });
            for (let i = 0; i < 3; i++) poll();
            """;

    /** Keeps the page and its open requests alive, like a login in another tab. */
    private static final String LOG_IN_BY_SCRIPT = """
            fetch('/login', {method: 'POST', body: new URLSearchParams(new FormData(document.forms[0]))})
                .then(r => r.text()).then(arguments[0]);
            """;

    /** The second click makes the browser abandon the first request. */
    private static final String DOUBLE_CLICK = """
            const button = document.querySelector('button');
            fetch('http://127.0.0.1:' + arguments[0], {mode: 'no-cors'}).then(() => button.click());
            button.click();
            """;

    private static final Applications applications = new Applications();
    private static final List<Applications.Member> members = new ArrayList<>();
    private static final Browser browser = Browser.open();

    @BeforeAll
    static void startMembers() {
        for (int i = 0; i < 3; i++) {
            members.add(applications.start(
                    options -> options.setClusterId("logins")
                            .setLenientSessions(true)
                            .setAdminAddress(null),
                    members.toArray(Applications.Member[]::new)));
        }
    }

    @AfterEach
    void forgetSession() {
        browser.execute("document.cookie = 'vertx-web.session=; max-age=0'");
        browser.reset();
    }

    @AfterAll
    static void close() {
        browser.close();
        applications.close();
    }

    @Test
    void logsInAndOutWhileThePagePolls() {
        browser.go(serve(LoginSite.Poll.REFUSED, false).url("/"));
        List<String> ended = new ArrayList<>();
        for (int i = 0; i < LOGINS; i++) {
            ended.add(sessionId());
            assertThat(submitWhilePolling()).isEqualTo("ada");
            ended.add(sessionId());
            assertThat(submitWhilePolling()).isEqualTo("anonymous");
        }

        assertThat(ended).doesNotHaveDuplicates();
        ended.forEach(LoginIT::awaitEnd);
        browser.execute("document.cookie = 'vertx-web.session=' + arguments[0]", ended.get(1));
        assertThat(user()).isEqualTo("anonymous");
    }

    /** vertx-web gives a request with an ended id a new session. The guide's advice on polled routes rests on this table. */
    @ParameterizedTest
    @CsvSource({"REFUSED, false, ada", "PLAIN, true, ada", "PLAIN, false, anonymous", "BEHIND_CSRF, true, anonymous"})
    void aLatePollReplacesTheCookieOfALoginOnlyIfItStoresANewSession(LoginSite.Poll poll, boolean lazy, String user) {
        RoundRobinProxy proxy = serve(poll, lazy);
        browser.go(proxy.url("/"));
        String oldId = sessionId();
        browser.execute("window.late = fetch('/poll?held')");
        proxy.awaitHeldRequest();
        assertThat(browser.runAsync(LOG_IN_BY_SCRIPT)).asString().contains("<h1>ada");
        awaitEnd(oldId);

        proxy.release();

        assertThat(browser.runAsync("late.then(r => r.text()).then(arguments[0])"))
                .isEqualTo("anonymous");
        assertThat(user()).isEqualTo(user);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDoubleClickKeepsTheBasketAndItsLogoutIsFinal(boolean pauses) {
        DoubleClickSite site = new DoubleClickSite();
        Vertx front = members.get(0).vertx();
        List<Integer> ports = members.stream()
                .limit(pauses ? 2 : 3)
                .map(member -> site.serve(member.vertx()))
                .toList();
        RoundRobinProxy proxy = new RoundRobinProxy(front, ports);
        browser.go(proxy.url("/?buy=book"));
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        try {
            if (pauses) {
                pause(members.get(2), resumed);
            }
            browser.execute(DOUBLE_CLICK, site.serveSignal(front));
            browser.awaitText("h1", "ada, book");
        } finally {
            resumed.complete(true);
        }
        assertThat(site.logins()).hasSize(2).doesNotHaveDuplicates().contains(sessionId());

        browser.click("button");

        browser.awaitText("h1", "anonymous, empty");
        for (String id : site.logins()) {
            awaitEnd(id);
            browser.execute("document.cookie = 'vertx-web.session=' + arguments[0]", id);
            browser.go(proxy.url("/"));
            assertThat(browser.text("h1")).isEqualTo("anonymous, empty");
        }
        browser.await(
                "all members are in sync for the next test",
                () -> members.stream()
                        .allMatch(member ->
                                GossipSessionStore.create(member.vertx()).retryTimeout() == 250));
    }

    /** Blocks the thread on which a member gossips and acknowledges writes. */
    private static void pause(Applications.Member member, CompletableFuture<Boolean> resumed) {
        Promise<Void> paused = Promise.promise();
        member.node().withState(access -> paused.tryComplete() && resumed.join());
        await(paused.future());
    }

    private static RoundRobinProxy serve(LoginSite.Poll poll, boolean lazy) {
        List<Integer> ports = new ArrayList<>();
        for (Applications.Member member : members) {
            LoginSite site = new LoginSite(poll, lazy);
            await(member.vertx().deployVerticle(site));
            ports.add(site.port());
        }
        return new RoundRobinProxy(members.get(0).vertx(), ports);
    }

    /** {@return the text of the next page, without its form} */
    private static String submitWhilePolling() {
        browser.execute(START_POLLING);
        browser.await("the page polls", () -> (Boolean) browser.run("return polls >= 3"));
        browser.click("button");
        browser.await("the next page", () ->
                (Boolean) browser.run("return !window.polls && document.readyState === 'complete'"));
        return browser.text("body > :first-child");
    }

    private static void awaitEnd(String id) {
        for (Applications.Member member : members) {
            SessionStore store = GossipSessionStore.create(member.vertx());
            browser.await("the session has ended", () -> await(store.get(id).map(Objects::isNull)));
        }
    }

    private static String sessionId() {
        return (String) browser.run("return document.cookie.match(/vertx-web.session=([^;]+)/)[1]");
    }

    private static Object user() {
        return browser.runAsync("fetch('/poll', {cache: 'no-store'}).then(r => r.text()).then(arguments[0])");
    }
}
