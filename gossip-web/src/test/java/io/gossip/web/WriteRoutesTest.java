/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

public class WriteRoutesTest {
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

    static void assertProblem(HttpResponse<Buffer> response, int status, String title) {
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.getHeader("Content-Type")).isEqualTo("application/problem+json");
        JsonObject problem = response.bodyAsJsonObject();
        assertThat(problem.fieldNames()).containsExactly("type", "title", "status", "detail");
        assertThat(problem.getString("type")).isEqualTo("about:blank");
        assertThat(problem.getString("title")).isEqualTo(title);
        assertThat(problem.getInteger("status")).isEqualTo(status);
        assertThat(problem.getString("detail")).isNotBlank();
    }

    private void assertSet(HttpResponse<Buffer> response, String key, String value) {
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.bodyAsString()).isEqualTo("{\"status\":true}");
        assertThat(response.getHeader("Cache-Control")).isEqualTo("no-store");
        JsonObject asked = new JsonObject().put("action", "set").put("key", key).put("value", value);
        assertThat(web.node.writes.poll()).isEqualTo(asked);
    }

    @Test
    void setsAKeyWithAndWithoutTheSlash() {
        assertSet(web.get("/set_kv/?key=foo&value=bar"), "foo", "bar");
        assertSet(web.get("/set_kv?key=foo&value="), "foo", "");
        assertSet(
                web.get("/set_kv/?value=b+c%2B;d%3D=&other=1&key=%C3%A9%F0%9F%98%80%26"), "é\ud83d\ude00&", "b c+;d==");
    }

    @Test
    void setsAKeyByPostAndPutFromQueryOrForm() {
        MultiMap form = MultiMap.caseInsensitiveMultiMap().add("key", "é&").add("value", "a b\u20ac");
        assertSet(web.form(HttpMethod.POST, "/set_kv/", form), "é&", "a b\u20ac");
        assertSet(web.form(HttpMethod.PUT, "/set_kv", form), "é&", "a b\u20ac");
        assertSet(web.send(HttpMethod.POST, "/set_kv?key=k&value=v"), "k", "v");
        MultiMap value = MultiMap.caseInsensitiveMultiMap().add("value", "v");
        assertSet(web.form(HttpMethod.PUT, "/set_kv/?key=k", value), "k", "v");
        MultiMap large = MultiMap.caseInsensitiveMultiMap().add("value", "v".repeat(32_000));
        assertSet(web.form(HttpMethod.PUT, "/set_kv/?key=k", large), "k", "v".repeat(32_000));
    }

    @Test
    void listsMembersThatDidNotAcknowledgeInTime() {
        assertThat(put("").bodyAsString()).isEqualTo("{\"version\":1,\"outcome\":\"created\"}");
        assertThat(web.node.awaited).isEmpty();

        assertThat(put("?wait=500ms").bodyAsString())
                .isEqualTo("{\"version\":1,\"outcome\":\"created\",\"unconfirmed\":[]}");
        web.node.unconfirmed = Set.of(SELF);
        HttpResponse<Buffer> late = put("?wait=1m");
        assertThat(late.statusCode()).isEqualTo(201);
        assertThat(late.bodyAsJsonObject()
                        .getJsonArray("unconfirmed")
                        .getJsonObject(0)
                        .getString("node_id"))
                .isEqualTo("self");
        assertThat(web.node.awaited)
                .containsExactly(List.of(1L, Duration.ofMillis(500)), List.of(1L, Duration.ofMinutes(1)));

        assertProblem(put("?wait=61s"), 400, "Bad Request");
        assertProblem(put("?wait=5"), 400, "Bad Request");
    }

    private HttpResponse<Buffer> put(String query) {
        return web.send(
                HttpMethod.PUT, "/api/v1/keys/k" + query, Map.of("Content-Type", "text/plain"), Buffer.buffer("v"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/set_kv/",
                "/set_kv/?key=&value=v",
                "/set_kv/?value=v",
                "/set_kv/?key=k",
                "/set_kv?key=k&key=l&value=v",
                "/set_kv?key=%zz&value=v",
                "/set_kv?key=k&value=%4",
                "/set_kv?key=%ff&value=v",
                "/set_kv?key=%ed%a0%80&value=v"
            })
    void rejectsMissingEmptyOrMalformedParameters(String uri) {
        assertProblem(web.get(uri), 400, "Bad Request");
        assertThat(web.node.writes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "400, 400, Bad Request",
        "403, 403, Forbidden",
        "413, 413, Content Too Large",
        "507, 507, Insufficient Storage",
        "422, 422, Unprocessable Content",
        "503, 503, Service Unavailable",
        "77, 503, Service Unavailable"
    })
    void forwardsTheErrorOfTheNode(int code, int status, String title) {
        web.node.rejectWrites(code, "because of the key");

        HttpResponse<Buffer> response = web.get("/set_kv/?key=k&value=v");

        assertProblem(response, status, title);
        assertThat(response.bodyAsJsonObject().getString("detail")).isEqualTo("because of the key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"key=k&value=%zz", "key=k&value=%ff", "key=%4&value=v", "key=k&key=l&value=v"})
    void rejectsMalformedForms(String form) {
        assertProblem(
                WebFixture.await(web.request(HttpMethod.POST, "/set_kv")
                        .putHeader("Content-Type", "application/x-www-form-urlencoded")
                        .sendBuffer(Buffer.buffer(form))),
                400,
                "Bad Request");
        assertThat(web.node.writes).isEmpty();
    }

    @Test
    void rejectsLargeBodiesOtherMediaTypesAndLongLines() {
        Buffer large = Buffer.buffer("key=k&value=" + "v".repeat(300_000));
        assertProblem(
                WebFixture.await(web.request(HttpMethod.POST, "/set_kv")
                        .putHeader("Content-Type", "application/x-www-form-urlencoded")
                        .sendBuffer(large)),
                413,
                "Content Too Large");
        assertProblem(
                WebFixture.await(web.request(HttpMethod.POST, "/set_kv").sendJsonObject(new JsonObject())),
                415,
                "Unsupported Media Type");
        assertSet(web.get("/set_kv?key=k&value=" + "v".repeat(125_000)), "k", "v".repeat(125_000));
        assertProblem(web.get("/set_kv?key=k&value=" + "v".repeat(132_000)), 414, "URI Too Long");
        assertProblem(web.get("/", Map.of("X-Long", "v".repeat(20_000))), 431, "Request Header Fields Too Large");
        assertThat(web.node.writes).isEmpty();
    }

    @Test
    void ignoresOtherFormFields() {
        assertSet(
                WebFixture.await(web.request(HttpMethod.POST, "/set_kv")
                        .putHeader("Content-Type", "application/x-www-form-urlencoded")
                        .sendBuffer(Buffer.buffer("other=1&".repeat(300) + "key=k&value=v"))),
                "k",
                "v");
    }

    @Test
    void updatesTheService() {
        HttpResponse<Buffer> response = web.get("/update_service?service_type=storage&shard=2&host=127.0.0.1:80");

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.bodyAsString()).isEqualTo("{\"status\":true,\"message\":\"Service updated successfully\"}");
        JsonObject asked = java.util.Objects.requireNonNull(web.node.writes.poll());
        assertThat(asked.getString("action")).isEqualTo("setService");
        assertThat(asked.getString("type")).isEqualTo("storage");
        assertThat(asked.getLong("shard")).isEqualTo(2);
        assertThat(asked.getString("host")).isEqualTo("127.0.0.1:80");

        assertThat(web.get("/update_service?service_type=api_gateway").statusCode())
                .isEqualTo(200);
        assertThat(java.util.Objects.requireNonNull(web.node.writes.poll()).containsKey("host"))
                .isFalse();
    }

    @Test
    void reportsWhyAServiceIsRejected() {
        assertThat(web.get("/update_service?service_type=storage&shard=x").bodyAsJsonObject())
                .isEqualTo(new JsonObject()
                        .put("status", false)
                        .put("message", "Invalid shard 'x', allowed: 0 and above"));
        web.node.rejectWrites(400, "Unknown service type '', allowed: storage");

        HttpResponse<Buffer> response = web.get("/update_service");

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.getHeader("Content-Type")).isEqualTo("application/json");
        assertThat(response.bodyAsString())
                .isEqualTo("{\"status\":false,\"message\":\"Unknown service type '', allowed: storage\"}");
        web.node.rejectWrites(503, "closing");
        assertProblem(web.get("/update_service?service_type=storage"), 503, "Service Unavailable");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service_type=%zz",
                "service_type=storage&shard=%4",
                "service_type=storage&host=%ff",
                "service_type=storage&service_type=searcher",
                "service_type=storage&shard=1&shard=1",
                "service_type=storage&shard=99999999999999999999"
            })
    void reportsMalformedServiceParametersInTheSameFormat(String query) {
        HttpResponse<Buffer> response = web.get("/update_service?" + query);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.getHeader("Content-Type")).isEqualTo("application/json");
        JsonObject body = response.bodyAsJsonObject();
        assertThat(body.fieldNames()).containsExactly("status", "message");
        assertThat(body.getBoolean("status")).isFalse();
        assertThat(body.getString("message")).isNotBlank();
        assertThat(web.node.writes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Origin, http://evil.example",
        "Origin, null",
        "Origin, http://127.0.0.1:1",
        "Origin, ':'",
        "Sec-Fetch-Site, cross-site",
        "Sec-Fetch-Site, same-site"
    })
    void rejectsCrossOriginWrites(String header, String value) {
        Map<String, String> headers = Map.of(header, value);

        assertProblem(web.get("/set_kv/?key=k&value=v", headers), 403, "Forbidden");
        assertProblem(web.get("/set_kv?key=k&value=v", headers), 403, "Forbidden");
        assertProblem(web.get("/update_service?service_type=storage", headers), 403, "Forbidden");
        assertProblem(
                WebFixture.await(web.request(HttpMethod.POST, "/set_kv?key=k&value=v")
                        .putHeader(header, value)
                        .send()),
                403,
                "Forbidden");
        assertThat(web.node.writes).isEmpty();
        assertThat(web.get("/members", headers).statusCode()).isEqualTo(200);
    }

    @Test
    void acceptsWritesFromItsOwnPagesAndFromTheAddressBar() {
        String own = "http://127.0.0.1:" + web.port();
        assertSet(web.get("/set_kv?key=k&value=v", Map.of("Origin", own, "Sec-Fetch-Site", "same-origin")), "k", "v");
        assertSet(web.get("/set_kv?key=k&value=v", Map.of("Sec-Fetch-Site", "none")), "k", "v");
    }

    @Test
    void respondsToUnknownPathsAndMethodsWithProblems() {
        assertProblem(web.get("/nothing"), 404, "Not Found");
        assertProblem(web.get("/members/x"), 404, "Not Found");
        assertProblem(web.get("/%zz"), 400, "Bad Request");
        HttpResponse<Buffer> post = web.send(HttpMethod.POST, "/members");
        assertProblem(post, 405, "Method Not Allowed");
        assertThat(post.getHeader("Allow")).isEqualTo("GET, HEAD, OPTIONS");
        HttpResponse<Buffer> delete = web.send(HttpMethod.DELETE, "/set_kv/?key=k");
        assertProblem(delete, 405, "Method Not Allowed");
        assertThat(delete.getHeader("Allow")).isEqualTo("GET, POST, PUT, OPTIONS");
        assertThat(web.send(HttpMethod.HEAD, "/set_kv?key=k&value=v").statusCode())
                .isEqualTo(405);
        assertThat(web.node.writes).isEmpty();
    }
}
