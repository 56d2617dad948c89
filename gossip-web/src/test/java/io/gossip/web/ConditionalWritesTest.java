/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests conditional requests (RFC 9110 §13) on the keys of a real node. */
@Tag("slow")
class ConditionalWritesTest {
    private static final String COLOR = "/api/v1/keys/color";

    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(vertx);
    private final GossipServer server = WebFixture.await(GossipServer.start(
            vertx,
            new GossipServerOptions(
                    new GossipOptions().setNode(new GossipNodeOptions().setNodeId("one")),
                    new GossipWebOptions().setPort(0)),
            new InMemoryNetwork(new Random(1)).transport()));
    private final ApiContract contract = new ApiContract(WebFixture.await(
                    client.get(server.httpPort(), "127.0.0.1", "/openapi.json").send())
            .bodyAsJsonObject());
    private String tag = "";

    @BeforeEach
    void setColor() {
        tag = put(COLOR, "red").getHeader("ETag");
    }

    @AfterEach
    void close() {
        WebFixture.await(vertx.close());
    }

    private Future<HttpResponse<Buffer>> sendAsync(HttpMethod method, String uri, String body, String... headers) {
        HttpRequest<Buffer> request = client.request(method, server.httpPort(), "127.0.0.1", uri);
        for (int i = 0; i < headers.length; i += 2) {
            request.headers().add(headers[i], headers[i + 1]);
        }
        return (body.isEmpty() ? request.send() : request.sendBuffer(Buffer.buffer(body)))
                .map(response -> contract.check(method, uri, response));
    }

    private HttpResponse<Buffer> send(HttpMethod method, String uri, String body, String... headers) {
        return WebFixture.await(sendAsync(method, uri, body, headers));
    }

    private HttpResponse<Buffer> put(String uri, String value, String... headers) {
        return send(HttpMethod.PUT, uri, value, headers);
    }

    private HttpResponse<Buffer> get(String uri, String... headers) {
        return send(HttpMethod.GET, uri, "", headers);
    }

    private String color() {
        return get(COLOR).bodyAsJsonObject().getString("value");
    }

    @Test
    void anEntryHasTheSameStrongTagOnEveryRoute() {
        assertThat(tag).matches("\"[0-9]+\\.[0-9]+\"");
        for (String uri : List.of(
                COLOR,
                "/api/v1/keys?key=color",
                "/api/v1/members/one/keys/color",
                "/api/v1/members/one/keys?key=color")) {
            assertThat(get(uri).getHeader("ETag")).isEqualTo(tag);
            assertThat(get(uri, "If-None-Match", tag).statusCode()).isEqualTo(304);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PUT, /api/v1/keys/%C3%A9, 1",
        "PUT, /api/v1/keys?key=%C3%A9&ttl=true, 1",
        "PUT, /api/v1/keys/gossip:state, 1",
        "PUT, /api/v1/keys/large, 65500",
        "DELETE, /api/v1/keys/%C3%A9, 0",
        "DELETE, /api/v1/keys/gossip:protocol, 0",
        "GET, /set_kv?key=%C3%A9&value=v, 0",
        "POST, /set_kv?key=%C3%A9&value=v, 0",
        "GET, /update_service?service_type=unknown, 0"
    })
    void anInvalidWriteFailsAsItDoesWithoutACondition(String method, String uri, int valueLength) {
        String value = "v".repeat(valueLength);
        HttpResponse<Buffer> unconditional = send(HttpMethod.valueOf(method), uri, value);
        assertThat(unconditional.statusCode()).isGreaterThanOrEqualTo(400);

        for (String[] condition : new String[][] {{"If-Match", "*"}, {"If-Match", tag}, {"If-None-Match", "*"}}) {
            HttpResponse<Buffer> conditional = send(HttpMethod.valueOf(method), uri, value, condition);
            assertThat(conditional.statusCode()).isEqualTo(unconditional.statusCode());
            assertThat(conditional.bodyAsString()).isEqualTo(unconditional.bodyAsString());
        }
    }

    @Test
    void anotherKeyDoesNotChangeTheTag() {
        put("/api/v1/keys/size", "1");

        assertThat(get(COLOR).getHeader("ETag")).isEqualTo(tag);
        assertThat(put(COLOR, "blue", "If-Match", tag).statusCode()).isEqualTo(200);
    }

    @Test
    void aTagToWhichAProxyHasAppendedItsCompressionAllowsOneWrite() {
        String compressed = tag.replaceFirst("\"$", "-gzip\"");

        assertThat(put(COLOR, "blue", "If-Match", compressed).statusCode()).isEqualTo(200);
        assertThat(put(COLOR, "green", "If-Match", compressed).statusCode()).isEqualTo(412);
    }

    @Test
    void aTagAllowsOnlyOneWrite() {
        HttpResponse<Buffer> first = put(COLOR, "blue", "If-Match", tag);
        HttpResponse<Buffer> second = put(COLOR, "green", "If-Match", tag);

        assertThat(first.statusCode()).isEqualTo(200);
        WriteRoutesTest.assertProblem(second, 412, "Precondition Failed");
        assertThat(color()).isEqualTo("blue");
        assertThat(put(COLOR, "green", "If-Match", first.getHeader("ETag")).statusCode())
                .isEqualTo(200);
    }

    @Test
    void ofManyWritersWithTheSameTagExactlyOneWins() {
        for (int round = 0; round < 20; round++) {
            String read = get(COLOR).getHeader("ETag");
            List<Future<HttpResponse<Buffer>>> answers = new ArrayList<>();
            for (int writer = 0; writer < 8; writer++) {
                answers.add(sendAsync(HttpMethod.PUT, COLOR, round + "/" + writer, "If-Match", read));
            }

            List<Integer> statuses = answers.stream()
                    .map(response -> WebFixture.await(response).statusCode())
                    .toList();

            assertThat(statuses).containsOnlyOnce(200).containsOnly(200, 412);
            assertThat(color()).isEqualTo(round + "/" + statuses.indexOf(200));
        }
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '\'',
            value = {
                "If-None-Match, *",
                "If-None-Match, TAG",
                "If-None-Match, W/TAG",
                "If-None-Match, '\"x\", TAG'",
                "If-Match, W/TAG",
                "If-Match, '\"\"'",
                "If-Match, '\"x\", W/\"y\"'",
                "If-Match, ''"
            })
    void aFailedPreconditionBlocksEveryWriteRoute(String header, String value) {
        String named = value.replace("TAG", tag);
        String[] condition = {header, named};
        String[] form = {header, named, "Content-Type", "application/x-www-form-urlencoded"};

        List<HttpResponse<Buffer>> answers = List.of(
                put(COLOR, "blue", condition),
                put("/api/v1/keys?key=color", "blue", condition),
                put(COLOR + "?ttl=true", "blue", condition),
                send(HttpMethod.DELETE, COLOR, "", condition),
                send(HttpMethod.DELETE, "/api/v1/keys?key=color&ttl=true", "", condition),
                get("/set_kv/?key=color&value=blue", condition),
                send(HttpMethod.POST, "/set_kv", "key=color&value=blue", form),
                send(HttpMethod.PUT, "/set_kv/", "key=color&value=blue", form));

        assertThat(answers).extracting(HttpResponse::statusCode).containsOnly(412);
        assertThat(get(COLOR).getHeader("ETag")).isEqualTo(tag);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '\'',
            value = {
                "If-Match, W/TAG, true",
                "If-Match, '\"x\", W/TAG', true",
                "If-Match, '\"x\"', false",
                "If-None-Match, W/TAG, false"
            })
    void explainsThatWeakTagsNeverMatch(String header, String value, boolean hasHint) {
        for (HttpResponse<Buffer> response : List.of(
                put(COLOR, "blue", header, value.replace("TAG", tag)),
                send(HttpMethod.DELETE, COLOR, "", header, value.replace("TAG", tag)))) {
            assertThat(response.statusCode()).isEqualTo(412);
            assertThat(response.bodyAsJsonObject().getString("detail").contains("weak tags"))
                    .isEqualTo(hasHint);
        }
        HttpResponse<Buffer> read = get("/members", "If-Match", get("/members").getHeader("ETag"));
        assertThat(read.bodyAsJsonObject().getString("detail")).contains("weak tags");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '\'',
            value = {
                "If-Match, *",
                "If-Match, TAG",
                "If-Match, '\"a,b\" , ,TAG'",
                "If-None-Match, '\"x\"'",
                "If-Unmodified-Since, 'Thu, 01 Jan 1970 00:00:00 GMT'",
                "If-Modified-Since, 'Fri, 01 Jan 2100 00:00:00 GMT'"
            })
    void writesIfThePreconditionHoldsOrIsADate(String header, String value) {
        assertThat(put(COLOR, "blue", header, value.replace("TAG", tag)).statusCode())
                .isEqualTo(200);
        assertThat(color()).isEqualTo("blue");
    }

    @Test
    void allLinesOfAHeaderCount() {
        assertThat(put(COLOR, "blue", "If-Match", "\"x\"", "If-Match", tag).statusCode())
                .isEqualTo(200);
        assertThat(put(
                                COLOR,
                                "green",
                                "If-None-Match",
                                "\"x\"",
                                "If-None-Match",
                                get(COLOR).getHeader("ETag"))
                        .statusCode())
                .isEqualTo(412);
        assertThat(put(COLOR, "green", "If-Match", "*", "If-None-Match", "*").statusCode())
                .isEqualTo(412);
    }

    @Test
    void ifNoneMatchWildcardOnlyCreates() {
        assertThat(put("/api/v1/keys/new", "1", "If-Match", "*").statusCode()).isEqualTo(412);
        assertThat(put("/api/v1/keys/new", "1", "If-Match", tag).statusCode()).isEqualTo(412);
        assertThat(put("/api/v1/keys/new", "1", "If-None-Match", "*").statusCode())
                .isEqualTo(201);
        assertThat(put("/api/v1/keys/new", "2", "If-None-Match", "*").statusCode())
                .isEqualTo(412);
        send(HttpMethod.DELETE, "/api/v1/keys/new", "");
        assertThat(put("/api/v1/keys/new", "3", "If-None-Match", "*").statusCode())
                .isEqualTo(201);
    }

    @ParameterizedTest
    @ValueSource(strings = {"red", "\"red", "w/\"1.2\"", "*, \"1.2\"", "\"1.2\" \"1.3\"", "W/ \"1.2\""})
    void rejectsAMalformedPrecondition(String value) {
        for (String header : List.of("If-Match", "If-None-Match")) {
            HttpResponse<Buffer> response = put(COLOR, "blue", header, value);

            WriteRoutesTest.assertProblem(response, 400, "Bad Request");
            assertThat(response.bodyAsJsonObject().getString("detail")).contains(header, "quotes");
        }
        assertThat(color()).isEqualTo("red");
    }

    @Test
    void otherErrorsTakePrecedenceOverPreconditions() {
        assertThat(put("/api/v1/keys/gossip:http", "1", "If-None-Match", "*").statusCode())
                .isEqualTo(403);
        assertThat(send(HttpMethod.DELETE, "/api/v1/keys/none", "", "If-Match", tag)
                        .statusCode())
                .isEqualTo(404);
        assertThat(get("/api/v1/keys/none", "If-Match", tag).statusCode()).isEqualTo(404);
    }

    @Test
    void appliesPreconditionsToTheServiceKey() {
        String offer = "/update_service?service_type=storage&shard=";
        HttpResponse<Buffer> offered = get(offer + 1, "If-None-Match", "*");

        assertThat(offered.statusCode()).isEqualTo(200);
        assertThat(get("/api/v1/keys/service").getHeader("ETag")).isEqualTo(offered.getHeader("ETag"));
        assertThat(get(offer + 2, "If-None-Match", "*").statusCode()).isEqualTo(412);
        assertThat(get(offer + 2, "If-Match", "storage").bodyAsJsonObject().getBoolean("status"))
                .isFalse();
        assertThat(get(offer + 2, "If-Match", offered.getHeader("ETag")).statusCode())
                .isEqualTo(200);
    }

    @Test
    void appliesIfMatchToReads() {
        assertThat(get(COLOR, "If-Match", tag).statusCode()).isEqualTo(200);
        assertThat(get(COLOR, "If-Match", "\"1.2\"").statusCode()).isEqualTo(412);
        assertThat(get("/members", "If-Match", "*").statusCode()).isEqualTo(200);
        String weak = get("/members").getHeader("ETag");
        assertThat(get("/members", "If-Match", weak).statusCode()).isEqualTo(412);
        assertThat(get("/docs", "If-Match", "\"1.2\"").statusCode()).isEqualTo(412);
    }

    @Test
    void rejectsPartialWrites() {
        assertThat(put(COLOR, "bl", "Content-Range", "bytes 0-1/4").statusCode())
                .isEqualTo(400);
        assertThat(get(COLOR, "Range", "bytes=0-1").statusCode()).isEqualTo(200);
        assertThat(color()).isEqualTo("red");
    }

    @Test
    void anEntryTagIsNotAnEventId() {
        EventReader events = EventReader.open(
                vertx, server.httpPort(), "/api/v1/events", Map.of("Last-Event-ID", tag.replace("\"", "")));

        WebFixture.await("an event", () -> !events.events().isEmpty());
        assertThat(events.events().get(0).name()).isEqualTo("reset");
    }
}
