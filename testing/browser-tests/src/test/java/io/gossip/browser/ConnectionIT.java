/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.web.AccessToken;
import io.gossip.web.TokenRole;
import io.gossip.web.WebSecurityOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Tests what the pages show with a token, with a wrong one, and when their member ends or freezes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConnectionIT {
    private static final String TOKEN = "reader-0123456789";

    private final Browser browser = Browser.open();
    private final DashboardCluster cluster = DashboardCluster.with(
            new WebSecurityOptions().setTokens(List.of(new AccessToken(TOKEN, TokenRole.READ))), "guarded");

    @BeforeEach
    void resize() {
        browser.resize(1_280, 900);
    }

    @AfterAll
    void stop() {
        browser.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u201c" + TOKEN + "\u201d", TOKEN + "\u200b"})
    void aTokenThatCannotBeSentIsNotValidAndTheRightOneThenWorks(String pasted) {
        logIn(cluster.member(0).httpPort());

        enterToken(pasted);

        browser.awaitText("#trouble", "the token is not valid");
        browser.await(
                "the findings have failed too", () -> browser.find("#health").getDomAttribute("hidden") != null);

        enterToken(TOKEN);

        browser.awaitText("#connection-text", "Connected");
        browser.await("the findings are back", () -> browser.find("#health").isDisplayed());
    }

    @Test
    void theMetricsAndTheApiPageUseTheToken(@TempDir Path directory) throws IOException {
        Path tokens = Files.writeString(directory.resolve("tokens"), TOKEN);
        try (Applications applications = new Applications()) {
            logIn(applications
                    .start(options -> options.setNodeId("shop").setAdminReadTokenFile(tokens.toString()))
                    .httpPort(browser));

            browser.click("a[href=metrics]");

            browser.awaitText("#text-body", "# TYPE gossip_");
            browser.click("#text-close");

            browser.click("a[href=docs]");
            browser.click("#members > summary");
            browser.click("#members form button");

            browser.awaitText("#members .response", "\"node_id\": \"shop\"");
            browser.type("#token", "another-0123456789");
            browser.click("#members form button");
            browser.awaitText("#members [role=status]", "401");
        }
    }

    @Test
    void aPhoneShowsTheEndOfItsMemberWhereverThePageIsScrolled() {
        try (FreezingProxy proxy =
                new FreezingProxy(cluster.vertx(), cluster.member(0).httpPort())) {
            browser.resize(390, 600);
            logIn(proxy.port());
            browser.awaitText("#service-list", "1 of 1 ready");
            browser.execute("document.querySelector('#services').scrollIntoView()");

            proxy.kill();

            browser.awaitText("#trouble", "No connection");
            assertThat(isOnScreen("#connection")).isFalse();
            assertThat(isOnScreen("#trouble")).isTrue();
            browser.screenshot("ended-narrow");
        }
    }

    @Test
    void aFrozenMemberIsReportedBeforeARequestTimesOut() {
        try (FreezingProxy proxy =
                new FreezingProxy(cluster.vertx(), cluster.member(0).httpPort())) {
            logIn(proxy.port());
            browser.execute("AbortSignal.timeout = () => new AbortController().signal");

            proxy.freeze();

            browser.awaitText("#connection-text", "No response");
            assertThat(browser.text("#trouble")).contains("has not responded since", "out of date");

            proxy.thaw();

            browser.awaitText("#connection-text", "Connected");
        }
    }

    private void logIn(int port) {
        browser.openPage(port);
        enterToken(TOKEN);
        browser.awaitText("#connection-text", "Connected");
        browser.await("the findings", () -> browser.find("#health").isDisplayed());
    }

    /** Sets the field as pasting does, because not every character can be typed. */
    private void enterToken(String token) {
        browser.click("#token-open");
        browser.execute("document.querySelector('#token-value').value = arguments[0]", token);
        browser.press(Keys.ENTER);
    }

    private boolean isOnScreen(String selector) {
        return (Boolean) browser.run(
                "const node = document.querySelector(arguments[0]); const box = node.getBoundingClientRect();"
                        + "return node.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2))",
                selector);
    }
}
