/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.entry;
import static io.gossip.web.FakeNode.member;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Copy;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LongPollsTest {
    /** Shorter than the one-minute wait of the polls, so that their timeout cannot make a test pass. */
    private static final int TIMEOUT_SECONDS = 40;

    private static final NodeIdentity OTHER = FakeNode.identity("other", 1, "127.0.0.1:1");

    private final WebFixture web = new WebFixture();

    @AfterEach
    void close() {
        web.close();
    }

    private void start() {
        web.node.with(member(SELF, MemberState.LIVE, 1, entry("a", "1", 1)));
        web.start();
    }

    private Future<HttpResponse<Buffer>> held(String uri) {
        String tag = web.get(uri).getHeader("ETag");
        int before = web.api().pendingLongPolls();
        Future<HttpResponse<Buffer>> response = web.request(
                        HttpMethod.GET, uri + (uri.contains("?") ? "&" : "?") + "wait=1m")
                .putHeader("If-None-Match", tag)
                .send();
        WebFixture.await("the poll is pending", () -> web.api().pendingLongPolls() == before + 1);
        return response;
    }

    @Test
    void completeWhenTheStateChanges() {
        start();
        List<Future<HttpResponse<Buffer>>> answers = new ArrayList<>();
        for (String uri :
                List.of("/", "/?ids=short", "/members", "/api/v1/keys/a", "/api/v1/keys?prefix=a", "/api/v1/cluster")) {
            answers.add(held(uri));
        }

        web.node.publish("a", "2", 2);

        for (Future<HttpResponse<Buffer>> response : answers) {
            HttpResponse<Buffer> changed = WebFixture.await(TIMEOUT_SECONDS, response);
            assertThat(changed.statusCode()).isEqualTo(200);
            assertThat(changed.getHeader("ETag")).matches("W/\"7-1-.*|\"7\\.2\"");
        }
        assertThat(WebFixture.await(answers.get(3)).bodyAsJsonObject().getString("value"))
                .isEqualTo("2");
        assertThat(web.api().pendingLongPolls()).isZero();
    }

    @Test
    void ofOneEntryIgnoreChangesOfOthers() {
        start();
        Future<HttpResponse<Buffer>> ofAll = held("/api/v1/keys");
        Future<HttpResponse<Buffer>> ofOne = held("/api/v1/keys/a");

        web.node.publish("b", "1", 2);
        WebFixture.await(ofAll);
        assertThat(ofOne.isComplete()).isFalse();
        web.node.publish("a", "2", 3);

        assertThat(WebFixture.await(ofOne).bodyAsJsonObject().getString("value"))
                .isEqualTo("2");
    }

    @Test
    void aMemberThatHasNotJoinedTellsPollersNothingAboutTheCluster() {
        String service = new ServiceInfo("storage", false, 0, "old:1").toJson().encode();
        web.node.with(
                member(SELF, MemberState.LIVE, 1, entry("service", service, 1)),
                member(OTHER, MemberState.LIVE, 1, entry("a", "1", 1)));
        web.start();
        Discovery discovery = Discovery.of(web.vertx, new GossipAddresses(GossipAddresses.DEFAULT_PREFIX));
        List<String> ofCluster = List.of(
                "/members?on=data",
                "/api/v1/members?state=live&on=data",
                "/api/v1/members/other?on=data",
                "/api/v1/members/other/keys?on=data",
                "/api/v1/members/other/keys/a?on=data",
                "/api/v1/owners?service=storage&key=k",
                "/api/v1/owners?service=storage&key=k&on=data");
        List<String> ofThisMember = List.of(
                "/members",
                "/api/v1/members",
                "/api/v1/members/self?on=data",
                "/api/v1/members/self/keys?on=data",
                "/api/v1/keys?on=data");

        discovery.memberStarts();
        assertThat(ofCluster).allMatch(uri -> web.get(uri).statusCode() == 503);
        assertThat(ofThisMember).allMatch(uri -> web.get(uri).statusCode() == 200);

        discovery.viewCompleted();
        assertThat(ofCluster).allMatch(uri -> web.get(uri).statusCode() == 200);
    }

    @Test
    void onDataIgnoreUnrelatedWritesAndEndWithTheirData() {
        start();
        web.node.publish(
                "service",
                new ServiceInfo("storage", false, 0, "old:1").toJson().encode(),
                2);
        Map<String, Future<HttpResponse<Buffer>>> polls = new LinkedHashMap<>();
        WebFixture.await(
                "the service is shown", () -> web.get("/members").bodyAsString().contains("old:1"));
        for (String uri : List.of(
                "/members?on=data",
                "/api/v1/members?state=live&on=data",
                "/api/v1/members?state=ready&keys=s&on=data",
                "/api/v1/members/self?on=data",
                "/api/v1/members/self/keys?prefix=s&on=data",
                "/api/v1/keys/service?on=data",
                "/api/v1/owners?service=storage&key=k&on=data")) {
            polls.put(uri, held(uri));
        }

        int version = 3;
        for (String uri : polls.keySet()) {
            String tag = web.get(uri).getHeader("ETag");
            web.node.publish("unrelated" + version, "1", version);
            version++;
            assertThat(web.get(uri + "&wait=20ms", Map.of("If-None-Match", tag)).statusCode())
                    .as(uri)
                    .isEqualTo(304);
            assertThat(web.get(uri + "x").statusCode()).as(uri).isEqualTo(400);
        }
        web.node.publish(
                "service",
                new ServiceInfo("storage", false, 0, "new:1").toJson().encode(),
                version);

        polls.forEach((uri, poll) -> {
            HttpResponse<Buffer> changed = WebFixture.await(TIMEOUT_SECONDS, poll);
            assertThat(changed.bodyAsString()).as(uri).contains("new:1");
            assertThat(changed.getHeader("ETag"))
                    .isEqualTo(web.send(HttpMethod.HEAD, uri).getHeader("ETag"));
        });
        Future<HttpResponse<Buffer>> last = held("/members?on=data");
        WebFixture.await(web.node.stopServing());
        assertThat(WebFixture.await(TIMEOUT_SECONDS, last).statusCode()).isEqualTo(503);
    }

    @Test
    void ofReadyMembersEndWhenAKeyWithThePrefixGetsAnotherValue() {
        start();
        String uri = "/api/v1/members?state=ready&keys=a&on=data";
        Future<HttpResponse<Buffer>> poll = held(uri);
        String tag = web.get(uri).getHeader("ETag");

        web.node.publish("b", "1", 2);
        web.node.publish("a", "1", 3);
        assertThat(web.get(uri + "&wait=20ms", Map.of("If-None-Match", tag)).statusCode())
                .isEqualTo(304);
        web.node.publish("ab", "2", 4);

        assertThat(WebFixture.await(TIMEOUT_SECONDS, poll).bodyAsString())
                .endsWith("\"values\":{\"a\":\"1\",\"ab\":\"2\"}}]}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "change"})
    void ofReadyMembersShowTheLastKeysDuringAResetAndEndWhenTheNewOnesHaveSettled(String on) {
        startBesideOther();
        String uri = "/api/v1/members?state=ready&node_id=other&keys=&on=" + on;

        web.node.endStep(OTHER, Copy.REFILLING);
        web.node.publish(sequence -> new KeysPublication(
                sequence, "c", OTHER, true, 3, 2, List.of(new KeyChange("b", "2", 3, KeyChange.Kind.SET))));
        WebFixture.await(
                "the reset is applied",
                () -> web.get("/api/v1/members/other/keys/b").statusCode() == 200);
        assertThat(web.get(uri).bodyAsString()).endsWith("\"values\":{\"a\":\"1\"}}]}");
        Future<HttpResponse<Buffer>> poll = held(uri);
        web.node.endStep(OTHER, Copy.WHOLE);

        assertThat(WebFixture.await(TIMEOUT_SECONDS, poll).bodyAsString()).endsWith("\"values\":{\"b\":\"2\"}}]}");
    }

    @Test
    void ofKeysEndWhenTheirMemberLeaves() {
        startBesideOther();
        Future<HttpResponse<Buffer>> ofOne = held("/api/v1/members/other/keys?prefix=a&on=data");
        Future<HttpResponse<Buffer>> ofAll = held("/api/v1/members?state=ready&keys=a&on=data");

        web.node.publish(sequence -> new MembersPublication(
                sequence, "c", List.of(), List.of(), List.of(), List.of(OTHER), List.of(), List.of(SELF)));

        assertThat(WebFixture.await(TIMEOUT_SECONDS, ofOne).bodyAsJsonObject().getString("state"))
                .isEqualTo("left");
        assertThat(WebFixture.await(TIMEOUT_SECONDS, ofAll).bodyAsString()).doesNotContain("other");
    }

    private void startBesideOther() {
        web.node.with(member(SELF, MemberState.LIVE, 1), member(OTHER, MemberState.LIVE, 1, entry("a", "1", 1)));
        web.start();
    }

    @Test
    void acceptATagToWhichAProxyHasAppendedItsCompression() {
        start();
        for (String uri : List.of("/api/v1/members?on=data", "/api/v1/keys/a?on=data")) {
            String tag = web.get(uri).getHeader("ETag");
            for (String coding : List.of("-gzip\"", "-br\"")) {
                int before = web.api().pendingLongPolls();
                web.request(HttpMethod.GET, uri + "&wait=1m")
                        .putHeader("If-None-Match", tag.replaceFirst("\"$", coding))
                        .send();
                WebFixture.await("the poll is pending", () -> web.api().pendingLongPolls() == before + 1);
            }
        }
    }

    @Test
    void respond304AfterTheTimeout() {
        start();
        String tag = web.get("/members").getHeader("ETag");

        assertThat(web.get("/members?wait=20ms", Map.of("If-None-Match", tag)).statusCode())
                .isEqualTo(304);
    }

    @Test
    void waitOnlyWithTheCurrentTag() {
        start();

        assertThat(web.get("/members?wait=60s").statusCode()).isEqualTo(200);
        assertThat(web.get("/members?wait=60s", Map.of("If-None-Match", "W/\"x\""))
                        .statusCode())
                .isEqualTo(200);
        assertThat(web.get("/members?wait=60s", Map.of("If-None-Match", "*")).statusCode())
                .isEqualTo(304);
        assertThat(web.api().pendingLongPolls()).isZero();
    }

    @Test
    void areDroppedWhenTheClientDisconnects() throws IOException {
        start();
        String tag = web.get("/members").getHeader("ETag");
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), web.port())) {
            String request = "GET /members?wait=1m HTTP/1.1\r\nHost: localhost\r\nIf-None-Match: " + tag + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            WebFixture.await("the poll is pending", () -> web.api().pendingLongPolls() == 1);
        }

        WebFixture.await(
                TIMEOUT_SECONDS, "the request is forgotten", () -> web.api().pendingLongPolls() == 0);
    }

    @Test
    void areLimitedInNumber() {
        web.options.setMaxHeldAnswers(1);
        start();
        Future<HttpResponse<Buffer>> first = held("/members");
        String tag = web.get("/members").getHeader("ETag");

        HttpResponse<Buffer> second = web.get("/members?wait=1s", Map.of("If-None-Match", tag));

        assertThat(second.statusCode()).isEqualTo(503);
        web.node.publish("a", "2", 2);
        assertThat(WebFixture.await(TIMEOUT_SECONDS, first).statusCode()).isEqualTo(200);
    }

    @Test
    void respond503WhenTheNodeOrTheVerticleStops() {
        web.options.setGossipIntervalMillis(1);
        start();
        Future<HttpResponse<Buffer>> first = held("/members");
        WebFixture.await(web.node.stopServing());
        assertThat(WebFixture.await(TIMEOUT_SECONDS, first).statusCode()).isEqualTo(503);

        WebFixture.await(web.node.serve());
        WebFixture.await("the node is found", () -> web.get("/members").statusCode() == 200);
        Future<HttpResponse<Buffer>> second = held("/members");
        WebFixture.await(web.vertx.undeploy(web.vertx.deploymentIDs().iterator().next()));
        assertThat(WebFixture.await(TIMEOUT_SECONDS, second).statusCode()).isEqualTo(503);
    }
}
