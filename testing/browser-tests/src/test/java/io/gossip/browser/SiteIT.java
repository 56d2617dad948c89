/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/**
 * Tests the site that {@code .ci/release/site} has built, from its files. The browser can resolve no name, and a request that
 * fails is a console error.
 */
@EnabledIfSystemProperty(named = "gossip.site", matches = ".+", disabledReason = "pass the site's directory")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SiteIT {
    private static final Pattern DIAGRAM = Pattern.compile("<pre class=\"mermaid\"");
    private static final long PHONE = 390;

    /** The search dialog is in the only open shadow root. */
    private static final String SEARCH =
            "const search = [...document.body.children].find(element => element.shadowRoot)?.shadowRoot;";

    private final Path site = Path.of(System.getProperty("gossip.site"));
    private final Browser browser = Browser.open("--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND");

    @AfterEach
    void nothingFailedToLoad() {
        assertThat(browser.consoleErrors()).isEmpty();
    }

    @AfterAll
    void close() {
        browser.close();
    }

    @Test
    void theSearchLeadsToAProblemByItsName() {
        browser.resize(1440, 900);
        open(site.resolve("index.html"));
        browser.screenshot("site-home");
        browser.click(".md-search__button");
        browser.await("the search field", () -> is(SEARCH + "return search?.activeElement?.tagName === 'INPUT'"));
        WebElement field = (WebElement) browser.run(SEARCH + "return search.activeElement");

        field.sendKeys("log_parked");
        browser.await(
                "results in the list of problems and on the recovery page",
                () -> is(SEARCH + "const found = [...search.querySelectorAll('a')];"
                        + "return ['/problems.html', '/recovery.html'].every(page =>"
                        + "  found.some(result => result.href.includes(page)))"));
        browser.screenshot("site-search");
        field.sendKeys(Keys.ENTER);

        browser.awaitText("article", "log_parked");
    }

    @Test
    void allDiagramsRenderAndTheirPagesFitAPhone() throws IOException {
        List<Path> pages;
        try (Stream<Path> files = Files.walk(site)) {
            pages = files.filter(file -> !file.startsWith(site.resolve("javadoc")))
                    .filter(file -> file.toString().endsWith(".html"))
                    .toList();
        }
        long total = 0;
        browser.resize((int) PHONE, 844);
        for (Path page : pages) {
            long count = DIAGRAM.matcher(Files.readString(page)).results().count();
            if (count > 0) {
                open(page);
                browser.await(
                        count + " diagrams in " + page,
                        () -> is("return [...document.querySelectorAll('div.mermaid')]"
                                + ".filter(diagram => diagram.offsetHeight > 40).length === " + count));
                browser.execute("document.querySelector('div.mermaid').scrollIntoView({block: 'center'})");
                browser.screenshot("site-" + page.getFileName());
                assertThat((Long) browser.run("return document.documentElement.scrollWidth"))
                        .isLessThanOrEqualTo(PHONE);
                total += count;
            }
        }
        assertThat(total).isPositive();
    }

    @Test
    void theNavigationLeadsToTheJavadocAndALinkToAFileBesideTheManual() {
        browser.resize(1440, 900);
        open(site.resolve("operations/security.html"));
        browser.click("article a[href*='SECURITY']");
        browser.awaitText("article", "Supported versions");

        browser.click(".md-tabs a[href*='javadoc']");

        browser.awaitText("main", "io.gossip.consistent");
        browser.awaitText("main", "io.gossip.junit");
    }

    private void open(Path page) {
        browser.go(page.toUri().toString());
    }

    private boolean is(String script) {
        return Boolean.TRUE.equals(browser.run(script));
    }
}
