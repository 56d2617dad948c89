/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.WebFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The service routes of one real member, checked against the OpenAPI document. The explorer tests them under faults. */
class ServiceRoutesIT {
    private static final String SERVICES = "/api/v1/services";
    private static final String OFFERS = "/api/v1/offers";
    private static final Map<String, String> READER = Map.of("Authorization", "Bearer read-0123456789ab");
    private static final Map<String, String> WRITER =
            Map.of("Authorization", "Bearer write-0123456789", "Content-Type", "application/json");

    private final WebFixture web = new WebFixture();
    private String member = "";

    @BeforeEach
    void start() {
        GossipNodeOptions node = new GossipNodeOptions().setNodeId("one").setListenAddress("127.0.0.1:0");
        member = await(web.vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(node))));
        web.options
                .setMaxHeldAnswers(1)
                .getSecurity()
                .setTokens(List.of(
                        new AccessToken("read-0123456789ab", TokenRole.READ),
                        new AccessToken("write-0123456789", TokenRole.WRITE)));
        web.startWebOnly();
    }

    @AfterEach
    void close() {
        web.close();
    }

    private HttpResponse<Buffer> put(String path, String body) {
        return web.send(HttpMethod.PUT, SERVICES + path, WRITER, Buffer.buffer(body.replace('\'', '"')));
    }

    private void offer(String path, String body) {
        assertThat(put(path + "?expires=10m", body).statusCode()).isEqualTo(204);
    }

    private HttpResponse<Buffer> delete(String path) {
        return web.send(HttpMethod.DELETE, SERVICES + path, WRITER, null);
    }

    private HttpResponse<Buffer> get(String path) {
        return web.get(SERVICES + path, READER);
    }

    private List<Object> column(String path, String list, String field) {
        return get(path).bodyAsJsonObject().getJsonArray(list).stream()
                .map(row -> ((JsonObject) row).getValue(field))
                .toList();
    }

    @Test
    void listsSelectsReplacesAndWithdrawsOffers() {
        offer("/reports/9100", "{'metadata':{'version':'2','url':'a:b'},'tls':true,'shard':3}");
        offer("/reports/9101", "{'metadata':{'version':'2'}}");
        offer("/charts/9100", "");

        assertThat(column("", "services", "name")).containsExactly("charts", "reports");
        assertThat(column("?where=version:2", "services", "name")).containsExactly("reports");
        assertThat(column("/reports", "providers", "tls")).containsExactly(true, false);
        assertThat(column("/reports?where=version:2&where=url:a:b", "providers", "shard"))
                .containsExactly(3);
        assertThat(column("/reports?where=version:1&where=version:2", "providers", "address"))
                .isEmpty();

        offer("/reports/9100", "{}");
        assertThat(column("/reports?where=version:2", "providers", "address")).containsExactly("127.0.0.1:9101");
        assertThat(delete("/charts/9100").bodyAsString()).isEqualTo("{\"unconfirmed\":[]}");
        assertThat(column("/charts", "providers", "address")).isEmpty();
        assertThat(delete("/charts/9100").statusCode()).isEqualTo(404);
    }

    @Test
    void releasedResponsesKeepTheirShapeBesideOffers() {
        offer("/reports/9100", "{'metadata':{'version':'2'},'tls':true}");

        assertThat(List.of("/", "/members", "/api/v1/members", "/api/v1/node", "/api/v1/owners?service=reports&key=k"))
                .allMatch(path -> web.get(path, READER).statusCode() == 200); // the fixture checks the shape
    }

    @Test
    void showsAllShardsOfAnOffer() {
        offer("/index/9100", "{'shards':[3,1]}");

        assertThat(column("/index", "providers", "shard")).containsExactly(3);
        assertThat(column("/index", "providers", "shards")).containsExactly(JsonArray.of(3, 1));
        assertThat(web.get(OFFERS, READER).bodyAsString()).contains("\"shards\":[3,1]");
        assertThat(get("?format=prometheus").bodyAsString()).contains("\"__meta_gossip_shards\":\",3,1,\"");
    }

    @Test
    void metadataSetsNoneOfPrometheusOwnLabels() {
        offer("/reports/9100", "{'metadata':{'__address__':'x','service':'y','a.b-c':'<z>'},'tls':true,'shard':3}");

        JsonObject group = get("?format=prometheus").bodyAsJsonArray().getJsonObject(0);

        assertThat(group.getJsonArray("targets")).containsExactly("127.0.0.1:9100");
        assertThat(group.getJsonObject("labels"))
                .isEqualTo(JsonObject.of("__meta_gossip_service", "reports")
                        .put("__meta_gossip_node_id", "one")
                        .put("__meta_gossip_scheme", "https")
                        .put("__meta_gossip_shard", "3")
                        .put("__meta_gossip_metadata___address__", "x")
                        .put("__meta_gossip_metadata_service", "y")
                        .put("__meta_gossip_metadata_a_b_c", "<z>"));
        assertThat(get("/unknown?format=prometheus").bodyAsString()).isEqualTo("[]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /a%20b/1?expires=6s | {}                           | a b
            /a/65536?expires=6s | {}                           | port
            /a/1                | {}                           | expires
            /a/1?expires=999ms  | {}                           | expires
            /a/1?expires=601s   | {}                           | expires
            /a/1?expires=6s     | {'host':'127.0.0.2'}         | host
            /a/1?expires=6s     | {'shard':-1}                 | shard
            /a/1?expires=6s     | {'shards':[]}                | shards
            /a/1?expires=6s     | {'shards':[1,null]}          | shards
            /a/1?expires=6s     | {'shards':[1],'shard':1}     | either
            /a/1?expires=6s     | {'metadata':{'version':2}}   | version
            /a/1?expires=6s     | {'metadata':{'a:b':''}}      | a:b
            /a/1?expires=6s     | {'metadata':{'odd':'\\ud800'}} | odd
            /a/1?expires=6s     | {'tls':true,'tls':false}     | JSON
            """)
    void namesWhatIsWrongWithAnOffer(String path, String body, String culprit) {
        HttpResponse<Buffer> response = put(path, body);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.bodyAsJsonObject().getString("detail")).contains(culprit);
        assertThat(column("", "services", "name")).isEmpty();
    }

    @Test
    void rejectsOffersAndSelectionsPastTheirLimits() {
        String large = "{'metadata':{'text':'" + "x".repeat(10_000) + "'}}";
        offer("/a/1", large);
        offer("/a/1", large);

        assertThat(put("/b/1?expires=6s", large).statusCode()).isEqualTo(413);
        assertThat(get("?" + "where=a:b&".repeat(16)).statusCode()).isEqualTo(200);
        assertThat(get("?" + "where=a:b&".repeat(17)).statusCode()).isEqualTo(400);
        assertThat(get("?where=version").statusCode()).isEqualTo(400);
    }

    @Test
    void takesNullForAFieldAndExplainsCommonMistakes() {
        offer("/a/1", "{'metadata':null,'tls':null,'shard':null}");

        assertThat(put("/a/1?expires=6s", "{'host':null}").statusCode()).isEqualTo(400);
        assertThat(get("/a?where=url=http://x").statusCode()).isEqualTo(400);
        assertThat(put("/a?expires=6s", "").bodyAsJsonObject().getString("detail"))
                .contains("NAME/PORT");
    }

    @Test
    void aDrainEndsALongPollForTheOffersAndLeavesOtherTagsAlone() {
        offer("/a/1", "{'metadata':{'version':'2'},'shard':3}");
        offer("/b/1", "");
        String other = web.get(OFFERS + "?service=b", READER).getHeader("ETag");
        var poll = web.request(HttpMethod.GET, OFFERS + "?service=a&wait=60s")
                .putHeader(
                        "If-None-Match", web.get(OFFERS + "?service=a", READER).getHeader("ETag"));
        READER.forEach(poll::putHeader);
        var held = poll.send();
        await("the poll is held", () -> web.api().pendingLongPolls() == 1);

        JsonObject drained = post("drain?node_id=one&service=a", WRITER).bodyAsJsonObject();

        JsonObject offer = await(held).bodyAsJsonObject().getJsonArray("offers").getJsonObject(0);
        assertThat(offer.getMap())
                .containsEntry("state", "drained")
                .containsEntry("provider", false)
                .containsEntry("address", "127.0.0.1:1")
                .containsEntry("shard", 3);
        assertThat(drained.getJsonArray("offers")).containsExactly(offer.put("providers", 0));
        assertThat(web.get(OFFERS + "?service=b", READER).getHeader("ETag")).isEqualTo(other);
        assertThat(column("", "services", "name")).containsExactly("b");

        assertThat(post("resume?node_id=one", WRITER).statusCode()).isEqualTo(200);
        assertThat(column("", "services", "name")).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain", "resume"})
    void guardsTheDrainAndTheResume(String verb) {
        offer("/a/1", "");

        assertThat(web.get(OFFERS).statusCode()).isEqualTo(401);
        assertThat(post(verb + "?node_id=one", Map.of()).statusCode()).isEqualTo(401);
        assertThat(post(verb + "?node_id=one", READER).statusCode()).isEqualTo(403);
        assertThat(post(verb, WRITER).statusCode()).isEqualTo(400);
        assertThat(post(verb + "?node_id=two", WRITER).statusCode()).isEqualTo(409);
        assertThat(post(verb + "?node_id=one&service=b", WRITER).statusCode()).isEqualTo(409);
        assertThat(post(verb + "?node_id=one&service=", WRITER).statusCode()).isEqualTo(400);
        assertThat(post(verb + "?node_id=one&service=*", WRITER).statusCode()).isEqualTo(400);
        assertThat(web.get("/api/v1/" + verb + "?node_id=one", WRITER).statusCode())
                .isEqualTo(405);
        assertThat(column("", "services", "name")).containsExactly("a");
    }

    private HttpResponse<Buffer> post(String route, Map<String, String> headers) {
        return web.send(HttpMethod.POST, "/api/v1/" + route, headers, null);
    }

    @Test
    void leavesAnOfferOfJavaCodeAlone() {
        await(ServiceRegistry.create(web.vertx).offer("orders", 8080));

        assertThat(put("/orders/8080?expires=6s", "").statusCode()).isEqualTo(409);
        assertThat(delete("/orders/8080").statusCode()).isEqualTo(409);
        assertThat(column("/orders", "providers", "address")).containsExactly("127.0.0.1:8080");
    }

    @Test
    void needsTheTokensOfTheOtherRoutes() {
        assertThat(web.get(SERVICES).statusCode()).isEqualTo(401);
        assertThat(web.get(SERVICES + "/a?format=prometheus").statusCode()).isEqualTo(401);
        assertThat(web.send(HttpMethod.PUT, SERVICES + "/a/1?expires=6s", READER, null)
                        .statusCode())
                .isEqualTo(403);
        assertThat(web.send(HttpMethod.DELETE, SERVICES + "/a/1", READER, null).statusCode())
                .isEqualTo(403);
    }

    @Test
    void longPollsAreLimitedAndEndWithTheMember() {
        var poll = web.request(HttpMethod.GET, SERVICES + "/a?wait=60s")
                .putHeader("If-None-Match", get("/a").getHeader("ETag"));
        READER.forEach(poll::putHeader);
        var held = poll.send();
        await("the poll is held", () -> web.api().pendingLongPolls() == 1);
        assertThat(await(poll.send()).statusCode()).isEqualTo(503);

        await(web.vertx.undeploy(member));

        assertThat(await(held).statusCode()).isEqualTo(503);
        assertThat(put("/a/1?expires=6s", "").statusCode()).isEqualTo(503);
    }
}
