/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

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
}
