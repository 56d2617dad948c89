/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests the API documentation page. */
class DocsPageIT {
    /** A script that returns the response examples of the document that the page does not show. */
    private static final String MISSING = "const done = arguments[arguments.length - 1];"
            + "fetch('openapi.json').then(answer => answer.json()).then(api => {"
            + "  const shown = new Set([...document.querySelectorAll('pre')].map(pre => pre.textContent));"
            + "  const answers = Object.values(api.paths).flatMap(path => Object.values(path))"
            + "    .flatMap(operation => Object.values(operation.responses))"
            + "    .map(answer => answer.$ref ? api.components.responses[answer.$ref.split('/').pop()] : answer);"
            + "  const examples = answers.flatMap(answer => Object.values(answer.content ?? {})).map(body => body.example)"
            + "    .map(example => typeof example === 'string' ? example : JSON.stringify(example, null, 2));"
            + "  done([examples.length > 50, ...examples.filter(example => !shown.has(example))]);"
            + "});";

    /** A script that returns the id of the operation that reads a path. */
    private static final String ID_OF_GET = "return [...document.querySelectorAll('#operations summary')]"
            + ".find(summary => summary.textContent.startsWith('GET' + arguments[0] + ' ')).parentElement.id";

    @Test
    void showsAllExamplesAndIsAccessible() {
        try (DashboardCluster cluster = DashboardCluster.of("alone");
                Browser browser = Browser.open()) {
            browser.go("http://127.0.0.1:" + cluster.member(0).httpPort() + "/docs");
            browser.awaitText("#members pre", "/api/v1/members");

            assertThat((List<?>) browser.runAsync(MISSING)).isEqualTo(List.of(true));

            browser.execute("document.querySelectorAll('details').forEach(part => part.open = true)");
            for (int width : List.of(360, 1280)) {
                browser.resize(width, 900);
                assertThat(browser.run("return document.documentElement.scrollWidth"))
                        .isEqualTo((long) width);
                assertThat(browser.accessibilityViolations()).isEmpty();
            }
        }
    }

    @Test
    void sendsReadsWithTheirParametersAndLinksBack() {
        try (DashboardCluster cluster = DashboardCluster.of("alone");
                Browser browser = Browser.open()) {
            DashboardCluster.await(cluster.member(0).service().set("a/b?", "<img src=x>"));
            browser.go("http://127.0.0.1:" + cluster.member(0).httpPort() + "/docs#members");

            browser.click("#members form button");

            browser.awaitText("#members [role=status]", "200 OK");
            assertThat(browser.text("#members .response")).contains("\"node_id\": \"alone\"");
            browser.screenshot("docs");

            browser.type("#members form input", "dead" + Keys.ENTER);
            browser.awaitText("#members .response", "\"members\": []");

            String entry = "#" + browser.run(ID_OF_GET, "/api/v1/keys/{key}");
            browser.click(entry + " > summary");
            browser.type(entry + " form input[required]", "a/b?" + Keys.ENTER);
            browser.awaitText(entry + " .response", "\"value\": \"<img src=x>\"");

            assertThat(browser.run("return document.querySelectorAll('img').length"))
                    .isEqualTo(0L);
            assertThat(browser.text("#" + browser.run(ID_OF_GET, "/update_service")))
                    .as("a GET that writes")
                    .doesNotContain("Send");
            assertThat(browser.text("#operations")).contains("such as 30s").doesNotContain("(?:", "[0-9]");

            browser.click("a[href=dashboard]");
            browser.awaitText("#connection-text", "Connected");
        }
    }
}
