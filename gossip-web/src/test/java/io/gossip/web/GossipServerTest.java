/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.event.ClusterEvent;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.gossip.web.internal.monitoring.HttpAddressAdvertiser;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTTP interface with real nodes on an in-memory network. */
class GossipServerTest {
    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(vertx);
    private final InMemoryNetwork network = new InMemoryNetwork(new Random(1));

    @AfterEach
    void close() {
        WebFixture.await(vertx.close());
    }

    private GossipServer start(String name, int gossipPort) {
        return WebFixture.await(GossipServer.start(vertx, options(name, gossipPort, 0), network.transport()));
    }

    private static GossipServerOptions options(String name, int gossipPort, int httpPort) {
        GossipNodeOptions node = new GossipNodeOptions()
                .setNodeId(name)
                .setListenAddress("127.0.0.1:" + gossipPort)
                .setSeedNodes(List.of("127.0.0.1:7001"))
                .setGossipIntervalMillis(20)
                .setPhiThreshold(1_000);
        GossipOptions gossip =
                new GossipOptions().setAddressPrefix(name).setNode(node).setInitialKeyValues(Map.of("initial", "1"));
        return new GossipServerOptions(gossip, new GossipWebOptions().setPort(httpPort));
    }

    @Test
    void listensOnTheGossipHostAndPortByDefault() {
        int free = FreePorts.next();
        GossipServerOptions options = options("a", free, 0).setWeb(new GossipWebOptions());

        GossipServer server = WebFixture.await(GossipServer.start(vertx, options, network.transport()));

        assertThat(server.httpPort()).isEqualTo(free);
        assertThat(server.options().getWeb().getPort()).isEqualTo(free);
        assertThat(new GossipServerOptions(options.toJson())).isEqualTo(options);
        assertThat(WebFixture.await(server.reconfigure(options)).needRestart()).isEmpty();
        assertThat(options("a", free, 7).toJson().getJsonObject("web").getInteger("port"))
                .isEqualTo(7);
    }

    private HttpResponse<Buffer> get(GossipServer server, String uri) {
        return WebFixture.await(client.get(server.httpPort(), "127.0.0.1", uri).send());
    }

    private static int members(HttpResponse<Buffer> response) {
        return response.bodyAsJsonObject().getJsonArray("members").size();
    }

    private JsonObject nodeState(GossipServer server, String nodeId) {
        JsonArray states = get(server, "/")
                .bodyAsJsonObject()
                .getJsonObject("cluster_state")
                .getJsonArray("node_states");
        return states.stream()
                .map(JsonObject.class::cast)
                .filter(state ->
                        state.getJsonObject("chitchat_id").getString("node_id").equals(nodeId))
                .findFirst()
                .orElseGet(() -> new JsonObject().put("heartbeat", -1L).put("key_values", new JsonObject()));
    }

    @Test
    void aWriteAtOneMemberIsVisibleAtTheOther() {
        GossipServer one = start("one", 7001);
        GossipServer two = start("two", 7002);
        WebFixture.await(
                "each lists both", () -> members(get(one, "/members")) == 2 && members(get(two, "/members")) == 2);

        assertThat(get(one, "/set_kv/?key=color&value=gr%C3%BCn").bodyAsString())
                .isEqualTo("{\"status\":true}");
        WebFixture.await(
                "the key arrives",
                () -> nodeState(two, "one").getJsonObject("key_values").containsKey("color"));
        JsonObject color = nodeState(two, "one").getJsonObject("key_values").getJsonObject("color");
        assertThat(color.encode()).isEqualTo("{\"value\":\"grün\",\"version\":5,\"status\":\"Set\"}");

        long heartbeat = nodeState(two, "one").getLong("heartbeat");
        WebFixture.await("heartbeats rise", () -> nodeState(two, "one").getLong("heartbeat") > heartbeat);

        assertThat(get(two, "/update_service?service_type=storage&shard=2").statusCode())
                .isEqualTo(200);
        WebFixture.await(
                "the service arrives", () -> get(one, "/members").bodyAsString().contains("\"shard\":2"));

        WebFixture.await(two.close());
        WebFixture.await("the leaver is no longer live", () -> members(get(one, "/members")) == 1);
        assertThat(members(get(one, "/members?all=true"))).isEqualTo(2);
        assertThat(get(one, "/").bodyAsJsonObject().getJsonArray("dead_nodes")).hasSize(1);
    }

    @Test
    void mapsRejectedWritesToStatusCodes() {
        GossipServer server = start("one", 7001);

        assertThat(get(server, "/set_kv?key=gossip%3Astate&value=v").statusCode())
                .isEqualTo(403);
        assertThat(get(server, "/set_kv?key=%C3%A9&value=v").statusCode()).isEqualTo(422);
        assertThat(get(server, "/set_kv?key=k&value=" + "v".repeat(40_000)).statusCode())
                .isEqualTo(413);
        assertThat(get(server, "/set_kv?key=k&value=").statusCode()).isEqualTo(200);
        HttpResponse<Buffer> unknown = get(server, "/update_service?service_type=x");
        assertThat(unknown.statusCode()).isEqualTo(400);
        assertThat(unknown.bodyAsJsonObject().getBoolean("status")).isFalse();
        assertThat(unknown.bodyAsJsonObject().getString("message")).contains("'x'", "api_gateway", "storage");
        assertThat(get(server, "/update_service?service_type=storage&host=nowhere")
                        .bodyAsJsonObject()
                        .getString("message"))
                .contains("Invalid host format 'nowhere'");
        assertThat(get(server, "/update_service?service_type=api_gateway&shard=1")
                        .bodyAsJsonObject()
                        .getString("message"))
                .contains("Invalid shard 1");
    }

    @Test
    void responds503AfterTheNodeHasLeft() {
        GossipServer server = start("one", 7001);
        int port = server.httpPort();
        String tag = get(server, "/").getHeader("ETag");

        WebFixture.await(server.service().leave());

        assertNodeUnavailable(port, tag);
    }

    @Test
    void responds503AfterTheNodeWasAborted() {
        GossipServer server = start("one", 7001);
        int port = server.httpPort();
        String tag = get(server, "/").getHeader("ETag");

        WebFixture.await(server.node().abort());

        assertNodeUnavailable(port, tag);
    }

    @Test
    void responds503UntilAnUndeployedNodeIsReplaced() {
        GossipServerOptions options = options("one", 7001, 0);
        GossipWebVerticle web = new GossipWebVerticle(
                new GossipWebOptions().setPort(0).setAddressPrefix("one").setGossipIntervalMillis(20));
        String node =
                WebFixture.await(vertx.deployVerticle(new GossipVerticle(options.getGossip(), network.transport())));
        WebFixture.await(vertx.deployVerticle(web));
        int port = web.actualPort();
        WebFixture.await(
                "the address is advertised, which changes the state",
                () -> get(port, "/api/v1/keys?reserved=true&prefix=gossip:http", "")
                        .bodyAsString()
                        .contains("127.0.0.1"));
        String tag = get(port, "/", "").getHeader("ETag");
        assertThat(get(port, "/", tag).statusCode()).isEqualTo(304);

        WebFixture.await(vertx.undeploy(node));

        assertNodeUnavailable(port, tag);

        WebFixture.await(vertx.deployVerticle(new GossipVerticle(options.getGossip(), network.transport())));
        WebFixture.await("the new node is found", () -> get(port, "/", tag).statusCode() == 200);
        assertThat(get(port, "/members", "").statusCode()).isEqualTo(200);
    }

    private void assertNodeUnavailable(int port, String tag) {
        WebFixture.await("reads fail", () -> get(port, "/members", "").statusCode() == 503);
        HttpResponse<Buffer> state = get(port, "/", tag);
        assertThat(state.statusCode()).isEqualTo(503);
        assertThat(state.getHeader("Content-Type")).isEqualTo("application/problem+json");
        assertThat(state.bodyAsJsonObject().getString("detail"))
                .isEqualTo(
                        "the node is not running, because it has stopped or left; restart it, or use another member");
    }

    private HttpResponse<Buffer> get(int port, String uri, String ifNoneMatch) {
        return WebFixture.await(client.get(port, "127.0.0.1", uri)
                .putHeader("If-None-Match", ifNoneMatch)
                .send());
    }

    @Test
    void closingEndsTheWebInterfaceAndTheMember() {
        GossipServer server = start("one", 7001);
        assertThat(server.restTermination().isComplete()).isFalse();

        WebFixture.await(server.close());
        WebFixture.await(server.close());

        WebFixture.await(server.restTermination());
        assertThat(vertx.deploymentIDs()).isEmpty();
        start("one", 7001);
    }

    @Test
    void closingDiscardsNoBusMessage() {
        Logger logger = Logger.getLogger("io.vertx.core.eventbus.impl.MessageConsumerImpl");
        List<String> warnings = Collections.synchronizedList(new ArrayList<>());
        logger.setFilter(line -> warnings.add(line.getMessage()));

        for (int i = 0; i < 5; i++) {
            GossipServer server = start("one", 7001);
            WebFixture.await("the address is advertised", () -> announces(server));
            WebFixture.await(server.close());
        }

        logger.setFilter(null);
        assertThat(warnings).isEmpty();
    }

    private boolean announces(GossipServer server) {
        return get(server, "/api/v1/keys?reserved=true&prefix=gossip:http")
                .bodyAsString()
                .contains("127.0.0.1");
    }

    @Test
    void aPortConflictLeavesNothingDeployed() {
        GossipServer first = start("one", 7001);
        GossipServerOptions options = options("two", 7002, first.httpPort());

        assertThatThrownBy(() -> WebFixture.await(GossipServer.start(vertx, options, network.transport())))
                .hasMessageContaining("127.0.0.1:" + first.httpPort());

        assertThat(vertx.deploymentIDs()).hasSize(2);
        start("two", 7002);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServiceIsOnlyEverAnnouncedAtItsHttpAddress(boolean nodeRunsAlready) {
        GossipServer one = start("one", 7001);
        List<String> hosts = new CopyOnWriteArrayList<>();
        WebFixture.await(one.node()
                .observe(
                        snapshot -> {},
                        events -> events.stream()
                                .filter(ClusterEvent.KeysChanged.class::isInstance)
                                .flatMap(event -> ((ClusterEvent.KeysChanged) event).changes().stream())
                                .filter(change -> change.key().equals(ServiceInfo.KEY))
                                .forEach(change -> ServiceInfo.parse(change.value())
                                        .ifPresent(service -> hosts.add(service.host())))));
        GossipServerOptions options = options("two", 7002, 0);
        GossipOptions gossip = options.getGossip().setService(new ServiceOffer("storage", 1, null));
        GossipVerticle verticle = nodeRunsAlready
                ? new GossipVerticle(
                        gossip,
                        WebFixture.await(GossipNode.start(vertx, gossip.getNode(), Map.of(), network.transport())))
                : new GossipVerticle(gossip, network.transport());

        GossipServer two = WebFixture.await(GossipServer.start(vertx, options, verticle, web -> web));
        String http = "127.0.0.1:" + two.httpPort();
        WebFixture.await("the service arrives", () -> hosts.contains(http));
        GossipNode node = two.node();
        WebFixture.await(two.close().compose(closed -> node.close()));
        WebFixture.await("two has left", () -> members(get(one, "/members")) == 1);

        assertThat(hosts).containsOnly(http);
    }

    @Test
    void logsWhereHttpListens() {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(HttpAddressAdvertiser.class.getName());
        logger.setFilter(line -> lines.add(line.getMessage()));
        try {
            String address = "127.0.0.1:" + start("one", 7001).httpPort();

            assertThat(lines).containsExactly("HTTP of one listens on " + address + ", advertised as " + address);
        } finally {
            logger.setFilter(null);
        }
    }
}
