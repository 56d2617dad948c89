/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.dashboard;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.member;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.web.WebFixture;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DashboardResourcesTest {
    static final List<String> FILES = DashboardResources.FILES;
    private static final Pattern IMPORT = Pattern.compile("from '\\./([^']+)'");
    private static final Pattern FILE = Pattern.compile("(?:src|href)=\"dashboard/([^\"]+)\"");
    private final WebFixture web = new WebFixture();

    @AfterEach
    void close() {
        web.close();
    }

    @Test
    void loadsNoExternalResources() {
        web.startWebOnly();

        var response = web.get("/dashboard");

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.getHeader("Content-Type")).isEqualTo("text/html; charset=utf-8");
        assertThat(response.getHeader("Content-Security-Policy"))
                .contains("default-src 'none'", "script-src 'self'", "style-src 'self'", "frame-ancestors 'none'")
                .doesNotContain("unsafe");
        assertThat(response.bodyAsString())
                .doesNotContain("http://", "https://", "<style", "style=")
                .doesNotContainPattern("<script(?![^>]*src=)")
                .doesNotContainPattern("\\son[a-z]+=");
    }

    @ParameterizedTest
    @FieldSource("FILES")
    void servesEveryFileOfThePage(String name) {
        web.startWebOnly();

        var response = web.get("/dashboard/" + name);

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.getHeader("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(response.bodyAsString().replace("http://www.w3.org/", "")).doesNotContain("http://", "https://");
        assertThat(web.get("/dashboard/" + name, Map.of("If-None-Match", response.getHeader("ETag")))
                        .statusCode())
                .isEqualTo(304);
    }

    @Test
    void refersOnlyToFilesThatAreServed() {
        web.startWebOnly();
        Set<String> named = new TreeSet<>(FILES);
        for (String source : FILES) {
            String text = web.get("/dashboard/" + source).bodyAsString();
            IMPORT.matcher(text)
                    .results()
                    .map(found -> found.group(1))
                    .forEach(name ->
                            assertThat(FILES).as("imported by " + source).contains(name));
            IMPORT.matcher(text).results().forEach(found -> named.remove(found.group(1)));
        }
        String page = web.get("/dashboard").bodyAsString();
        FILE.matcher(page).results().forEach(found -> {
            assertThat(FILES).contains(found.group(1));
            named.remove(found.group(1));
        });

        assertThat(named).as("served but used nowhere").isEmpty();
    }

    @Test
    void redirectsATrailingSlash() {
        web.startWebOnly();

        for (String path : List.of("/dashboard/", "/dashboard//", "/docs/")) {
            assertThat(web.get(path).bodyAsString()).as(path).startsWith("<!doctype html>");
            assertThat(WebFixture.await(web.request(HttpMethod.GET, path)
                                    .followRedirects(false)
                                    .send())
                            .getHeader("Location"))
                    .as(path)
                    .startsWith("../");
        }
        assertThat(location("/dashboard/?state=dead&find=a", "")).isEqualTo("../dashboard?state=dead&find=a");
    }

    @Test
    void redirectsUnderTheForwardedPrefix() {
        web.startWebOnly();

        assertThat(location("/", "")).isEqualTo("dashboard");
        assertThat(location("/", "/gossip")).isEqualTo("/gossip/dashboard");
        assertThat(location("/", "/a/b/")).isEqualTo("/a/b/dashboard");
        for (String foreign : List.of("//evil.example", "https://evil.example", "/\\evil.example", "/a, /b", "/")) {
            assertThat(location("/", foreign)).as(foreign).isEqualTo("dashboard");
        }
    }

    private String location(String uri, String prefix) {
        return WebFixture.await(web.request(HttpMethod.GET, uri)
                        .putHeader("Accept", "text/html,application/xhtml+xml")
                        .putHeader("X-Forwarded-Prefix", prefix)
                        .followRedirects(false)
                        .send())
                .getHeader("Location");
    }

    @Test
    void respondsToHeadWithTheLengthAndNoBody() {
        web.startWebOnly();

        var response = web.send(HttpMethod.HEAD, "/dashboard");

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(Integer.parseInt(response.getHeader("Content-Length"))).isPositive();
        assertThat(response.body()).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // Chrome
                "text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,image/webp,image/apng,*/*;q=0.8,"
                        + "application/signed-exchange;v=b3;q=0.7",
                // Firefox before 132, and since
                "text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,image/webp,*/*;q=0.8",
                "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8",
                "text/html, Application/XHTML+XML;q=0.9",
                // clients that do not accept JSON
                "text/html",
                "text/*;q=0.5",
                "text/html, application/json;q=0, */*"
            })
    void redirectsBrowsersFromTheRoot(String accept) {
        web.startWebOnly();

        var response = web.get("/", Map.of("Accept", accept));

        assertThat(response.bodyAsString()).startsWith("<!doctype html>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2", // HttpURLConnection
                "*/*", // curl
                "application/json, text/html;q=0.1",
                "application/json",
                "text/html;q=0",
                "image/png",
                ""
            })
    void servesJsonAtTheRootToOtherClients(String accept) {
        web.node.with(member(SELF, MemberState.LIVE, 1));
        web.start();

        var response = web.get("/", Map.of("Accept", accept));

        assertThat(response.getHeader("Content-Type")).isEqualTo("application/json");
    }

    @Test
    void aPlainJavaClientGetsTheCluster() throws IOException {
        web.node.with(member(SELF, MemberState.LIVE, 1));
        web.start();

        var connection =
                URI.create("http://127.0.0.1:" + web.port() + "/").toURL().openConnection();
        try (InputStream body = connection.getInputStream()) {
            assertThat(new String(body.readAllBytes(), UTF_8)).startsWith("{\"cluster_id\":");
        }
    }
}
