/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.eventbus.GossipOptions;
import io.gossip.transport.Reconfiguration;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReconfigureWebTest {
    private static final Map<String, String> OLD = Map.of("Authorization", "Bearer old-0123456789abc");
    private static final Map<String, String> NEW = Map.of("Authorization", "Bearer new-0123456789abc");

    private final WebFixture web = new WebFixture();

    @BeforeEach
    void prepare() {
        web.node.with(member(SELF, MemberState.LIVE, 1));
    }

    @AfterEach
    void close() {
        web.close();
    }

    private Reconfiguration reconfigure(GossipWebOptions wanted) {
        return WebFixture.await(web.verticle().reconfigure(wanted));
    }

    private GossipWebOptions currentOptions() {
        return web.verticle().options();
    }

    private int status(String uri, Map<String, String> headers) {
        var request = web.request(HttpMethod.GET, uri);
        headers.forEach(request::putHeader);
        return WebFixture.await(request.send()).statusCode();
    }

    private static GossipWebOptions withToken(GossipWebOptions options, String token) {
        options.getSecurity().setTokens(List.of(new AccessToken(token, TokenRole.WRITE)));
        return options;
    }

    @Test
    void rotatesTokensAndEndsTheEventStreamsThatWereOpenedWithThem() {
        withToken(web.options, "old-0123456789abc");
        web.start();
        assertThat(status("/", OLD)).isEqualTo(200);
        EventReader reader = EventReader.open(web.vertx, web.port(), "/api/v1/events", OLD);
        WebFixture.await("the stream is open", () -> web.api().openStreams() == 1);

        Reconfiguration outcome = reconfigure(withToken(currentOptions(), "new-0123456789abc"));

        assertThat(outcome).isEqualTo(new Reconfiguration(List.of("security.tokens"), List.of()));
        assertThat(status("/", OLD)).isEqualTo(401);
        assertThat(status("/", NEW)).isEqualTo(200);
        WebFixture.await("the stream has ended", () -> web.api().openStreams() == 0);
        assertThat(reader.status()).isEqualTo(200);
    }

    @Test
    void enablesAndDisablesTokensAndUpdatesTheDocument() {
        web.start();
        reconfigure(withToken(currentOptions(), "new-0123456789abc"));
        assertThat(status("/", Map.of())).isEqualTo(401);
        assertThat(document()).contains("securitySchemes");
        GossipWebOptions open = currentOptions();
        open.getSecurity().setTokens(List.of());
        reconfigure(open);
        assertThat(status("/", Map.of())).isEqualTo(200);
        assertThat(document()).doesNotContain("securitySchemes");
    }

    private String document() {
        return WebFixture.await(web.request(HttpMethod.GET, "/openapi.json").send())
                .bodyAsString();
    }

    @Test
    void updatesTheDocumentWithNewNodeOptions() {
        web.start();
        GossipOptions node = new GossipOptions();
        node.getNode().setMaxEntryBytes(4_321);

        web.verticle().nodeOptions(node);

        WebFixture.await("the document is updated", () -> document().contains("\"x-max-entry-bytes\":4321"));
    }

    @ParameterizedTest
    @CsvSource({"/, 127.0.0.1:9", "/?ids=short, 127.0.0.1:9", "/api/v1/cluster, v1"})
    void completesLongPollsWhenSeedNodesOrProtocolChange(String uri, String expected) {
        web.start();
        HttpResponse<Buffer> before = web.get(uri);
        String wait = uri + (uri.contains("?") ? "&" : "?") + "wait=60s";
        var held = web.request(HttpMethod.GET, wait)
                .putHeader("If-None-Match", before.getHeader("ETag"))
                .send();
        WebFixture.await("the poll is pending", () -> web.api().pendingLongPolls() == 1);

        web.node.seedAddresses = List.of(GossipAddress.parse("127.0.0.1:9"));
        web.node.protocolVersion = ProtocolVersion.V1;
        web.verticle().nodeOptions(new GossipOptions());

        HttpResponse<Buffer> after = WebFixture.await(held);
        assertThat(after.statusCode()).isEqualTo(200);
        assertThat(after.bodyAsString()).contains('"' + expected + '"');
        assertThat(after.getHeader("ETag")).isNotEqualTo(before.getHeader("ETag"));
    }

    @Test
    void heartbeatsAreReadAtTheNewInterval() {
        web.start(); // with an interval of one hour
        web.get("/");
        int read = web.node.snapshots.get();

        assertThat(reconfigure(currentOptions().setGossipIntervalMillis(1)).applied())
                .containsExactly("gossipIntervalMillis");

        WebFixture.await(
                "they are read again", () -> web.get("/").statusCode() == 200 && web.node.snapshots.get() > read);
    }

    @Test
    void allowsOtherNamesAndOrigins() {
        web.start();
        Map<String, String> named = Map.of("Host", "node.example");
        assertThat(status("/", named)).isEqualTo(403);
        GossipWebOptions wanted = currentOptions();
        wanted.getSecurity().setAllowedHosts(List.of("node.example")).setCorsOrigins(List.of("https://ui.example"));
        assertThat(reconfigure(wanted).applied()).containsExactly("security.allowedHosts", "security.corsOrigins");
        assertThat(status("/", named)).isEqualTo(200);
        var response = WebFixture.await(web.request(HttpMethod.GET, "/")
                .putHeader("Origin", "https://ui.example")
                .send());
        assertThat(response.getHeader("Access-Control-Allow-Origin")).isEqualTo("https://ui.example");
    }

    @Test
    void lowersLimits() {
        web.start();
        EventReader.open(web.vertx, web.port(), "/api/v1/events", Map.of());
        WebFixture.await("the stream is open", () -> web.api().openStreams() == 1);
        GossipWebOptions wanted = currentOptions().setMaxEventStreams(0).setMaxHeldAnswers(0);
        wanted.getSecurity().setMaxConnections(100);
        assertThat(reconfigure(wanted).applied())
                .containsExactly("maxEventStreams", "maxHeldAnswers", "security.maxConnections");
        assertThat(status("/api/v1/events", Map.of())).isEqualTo(503);
        assertThat(web.api().openStreams()).isEqualTo(1);
    }

    @Test
    void reportsAndKeepsOptionsThatNeedARestart() {
        web.start();
        GossipWebOptions before = currentOptions();
        GossipWebOptions wanted = currentOptions()
                .setHost("localhost")
                .setPort(1)
                .setAddressPrefix("other")
                .setSetKeyByGet(false)
                .setCompareMembers(false)
                .setEventLogBytes(1)
                .setAdvertiseAddress("10.0.0.1:1");
        wanted.getSecurity().setHealthNeedsToken(true).setTls("some.crt", "some.key");
        assertThat(reconfigure(wanted))
                .isEqualTo(new Reconfiguration(
                        List.of(),
                        List.of(
                                "addressPrefix",
                                "advertiseAddress",
                                "compareMembers",
                                "eventLogBytes",
                                "host",
                                "port",
                                "setKeyByGet",
                                "security.healthNeedsToken",
                                "security.tlsCertificatePath",
                                "security.tlsKeyPath")));
        assertThat(currentOptions().toJson()).isEqualTo(before.toJson());
    }

    @Test
    void aVerticleThatHasNotStartedIsNotReconfigured() {
        assertThatThrownBy(() -> reconfigure(new GossipWebOptions())).hasMessageContaining("has not started");
    }
}
