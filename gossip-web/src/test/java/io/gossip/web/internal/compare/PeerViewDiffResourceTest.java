/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.compare;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.entry;
import static io.gossip.web.FakeNode.identity;
import static io.gossip.web.FakeNode.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.web.WebFixture;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests comparisons with a scripted peer, including invalid responses. */
@Tag("slow")
class PeerViewDiffResourceTest {
    private static final NodeIdentity OTHER = identity("other", 3, "127.0.0.1:10001");
    private final WebFixture web = new WebFixture();
    private final Map<String, Consumer<HttpServerRequest>> handlers = new ConcurrentHashMap<>();
    private final Queue<HttpServerRequest> requests = new ConcurrentLinkedQueue<>();
    private HttpServer peer;

    @BeforeEach
    void startPeer() {
        peer = WebFixture.await(web.vertx
                .createHttpServer()
                .requestHandler(request -> {
                    requests.add(request);
                    handlers.getOrDefault(
                                    request.path(),
                                    unknown -> unknown.response()
                                            .setStatusCode(404)
                                            .end())
                            .accept(request);
                })
                .listen(0, "127.0.0.1"));
        handlers.put(
                "/api/v1/cluster",
                json(new JsonObject().put("cluster_id", "c").put("self", JsonFieldCodec.identity(OTHER))));
    }

    @AfterEach
    void close() {
        web.close();
    }

    @Test
    void listsMembersThatDiffer() {
        NodeIdentity silent = identity("silent", 1, "127.0.0.1:10002");
        start(member(silent, MemberState.DEAD, 1, entry("k", "v", 4)));
        handlers.put(
                "/api/v1/members",
                json(members(
                        summary(SELF, "live", 0),
                        summary(OTHER, "live", 1),
                        summary(silent, "live", 4),
                        summary(identity("departed", 1, "127.0.0.1:10004"), "left", 2),
                        summary(identity("unheard", 1, "127.0.0.1:10003"), "live", 2))));

        JsonObject diff = compare("node_id=other").bodyAsJsonObject();

        assertThat(diff.getInteger("compared")).isEqualTo(4);
        assertThat(diff.getInteger("differing")).isEqualTo(2);
        assertThat(diff.getJsonArray("differences").getJsonObject(0))
                .isEqualTo(new JsonObject("{\"id\":{\"node_id\":\"silent\",\"generation_id\":1,"
                        + "\"gossip_advertise_addr\":\"127.0.0.1:10002\"},\"here\":{\"state\":\"dead\",\"max_version\":4},"
                        + "\"there\":{\"state\":\"live\",\"max_version\":4}}"));
        assertThat(diff.getJsonArray("differences").getJsonObject(1).getValue("here"))
                .isNull();
    }

    @Test
    void listsASilentDataMemberThatOneViewLacksButNoDepartedOne() {
        start(member(identity("worker-1", 1, "127.0.0.1:10002"), MemberState.DEAD, 1, entry("gossip:lite", "", 4)));
        handlers.put(
                "/api/v1/members",
                json(members(
                        summary(SELF, "live", 0),
                        summary(OTHER, "live", 1),
                        summary(identity("other", 2, "127.0.0.1:10003"), "dead", 2),
                        summary(identity("former", 2, "127.0.0.1:10001"), "dead", 2),
                        summary(identity("worker-2", 1, "127.0.0.1:10004"), "dead", 2)
                                .put("role", "lite"),
                        summary(identity("silent", 1, "127.0.0.1:10005"), "dead", 2)
                                .put("role", "data"))));

        JsonObject diff = compare("node_id=other").bodyAsJsonObject();

        assertThat(diff.getJsonArray("differences")).singleElement().asString().contains("silent");
    }

    @Test
    void listsKeysThatDiffer() {
        start(member(
                identity("third", 1, "127.0.0.1:10002"), MemberState.LIVE, 1, entry("a", "1", 1), entry("b", "2", 2)));
        handlers.put(
                "/api/v1/keys",
                json(new JsonObject()
                        .put("node", JsonFieldCodec.identity(identity("third", 1, "127.0.0.1:10002")))
                        .put("keys", new JsonArray().add(key("a", "1", 1)).add(key("b", "old", 1)))
                        .put("more", false)));

        JsonObject diff = compare("node_id=other&keys_of=third").bodyAsJsonObject();

        assertThat(diff.getJsonArray("differences"))
                .isEqualTo(new JsonArray("[{\"key\":\"b\",\"here\":{\"value\":\"2\",\"version\":2,\"status\":\"Set\"},"
                        + "\"there\":{\"value\":\"old\",\"version\":1,\"status\":\"Set\"}}]"));
        assertThat(requests.stream().map(HttpServerRequest::query)).contains("reserved=true&limit=2000&node_id=third");
    }

    @Test
    void showsNoSecretKeysThatTheOtherMemberShows() {
        start(member(identity("third", 1, "127.0.0.1:10002"), MemberState.LIVE, 1));
        handlers.put(
                "/api/v1/keys",
                json(new JsonObject()
                        .put("node", JsonFieldCodec.identity(identity("third", 1, "127.0.0.1:10002")))
                        .put("keys", new JsonArray().add(key("gossip:map/8/sessions/s1", "user", 1)))
                        .put("more", true)));

        assertThat(compare("node_id=other&keys_of=third").bodyAsJsonObject().getInteger("differing"))
                .isZero();
    }

    @Test
    void showsWholeCharactersOfLongValues() {
        String face = "\ud83d\ude00";
        start(member(
                identity("third", 1, "127.0.0.1:10002"), MemberState.LIVE, 1, entry("a", "x" + face.repeat(600), 1)));
        handlers.put(
                "/api/v1/keys",
                json(new JsonObject()
                        .put("node", JsonFieldCodec.identity(identity("third", 1, "127.0.0.1:10002")))
                        .put("keys", new JsonArray())
                        .put("more", false)));

        JsonObject difference = compare("node_id=other&keys_of=third")
                .bodyAsJsonObject()
                .getJsonArray("differences")
                .getJsonObject(0);

        assertThat(difference.getJsonObject("here").getString("value")).isEqualTo("x" + face.repeat(499));
    }

    @Test
    void sendsOnlyGetWithoutTheCallersCredentials() {
        start();
        handlers.put("/api/v1/members", json(members()));

        web.get("/api/v1/diff?node_id=other", Map.of("Authorization", "Bearer s3cret", "Cookie", "a=b"));

        assertThat(requests).hasSize(2).allSatisfy(request -> {
            assertThat(request.method().name()).isEqualTo("GET");
            assertThat(request.headers().names()).doesNotContain("Authorization", "Cookie", "authorization", "cookie");
        });
    }

    @Test
    void cachesAComparison() {
        start();
        handlers.put("/api/v1/members", json(members()));

        String uri = "/api/v1/diff?node_id=other";
        var request = web.request(HttpMethod.GET, uri);

        // The check of a response can outlast the cache's second, so it comes after both requests.
        WebFixture.await(request.send().compose(first -> request.send().map(second -> List.of(first, second))))
                .forEach(response -> web.contract().check(HttpMethod.GET, uri, response));

        assertThat(requests).hasSize(2); // the summary and the members
    }

    @ParameterizedTest
    @CsvSource({"401,409", "403,409", "404,404", "500,502"})
    void mapsTheErrorStatusOfThePeer(int answered, int shown) {
        start();
        handlers.put(
                "/api/v1/cluster",
                request -> request.response().setStatusCode(answered).end());

        assertProblem(shown, "responded with " + answered);
    }

    @Test
    void followsNoRedirect() {
        start();
        handlers.put(
                "/api/v1/cluster",
                request -> request.response()
                        .setStatusCode(302)
                        .putHeader("Location", "/api/v1/elsewhere")
                        .end());

        assertProblem(502, "responded with 302");
        assertThat(requests).hasSize(1);
    }

    @Test
    void rejectsADifferentNodeOnThePort() {
        start();
        handlers.put(
                "/api/v1/cluster",
                json(new JsonObject().put("cluster_id", "c").put("self", JsonFieldCodec.identity(SELF))));

        assertProblem(502, "a different node");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "root:x:0:0:root:/root:/bin/sh",
                "[]",
                "{}",
                "{\"members\":{}}",
                "{\"members\":[7]}",
                "{\"members\":[{\"id\":null}]}",
                "{\"members\":[{\"id\":{\"node_id\":\"\",\"generation_id\":-1,\"gossip_advertise_addr\":\"x\"}}]}",
                ""
            })
    void disclosesNothingOfAnInvalidResponse(String body) {
        start();
        handlers.put("/api/v1/members", request -> request.response().end(body));

        HttpResponse<?> response = assertProblem(502, "the member");
        assertThat(response.bodyAsString()).doesNotContain("root:");
    }

    @Test
    void readsNoMoreThanItsLimit() {
        start();
        handlers.put("/api/v1/cluster", request -> request.response().end("{\"a\":\"" + "x".repeat(20_000) + "\"}"));

        assertProblem(502, "more than 16384 bytes");
    }

    @Test
    void reportsAnUnreachableMember() {
        start();
        WebFixture.await(peer.close());

        assertProblem(502, "cannot be reached");
    }

    @Test
    void rejectsInvalidRequests() {
        start();

        assertThat(web.get("/api/v1/diff").statusCode()).isEqualTo(400);
        assertThat(compare("node_id=nobody").statusCode()).isEqualTo(404);
        assertThat(compare("node_id=self").statusCode()).isEqualTo(409);
    }

    @Test
    void sendsNoRequestWhenDisabled() {
        web.options.setCompareMembers(false);
        start();

        assertProblem(403, "compareMembers");
        assertThat(requests).isEmpty();
    }

    private void start(MemberSnapshot... more) {
        KeyMutation http = entry(ReservedKeys.HTTP, "127.0.0.1:" + peer.actualPort(), 1);
        MemberSnapshot self = member(SELF, MemberState.LIVE, 1);
        MemberSnapshot other = member(OTHER, MemberState.LIVE, 1, http);
        web.node.with(Stream.concat(Stream.of(self, other), Stream.of(more))
                .sorted(Comparator.comparing(shown -> shown.node().identity()))
                .toArray(MemberSnapshot[]::new));
        web.start();
    }

    private HttpResponse<?> assertProblem(int status, String reason) {
        HttpResponse<?> response = compare("node_id=other");
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.bodyAsJsonObject().getString("detail")).contains(reason);
        return response;
    }

    private HttpResponse<?> compare(String query) {
        return web.get("/api/v1/diff?" + query);
    }

    private static Consumer<HttpServerRequest> json(JsonObject body) {
        return request -> request.response().end(body.toBuffer());
    }

    private static JsonObject members(JsonObject... summaries) {
        return new JsonObject().put("members", new JsonArray(List.of(summaries)));
    }

    private static JsonObject summary(NodeIdentity identity, String state, long version) {
        return new JsonObject()
                .put("id", JsonFieldCodec.identity(identity))
                .put("state", state)
                .put("service", null)
                .put("keys", 0)
                .put("max_version", version)
                .put("last_gc_version", 0);
    }

    private static JsonObject key(String key, String value, long version) {
        return new JsonObject()
                .put("key", key)
                .put("value", value)
                .put("version", version)
                .put("status", "Set");
    }
}
