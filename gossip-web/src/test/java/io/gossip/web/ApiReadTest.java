/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.entry;
import static io.gossip.web.FakeNode.identity;
import static io.gossip.web.FakeNode.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.BusPicture;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApiReadTest {
    private static final String STORAGE =
            "{\"type\":\"storage\",\"sharded\":true,\"shard\":2,\"host\":\"127.0.0.1:8080\"}";

    private final WebFixture web = new WebFixture();

    @BeforeEach
    void start() {
        web.node.with(
                member(
                        SELF,
                        MemberState.LIVE,
                        1,
                        entry("a", "1", 1),
                        entry("b", "2", 2),
                        new KeyMutation("gone", "", 3, EntryStatus.TOMBSTONE),
                        entry("gossip:http", "h", 4),
                        new KeyMutation("ttl", "x", 5, EntryStatus.DELETE_AFTER_TTL)),
                member(identity("two", 1, "127.0.0.1:2"), MemberState.DEAD, 1, entry("old", "1", 1)),
                member(identity("two", -1, "127.0.0.1:3"), MemberState.LIVE, 1, entry("service", STORAGE, 1)),
                member(identity("zé", 3, "127.0.0.1:9"), MemberState.LEFT, 1));
        web.start();
    }

    @AfterEach
    void close() {
        web.close();
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private List<String> names(String query) {
        JsonArray members =
                web.get("/api/v1/members" + query).bodyAsJsonObject().getJsonArray("members");
        return members.stream()
                .map(member -> ((JsonObject) member).getJsonObject("id"))
                .map(id -> id.getString("node_id") + "/" + id.getValue("generation_id"))
                .toList();
    }

    private List<String> keys(String uri) {
        return web.get(uri).bodyAsJsonObject().getJsonArray("keys").stream()
                .map(entry -> ((JsonObject) entry).getString("key"))
                .toList();
    }

    @Test
    void showsTheClusterAtAGlance() {
        HttpResponse<Buffer> response = web.get("/api/v1/cluster");

        assertThat(response.bodyAsString())
                .isEqualTo("{\"sequence\":0,\"cluster_id\":\"c\",\"self\":{\"node_id\":\"self\",\"generation_id\":7,"
                        + "\"gossip_advertise_addr\":\"127.0.0.1:10000\"},\"protocol_version\":\"v0\","
                        + "\"protocol_versions\":[\"v0\",\"v1\",\"v2\"],\"members\":{\"live\":2,\"dead\":1,\"left\":1},"
                        + "\"keys\":5}");
        assertThat(response.getHeader("ETag")).isEqualTo("W/\"7-0-cluster\"");
    }

    @Test
    void listsMembersByStateServiceAndName() {
        assertThat(names("")).containsExactly("self/7", "two/1", "two/18446744073709551615", "zé/3");
        assertThat(names("?state=all")).hasSize(4);
        assertThat(names("?state=live")).containsExactly("self/7", "two/18446744073709551615");
        assertThat(names("?state=dead")).containsExactly("two/1");
        assertThat(names("?state=left")).containsExactly("zé/3");
        assertThat(names("?service=storage")).containsExactly("two/18446744073709551615");
        assertThat(names("?service=storage&state=dead")).isEmpty();
        assertThat(names("?node_id=two")).hasSize(2);
    }

    @Test
    void showsOneMemberInItsHighestGeneration() {
        assertThat(web.get("/api/v1/members/two").bodyAsString())
                .isEqualTo(
                        "{\"id\":{\"node_id\":\"two\",\"generation_id\":18446744073709551615,"
                                + "\"gossip_advertise_addr\":\"127.0.0.1:3\"},\"state\":\"live\",\"service\":" + STORAGE
                                + ",\"keys\":1,\"max_version\":1,\"last_gc_version\":0,\"offers\":[\"storage\"],\"http\":null,\"protocol_versions\":null}");
        assertThat(web.get("/api/v1/members/z%C3%A9").statusCode()).isEqualTo(200);
        assertThat(web.get("/api/v1/members/nobody").statusCode()).isEqualTo(404);
        assertThat(web.get("/api/v1/members/nobody/keys").statusCode()).isEqualTo(404);
        assertThat(web.get("/api/v1/keys?node_id=nobody").statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a/b", ".", "..", "a b+c%2F;?#&=", "€\ud83d\ude00", "/", "-", "keys", ":80", "\u0000"})
    void everyMemberAndEveryKeyCanBeReached(String name) {
        web.node.with(
                member(SELF, MemberState.LIVE, 1, entry(name, "own", 1)),
                member(identity(name, 1, "127.0.0.1:2"), MemberState.LIVE, 1, entry(name, "other", 1)));
        web.node.skip(); // forces a new snapshot
        web.node.publish("again", "2", 11);
        String part = encoded(name);

        WebFixture.await("it is listed", () -> !names("?node_id=" + part).isEmpty());
        assertThat(web.get("/api/v1/members/" + part).statusCode()).isEqualTo(200);
        for (String uri : List.of(
                "/api/v1/members/" + part + "/keys/" + part,
                "/api/v1/members/" + part + "/keys?key=" + part,
                "/api/v1/keys?node_id=" + part + "&key=" + part)) {
            assertThat(web.get(uri).bodyAsJsonObject().getString("value")).isEqualTo("other");
        }
        assertThat(keys("/api/v1/members/" + part + "/keys")).containsExactly(name);
    }

    @Test
    void aLongNameAndALongKeyCanBeReached() {
        String nodeId = "n".repeat(1_024);
        String key = "k" + "é".repeat(15_000); // 90 KB when percent-encoded
        web.node.with(
                member(SELF, MemberState.LIVE, 1),
                member(identity(nodeId, 1, "127.0.0.1:2"), MemberState.LIVE, 1, entry(key, "v", 1)));
        web.node.skip(); // forces a new snapshot
        web.node.publish("b", "1", 3);

        WebFixture.await("it is listed", () -> names("").size() == 2);
        assertThat(web.get("/api/v1/members/" + nodeId + "/keys/" + encoded(key))
                        .bodyAsJsonObject()
                        .getString("key"))
                .isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({
        "/members/, /members",
        "//members, /members",
        "/api//v1/members//, /api/v1/members",
        "/api/v1/members/self/, /api/v1/members/self",
        "/api/v1//members//self///keys/, /api/v1/members/self/keys",
        "/api/v1/keys/, /api/v1/keys",
        "//api/v1/keys/a, /api/v1/keys/a",
        "//, /",
        "/openapi.json/, /openapi.json"
    })
    void ignoresExtraSlashes(String uri, String meant) {
        assertThat(web.get(uri).bodyAsString()).isEqualTo(web.get(meant).bodyAsString());
    }

    @Test
    void checksThePreconditionOfTheRequestThatRendersTheOpenApiDocument() {
        assertThat(web.get("/openapi.json", Map.of("If-Match", "\"other\"")).statusCode())
                .isEqualTo(412);
        assertThat(web.get("/openapi.json").statusCode()).isEqualTo(200);
    }

    @Test
    void preservesSlashesInAKey() {
        assertThat(web.get("/api/v1/keys/a/").statusCode()).isEqualTo(404);
        assertThat(web.get("/api/v1/keys//a").statusCode()).isEqualTo(404);
    }

    @Test
    void listsKeysByPrefixInPagesAndWithReservedOnes() {
        assertThat(keys("/api/v1/members/self/keys")).containsExactly("a", "b", "ttl");
        assertThat(keys("/api/v1/keys")).containsExactly("a", "b", "ttl");
        assertThat(keys("/api/v1/keys?reserved=true")).containsExactly("a", "b", "gossip:http", "ttl");
        assertThat(keys("/api/v1/keys?prefix=t")).containsExactly("ttl");
        assertThat(keys("/api/v1/keys?prefix=z")).isEmpty();
        assertThat(keys("/api/v1/keys?after=a")).containsExactly("b", "ttl");
        assertThat(keys("/api/v1/keys?after=")).containsExactly("a", "b", "ttl");
        JsonObject page = web.get("/api/v1/keys?limit=2").bodyAsJsonObject();
        assertThat(page.getJsonArray("keys")).hasSize(2);
        assertThat(page.getBoolean("more")).isTrue();
        JsonObject last = web.get("/api/v1/keys?limit=2&after=b").bodyAsJsonObject();
        assertThat(last.getJsonArray("keys")).hasSize(1);
        assertThat(last.getBoolean("more")).isFalse();
    }

    @Test
    void readsOneKeyWithItsVersionAndHidesTombstones() {
        assertThat(web.get("/api/v1/keys/ttl").bodyAsString())
                .isEqualTo("{\"key\":\"ttl\",\"value\":\"x\",\"version\":5,\"status\":\"DeleteAfterTtl\"}");
        assertThat(web.get("/api/v1/keys/gossip:http").statusCode()).isEqualTo(200);
        assertThat(web.get("/api/v1/keys/gone").statusCode()).isEqualTo(404);
        assertThat(web.get("/api/v1/keys/absent").statusCode()).isEqualTo(404);
        assertThat(web.get("/api/v1/keys?key=").statusCode()).isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/cluster",
                "/api/v1/members",
                "/api/v1/members/self",
                "/api/v1/members/self/keys",
                "/api/v1/members/self/keys/a",
                "/api/v1/keys",
                "/api/v1/keys/a",
                "/openapi.json",
                "/docs"
            })
    void supportsIfNoneMatchAndHead(String uri) {
        HttpResponse<Buffer> first = web.get(uri);
        String tag = first.getHeader("ETag");

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(first.getHeader("Vary")).isEqualTo("Accept");
        for (String known : List.of(tag, tag.replace("W/", ""), "*", "\"x,*\", " + tag + ",\"y\"")) {
            HttpResponse<Buffer> again = web.get(uri, Map.of("If-None-Match", known));
            assertThat(again.statusCode()).as(known).isEqualTo(304);
            assertThat(again.body()).isNull();
        }
        assertThat(web.get(uri, Map.of("If-None-Match", "\"a,*\", W/\"x\"")).statusCode())
                .isEqualTo(200);
        HttpResponse<Buffer> head = web.send(HttpMethod.HEAD, uri);
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(head.getHeader("ETag")).isEqualTo(tag);
    }

    @Test
    void vitalsAreNotCacheable() {
        HttpResponse<Buffer> response = web.get("/api/v1/vitals");

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.getHeader("ETag")).isNull();
        assertThat(response.getHeader("Cache-Control")).isEqualTo("no-store");
    }

    @Test
    void listsTheConsumersOfEachBusAddress() {
        NodeIdentity two = identity("two", -1, "127.0.0.1:3");
        TreeMap<String, Map<NodeIdentity, Integer>> consumers = new TreeMap<>(Utf8::compare);
        consumers.put("<b>news</b>", Map.of(SELF, 2));
        consumers.put("orders", Map.of(two, 1));
        consumers.put("orders.late", Map.of(two, 3));
        web.node.bus = new BusPicture(
                List.of(new BusPicture.Member(SELF, "127.0.0.1", 7290), new BusPicture.Member(two, "::1", 7291)),
                consumers,
                List.of(new BusPicture.Voter(two, "0-x", true)));

        JsonObject all = web.get("/api/v1/bus").bodyAsJsonObject();
        assertThat(all.getJsonArray("voters").encode())
                .isEqualTo("[{\"node_id\":\"two\",\"group\":\"0-x\",\"leads\":true}]");
        assertThat(all.getJsonArray("members").getJsonObject(1).encode())
                .isEqualTo("{\"id\":{\"node_id\":\"two\",\"generation_id\":18446744073709551615,"
                        + "\"gossip_advertise_addr\":\"127.0.0.1:3\"},\"host\":\"::1\",\"port\":7291}");
        assertThat(addresses(all)).containsExactly("<b>news</b>", "orders", "orders.late");
        assertThat(all.getJsonArray("addresses").getJsonObject(0).encode())
                .isEqualTo("{\"address\":\"<b>news</b>\",\"consumers\":[{\"node_id\":\"self\",\"count\":2}]}");
        assertThat(all.getBoolean("more")).isFalse();

        JsonObject first = web.get("/api/v1/bus?prefix=ord&limit=1").bodyAsJsonObject();
        assertThat(addresses(first)).containsExactly("orders");
        assertThat(first.getBoolean("more")).isTrue();
        JsonObject second =
                web.get("/api/v1/bus?prefix=ord&limit=1&after=orders").bodyAsJsonObject();
        assertThat(addresses(second)).containsExactly("orders.late");
        assertThat(second.getBoolean("more")).isFalse();
    }

    @Test
    void aKeyedBusIsNotHiddenAsInternal() {
        TreeMap<String, Map<NodeIdentity, Integer>> consumers = new TreeMap<>(Utf8::compare);
        List.of(
                        "__vertx.x",
                        "gossip.keyed/orders",
                        "gossip.keyed-consumer/self/1/orders",
                        "gossip.keyed-sender/self",
                        "news")
                .forEach(address -> consumers.put(address, Map.of(SELF, 1)));
        web.node.bus = new BusPicture(List.of(), consumers, List.of());

        assertThat(addresses(web.get("/api/v1/bus?hide_internal=true").bodyAsJsonObject()))
                .containsExactly("gossip.keyed/orders", "news");
    }

    private static List<String> addresses(JsonObject page) {
        return page.getJsonArray("addresses").stream()
                .map(address -> ((JsonObject) address).getString("address"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/cluster?x=1",
                "/api/v1/members?state=alive",
                "/api/v1/members?state=live&state=live",
                "/api/v1/members?wait=61s",
                "/api/v1/members?wait=1",
                "/api/v1/members/%zz",
                "/api/v1/members/%ff/keys",
                "/api/v1/keys?limit=0",
                "/api/v1/keys?limit=10001",
                "/api/v1/keys?limit=01",
                "/api/v1/keys?reserved=yes",
                "/api/v1/keys/%",
                "/api/v1/vitals?wait=1s",
                "/api/v1/bus?limit=1001",
                "/api/v1/bus?wait=1s",
                "/api/v1/events?x"
            })
    void rejectsInvalidParameters(String uri) {
        assertThat(web.get(uri).statusCode()).isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10%20s", "1.5s", "1MIN", "PT10S", "30+seconds", "0"})
    void acceptsTheDurationFormatsOfOptions(String wait) {
        assertThat(web.get("/api/v1/members?wait=" + wait).statusCode()).isEqualTo(200);
    }

    @Test
    void suggestsAUnitForADurationWithoutOne() {
        assertThat(web.get("/api/v1/members?wait=10").bodyAsJsonObject().getString("detail"))
                .startsWith("parameter 'wait'")
                .endsWith("write 10s or 10ms");
    }

    @Test
    void responds406WhenAcceptExcludesTheMediaType() {
        assertThat(web.get("/api/v1/cluster", Map.of("Accept", "text/html")).statusCode())
                .isEqualTo(406);
        assertThat(web.get("/api/v1/cluster", Map.of("Accept", "application/json;q=0, */*"))
                        .statusCode())
                .isEqualTo(406);
        assertThat(web.get("/api/v1/cluster", Map.of("Accept", "text/html, application/*;q=0.1"))
                        .statusCode())
                .isEqualTo(200);
        assertThat(web.get("/api/v1/events", Map.of("Accept", "application/json"))
                        .statusCode())
                .isEqualTo(406);
    }

    @Test
    void everyPathListsItsMethodsAndRejectsOthers() {
        for (ApiContract.Operation operation : web.contract().operations()) {
            String uri = operation.path().replaceAll("\\{\\w+}", "x");
            for (String method : ApiContract.methods()) {
                HttpMethod sent = HttpMethod.valueOf(method.toUpperCase(java.util.Locale.ROOT));
                if (!web.contract().methodsAtPathOf(operation).contains(sent.name())
                        || sent.equals(HttpMethod.OPTIONS)) {
                    HttpResponse<Buffer> response = web.send(sent, uri);
                    assertThat(response.statusCode()).isEqualTo(sent.equals(HttpMethod.OPTIONS) ? 204 : 405);
                    assertThat(ApiContract.allowed(response))
                            .isEqualTo(web.contract().methodsAtPathOf(operation));
                }
            }
        }
    }

    @Test
    void theDocsPageLoadsNoExternalResources() {
        HttpResponse<Buffer> page = web.get("/docs");

        assertThat(page.getHeader("Content-Type")).startsWith("text/html");
        assertThat(page.getHeader("Content-Security-Policy")).contains("default-src 'none'", "connect-src 'self'");
        assertThat(page.bodyAsString())
                .doesNotContain("http://", "https://", "src=")
                .contains("/openapi.json");
    }
}
