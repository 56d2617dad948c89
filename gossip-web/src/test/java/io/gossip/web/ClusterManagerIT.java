/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.MemberPicture;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.UdpTransport;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the HTTP interface on the node that a clustered Vert.x uses as its cluster manager. */
@Tag("smoke")
class ClusterManagerIT {
    private static final String KEY = "session-4711";
    private static final String MAP_KEY = "gossip:map/8/sessions/s" + KEY;
    private static final String[] SECRETS = {KEY, "user-4711", "gossip:map/", "gossip:bus/"};

    private final Vertx outside = Vertx.vertx();
    private final WebClient client = WebClient.create(outside);
    private final List<Vertx> clustered = new ArrayList<>();
    private final List<GossipClusterManager> managers = new ArrayList<>();
    private final List<String> seedNodes = new ArrayList<>();

    @AfterEach
    void close() {
        clustered.forEach(vertx -> WebFixture.await(vertx.close()));
        WebFixture.await(outside.close());
    }

    private GossipNodeOptions node(String nodeId) {
        return new GossipNodeOptions()
                .setNodeId(nodeId)
                .setListenAddress("127.0.0.1:0")
                .setSeedNodes(seedNodes)
                .setGossipIntervalMillis(100)
                .setPhiThreshold(1_000);
    }

    private static GossipServerOptions options(GossipNodeOptions node) {
        return new GossipServerOptions(
                new GossipOptions().setNode(node).setJsonPublications(true), new GossipWebOptions().setPort(0));
    }

    /** Starts a clustered Vert.x with an HTTP interface on the cluster manager's node. */
    private GossipServer startMember(String nodeId) {
        GossipClusterManager manager = new GossipClusterManager(node(nodeId));
        Vertx vertx =
                WebFixture.await(Vertx.builder().withClusterManager(manager).buildClustered());
        clustered.add(vertx);
        managers.add(manager);
        seedNodes.add(
                Objects.requireNonNull(manager.node()).self().gossipAddress().toString());
        GossipServerOptions options = options(new GossipNodeOptions());
        return WebFixture.await(GossipServer.start(
                vertx, options, new GossipVerticle(options.getGossip(), manager.node()), web -> web));
    }

    private HttpResponse<Buffer> send(HttpMethod method, GossipServer server, String uri) {
        return WebFixture.await(
                client.request(method, server.httpPort(), "127.0.0.1", uri).send());
    }

    private JsonObject get(GossipServer server, String uri) {
        return send(HttpMethod.GET, server, uri).bodyAsJsonObject();
    }

    @Test
    void runsNoInterceptorOnTheEventLoopOfTheNode() {
        startMember("a");
        Vertx vertx = clustered.get(0);
        GossipNode node = Objects.requireNonNull(managers.get(0).node());
        Queue<Thread> threads = new ConcurrentLinkedQueue<>();
        Promise<Void> published = Promise.promise();
        vertx.eventBus().addOutboundInterceptor(delivery -> {
            threads.add(Thread.currentThread());
            if (delivery.message().address().equals("gossip.keys")) {
                published.tryComplete();
            }
            delivery.next();
        });

        Thread nodeThread = WebFixture.await(node.withState(access -> {
            access.set("color", "red");
            return Thread.currentThread();
        }));

        WebFixture.await(published.future());
        assertThat(threads).doesNotContain(nodeThread);
    }

    @Test
    void sharesOneNodeWithTheClusterManager() {
        List<GossipServer> servers = List.of(startMember("a"), startMember("b"), startMember("c"));
        for (GossipServer server : servers) {
            WebFixture.await(
                    "all are live",
                    () -> get(server, "/api/v1/cluster")
                                    .getJsonObject("members")
                                    .getInteger("live")
                            == 3);
            assertThat(get(server, "/members?all=true").getJsonArray("members")).hasSize(3);
        }
        for (int i = 0; i < 2; i++) {
            WebFixture.await(clustered
                    .get(1)
                    .eventBus()
                    .<String>consumer("news", message -> message.reply(message.body()))
                    .completion());
        }

        JsonObject bus = get(servers.get(2), "/api/v1/bus?prefix=news");
        assertThat(bus.getJsonArray("members")).hasSize(3);
        assertThat(bus.getJsonArray("addresses").encode())
                .isEqualTo("[{\"address\":\"news\",\"consumers\":[{\"node_id\":\"b\",\"count\":2}]}]");
        JsonObject written = WebFixture.await(
                        client.put(servers.get(0).httpPort(), "127.0.0.1", "/api/v1/keys/color?wait=60s")
                                .putHeader("Content-Type", "text/plain")
                                .sendBuffer(Buffer.buffer("red")))
                .bodyAsJsonObject();
        assertThat(written.getJsonArray("unconfirmed")).isEmpty();
        assertThat(get(servers.get(1), "/api/v1/members/a/keys/color").getString("value"))
                .isEqualTo("red");

        assertThat(send(HttpMethod.POST, servers.get(0), "/api/v1/leave?node_id=a")
                        .statusCode())
                .isEqualTo(422);
        WebFixture.await(servers.get(0).close());
        assertThat(WebFixture.await(clustered.get(0).eventBus().<String>request("news", "still there"))
                        .body())
                .isEqualTo("still there");
        assertThat(get(servers.get(1), "/members").getJsonArray("members")).hasSize(3);
    }

    @Test
    void showsTheSizeOfAMapThatAnotherMemberWrote() {
        startMember("writer");
        GossipServer reader = startMember("reader");
        AsyncMap<String, String> sessions =
                WebFixture.await(clustered.get(0).sharedData().getAsyncMap("sessions"));

        WebFixture.await(sessions.put(KEY, "user-4711"));

        WebFixture.await(
                "the entry is counted", () -> get(reader, "/api/v1/maps").getLong("entries") == 1);
        HttpResponse<Buffer> response = new ApiContract(get(reader, "/openapi.json"))
                .check(HttpMethod.GET, "/api/v1/maps", send(HttpMethod.GET, reader, "/api/v1/maps"));
        assertThat(response.bodyAsString()).contains("\"name\":\"sessions\"").doesNotContain(SECRETS);
        assertThat(send(HttpMethod.GET, reader, "/health/ready").statusCode()).isEqualTo(200);
    }

    @Test
    void neverExposesMapEntriesOrBusKeys() {
        Queue<String> exposed = new ConcurrentLinkedQueue<>();
        Logger logger = Logger.getLogger("io.gossip");
        Handler log = new Handler() {
            @Override
            public void publish(LogRecord line) {
                exposed.add(line.getMessage() + line.getThrown());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        logger.addHandler(log);
        logger.setLevel(Level.ALL);
        try {
            GossipServer member = startMember("member");
            Vertx vertx = clustered.get(0);
            AsyncMap<String, String> sessions =
                    WebFixture.await(vertx.sharedData().getAsyncMap("sessions"));
            WebFixture.await(sessions.put(KEY, "user-4711"));
            GossipServer observer =
                    WebFixture.await(GossipServer.start(outside, options(node("observer")), new UdpTransport()));

            publish(observer, "user-4711");
            WebFixture.await("the entry has arrived", () -> hasMapKey(member.node()));

            listen(vertx, member, member, sessions, exposed);
            listen(outside, observer, member, sessions, exposed);
        } finally {
            logger.setLevel(null);
            logger.removeHandler(log);
        }

        assertThat(exposed)
                .hasSizeGreaterThan(40)
                .allSatisfy(text -> assertThat(text).doesNotContain(SECRETS));
    }

    /** Puts a session into a gossip key, where a dead member of 0.9.0 may still have one. */
    private static void publish(GossipServer server, String value) {
        WebFixture.await(server.node().withState(access -> access.setReserved(MAP_KEY, Optional.of(value))));
    }

    private static boolean hasMapKey(GossipNode node) {
        return WebFixture.await(node.snapshot()).members().stream()
                .flatMap(member -> member.node().entries().stream())
                .anyMatch(entry ->
                        entry.key().startsWith(ReservedKeys.MAPS) && entry.key().contains(KEY));
    }

    /** Collects everything that a member exposes while a session is written. */
    private void listen(
            Vertx vertx,
            GossipServer server,
            GossipServer writer,
            AsyncMap<String, String> sessions,
            Queue<String> exposed) {
        ClusterView view = WebFixture.await(ClusterView.follow(vertx, "gossip"));
        view.onPublication(publication -> exposed.add(publication.toString()));
        view.onKeys("gossip:", event -> exposed.add(event.toString()));
        for (String address : List.of("gossip.members", "gossip.keys")) {
            vertx.eventBus().<ClusterPublication>localConsumer(address, message -> exposed.add("" + message.body()));
            vertx.eventBus().localConsumer(address + ".json", message -> exposed.add("" + message.body()));
        }
        EventReader events = EventReader.open(vertx, server.httpPort(), "/api/v1/events", Map.of());
        WebFixture.await("the member is seen", () -> version(view) > 0);
        long before = version(view);
        WebFixture.await(sessions.put(KEY, "user-4711 again"));
        publish(writer, "user-4711 at " + server.httpPort());
        WebFixture.await("the write is known", () -> version(view) > before);
        WebFixture.await("the event arrives", () -> events.text().contains("\"max_version\":" + version(view)));

        exposed.add(events.text());
        exposed.add(view.current().toJson().encode());
        String secretKey = URLEncoder.encode(MAP_KEY, StandardCharsets.UTF_8);
        for (ApiContract.Operation operation : new ApiContract(get(server, "/openapi.json")).operations()) {
            if (operation.httpMethod().equals(HttpMethod.GET)
                    && !operation.path().equals("/api/v1/events")) {
                String path = operation.path().replace("{nodeId}", "member").replace("{key}", secretKey);
                exposed.add("" + send(HttpMethod.GET, server, path).bodyAsString());
            }
        }
        exposed.add(get(server, "/api/v1/keys?node_id=member&reserved=true").encode());
        exposed.add(get(server, "/api/v1/members/member/keys?reserved=true&prefix=gossip:")
                .encode());
    }

    private static long version(ClusterView view) {
        return view.current().member("member").map(MemberPicture::maxVersion).orElse(0L);
    }
}
