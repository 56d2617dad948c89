/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.web.internal.security.HostHeaderCheck;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the defences against DNS rebinding, where a browser considers an attacker's page same-origin. */
class CsrfGuardTest {
    private final WebFixture web = new WebFixture();

    @BeforeEach
    void start() {
        web.node.with(member(SELF, MemberState.LIVE, 1));
        web.start();
    }

    @AfterEach
    void close() {
        web.close();
    }

    private HttpResponse<Buffer> write(String host, String header, String value) {
        return WebFixture.await(web.request(HttpMethod.POST, "/set_kv?key=k&value=v")
                .putHeader("Host", host)
                .putHeader(header, value)
                .send());
    }

    private HttpResponse<Buffer> get(String uri, String host) {
        return web.get(uri, Map.of("Host", host));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil.example",
                "evil.example:10000",
                "localhost.evil.example",
                "127.0.0.1.evil.example",
                "127.1",
                "2130706433"
            })
    void rejectsBrowserWritesToAnUnknownHost(String host) {
        HttpResponse<Buffer> byOrigin = write(host, "Origin", "http://" + host);
        HttpResponse<Buffer> bySite = write(host, "Sec-Fetch-Site", "same-origin");

        WriteRoutesTest.assertProblem(byOrigin, 403, "Forbidden");
        WriteRoutesTest.assertProblem(bySite, 403, "Forbidden");
        assertThat(bySite.bodyAsJsonObject().getString("detail")).contains("Host", "IP address", "localhost");
        // Over plain HTTP, a browser sends neither header with a GET to a page's own name.
        WriteRoutesTest.assertProblem(write(host, "X-Other", "maybe a program"), 403, "Forbidden");
        WriteRoutesTest.assertProblem(get("/set_kv?key=k&value=v", host), 403, "Forbidden");
        WriteRoutesTest.assertProblem(get("/", host), 403, "Forbidden");
        assertThat(get("/health/ready", host).statusCode()).isEqualTo(200);
        assertThat(web.node.writes).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1:1",
                "192.0.2.7",
                "[::1]:10000",
                "[2001:db8::7]",
                "localhost:10000",
                "LocalHost",
                "localhost.:1"
            })
    void acceptsBrowserWritesToAnAddressOrLocalhost(String host) {
        assertThat(write(host, "Origin", "http://" + host).statusCode()).isEqualTo(200);
        assertThat(write(host, "Sec-Fetch-Site", "same-origin").statusCode()).isEqualTo(200);
    }

    /** To these hosts, a browser sends neither Origin nor Sec-Fetch-Site with the request for an image. */
    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0:10000", "[::ffff:7f00:1]:10000", "[::]:10000", "192.0.2.7", "gossip.example"})
    void rejectsAWriteByGetThatAPageCouldHaveSent(String host) {
        allow("gossip.example");

        WriteRoutesTest.assertProblem(get("/set_kv?key=k&value=v", host), 403, "Forbidden");
        WriteRoutesTest.assertProblem(get("/update_service?service_type=storage", host), 403, "Forbidden");

        assertThat(web.node.writes).isEmpty();
        assertThat(get("/members", host).statusCode()).isEqualTo(200);
        assertThat(write(host, "X-Other", "a program").statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:10000", "127.0.0.2", "LocalHost:1", "[::1]:10000", "[0:0:0:0:0:0:0:1]:10000"})
    void acceptsAWriteByGetWhereABrowserWouldHaveIdentifiedItself(String host) {
        assertThat(get("/set_kv?key=k&value=v", host).statusCode()).isEqualTo(200);
    }

    @Test
    void acceptsAWriteByGetWithATokenAtAnyAddress() {
        GossipWebOptions wanted = web.verticle().options();
        wanted.getSecurity().setTokens(List.of(new AccessToken("writer-0123456789", TokenRole.WRITE)));
        WebFixture.await(web.verticle().reconfigure(wanted));

        Map<String, String> headers = Map.of("Host", "192.0.2.7", "Authorization", "Bearer writer-0123456789");

        assertThat(web.get("/set_kv?key=k&value=v", headers).statusCode()).isEqualTo(200);
    }

    private int writeThrough(String host, String origin, String... forwardingHeaders) {
        HttpRequest<Buffer> request = web.request(HttpMethod.POST, "/set_kv?key=k&value=v")
                .putHeader("Host", host)
                .putHeader("Origin", origin)
                .putHeader("Sec-Fetch-Site", "same-origin");
        for (String header : forwardingHeaders) {
            request.putHeader(header.split(": ", 2)[0], header.split(": ", 2)[1]);
        }
        return WebFixture.await(request.send()).statusCode();
    }

    @Test
    void acceptsSameOriginWritesThroughAProxy() {
        String page = "https://gossip.example";
        allow("gossip.example", "my_gossip");

        assertThat(writeThrough("gossip.example", page)).isEqualTo(200);
        assertThat(writeThrough("Gossip.example.:443", page)).isEqualTo(200);
        assertThat(writeThrough("my_gossip:8443", "https://my_gossip:8443")).isEqualTo(200);
        assertThat(writeThrough("127.0.0.1:9", page, "X-Forwarded-Host: gossip.example"))
                .isEqualTo(200);
        assertThat(writeThrough("127.0.0.1:9", page, "X-Forwarded-Host: gossip.example, inner:80"))
                .isEqualTo(200);
        assertThat(writeThrough("gossip.example", page + ":8443", "X-Forwarded-Port: 8443"))
                .isEqualTo(200);
        assertThat(writeThrough(
                        "127.0.0.1:9",
                        page + ":8443",
                        "Forwarded: for=_a;proto=https;host=\"gossip.example:8443\", for=b;host=c"))
                .isEqualTo(200);
        assertThat(writeThrough("127.0.0.1:9", page))
                .as("no forwarding header, but Sec-Fetch-Site")
                .isEqualTo(200);
        assertThat(writeThrough("gossip.example", page, "X-Forwarded-Proto: https"))
                .isEqualTo(200);
    }

    @Test
    void rejectsCrossOriginWritesThroughAProxy() {
        allow("gossip.example");

        for (String page :
                List.of("https://evil.example", "https://gossip.example:8443", "https://gossip.example.evil.example")) {
            assertThat(writeThrough("gossip.example", page)).as(page).isEqualTo(403);
            assertThat(writeThrough("127.0.0.1:9", page, "X-Forwarded-Host: gossip.example"))
                    .as(page)
                    .isEqualTo(403);
        }
        // An attacker's name that resolves to the proxy.
        assertThat(writeThrough("127.0.0.1:9", "https://evil.example", "X-Forwarded-Host: evil.example"))
                .isEqualTo(403);
        assertThat(writeThrough("evil.example", "https://gossip.example", "X-Forwarded-Host: gossip.example"))
                .isEqualTo(403);
        assertThat(writeThrough("gossip.example", "http://gossip.example", "X-Forwarded-Proto: https"))
                .isEqualTo(403);
        assertThat(web.node.writes).isEmpty();
    }

    private void allow(String... names) {
        GossipWebOptions wanted = web.verticle().options();
        wanted.getSecurity().setAllowedHosts(List.of(names));
        WebFixture.await(web.verticle().reconfigure(wanted));
    }

    @Test
    void acceptsTheConfiguredHost() {
        HostHeaderCheck hosts = new HostHeaderCheck("Node-1.internal", Set.of("Gossip.Example"));

        assertThat(hosts.contains("node-1.INTERNAL")).isTrue();
        assertThat(hosts.contains("gossip.example")).isTrue();
        assertThat(hosts.contains("any.localhost")).isTrue();
        assertThat(hosts.contains("gossip.example.")).isTrue();
        assertThat(hosts.contains("node-2.internal")).isFalse();
    }
}
