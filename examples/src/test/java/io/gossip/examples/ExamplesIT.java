/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.KeyEvent;
import io.gossip.eventbus.MembersPublication;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the examples with real sockets on free loopback ports. */
@ExtendWith(VertxExtension.class)
final class ExamplesIT {
    private static final int MAX_WAIT_SECONDS = 90;

    private final Vertx there = Vertx.vertx();
    private Vertx here;

    @BeforeEach
    void take(Vertx vertx) {
        here = vertx; // closed by the extension
    }

    @AfterEach
    void close() throws Exception {
        await(there.close());
    }

    @Test
    void theTutorialCallsItsServiceAndLeavesAtSigterm() throws Exception {
        await(here.deployVerticle(new GossipVerticle(options("here"))));
        ClusterView view = await(ClusterView.follow(here, "gossip"));
        try (Program program = new Program(
                "-Dgossip.node-id=one",
                "-Dgossip.seed=" + view.current().self().gossipAddress(),
                EmbedInYourApplication.class.getName())) {
            program.awaitLine("hello from one");
            await(view.await(picture -> !picture.providers("greeter").isEmpty(), Program.TIMEOUT));

            program.terminate();

            await(view.await(
                    picture -> picture.member("one").orElseThrow().state() == MemberState.LEFT, Program.TIMEOUT));
        }
    }

    @Test
    void readerReceivesKeyOfWriter() throws Exception {
        KeyEvent received = await(ShareKeys.share(here, "color", "blue"));

        assertThat(received.member().nodeId()).isEqualTo("writer");
        assertThat(received.value()).isEqualTo("blue");
    }

    @Test
    void thePeriodicJobMovesToAnotherMemberWithAGreaterToken() throws Exception {
        List<PeriodicJob.Run> runs = await(PeriodicJob.runWithFailover(here, run -> {}));

        assertThat(runs).extracting(PeriodicJob.Run::token).isSorted();
        assertThat(runs.get(runs.size() - 1).token()).isGreaterThan(runs.get(0).token());
    }

    @Test
    void longPollReportsEachChange() throws Exception {
        await(here.deployVerticle(new GossipVerticle(options("here"))));
        GossipWebVerticle web = new GossipWebVerticle(new GossipWebOptions().setPort(0));
        await(here.deployVerticle(web));
        PollOverHttp reader = new PollOverHttp("127.0.0.1:" + web.actualPort());
        List<String> updates = new ArrayList<>();
        reader.poll(updates::add);
        assertThat(updates).last().asString().contains("\"node_id\":\"here\"").doesNotContain("shop:8080");

        await(GossipService.create(here, "gossip").setService("api_gateway", 0, "shop:8080"));
        while (!updates.get(updates.size() - 1).contains("shop:8080")) {
            reader.poll(updates::add); // blocks until the next change
        }
    }

    @Test
    void theSmallestLiveMemberTakesOver() throws Exception {
        CompletableFuture<NodeIdentity> takenOver = new CompletableFuture<>();
        CompletableFuture<MembersPublication> bothLive = new CompletableFuture<>();
        here.eventBus().<MembersPublication>localConsumer("gossip.members", message -> {
            if (message.body().liveNodes().size() == 2) {
                bothLive.complete(message.body());
            }
        });
        await(here.deployVerticle(new ReactToDeath("here", takenOver::complete)));
        await(here.deployVerticle(new GossipVerticle(options("here"))));
        ClusterPicture picture = await(GossipService.create(here, "gossip").snapshot());
        GossipOptions second = options("there");
        second.getNode().addSeedNode(picture.self().gossipAddress().toString());
        String deployment = await(there.deployVerticle(new GossipVerticle(second)));
        bothLive.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);

        await(there.undeploy(deployment));

        assertThat(takenOver.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS).nodeId()).isEqualTo("there");
    }

    @Test
    void twoVerticlesCallEachOther() throws Exception {
        CompletableFuture<String> received = new CompletableFuture<>();
        GossipClusterManager first = new GossipClusterManager(new GossipNodeOptions().setListenAddress("127.0.0.1:0"));
        Vertx ping = await(Vertx.builder().withClusterManager(first).buildClustered());
        GossipNodeOptions second = new GossipNodeOptions()
                .setListenAddress("127.0.0.1:0")
                .addSeedNode(Objects.requireNonNull(first.node())
                        .self()
                        .gossipAddress()
                        .toString());
        Vertx pong = await(Vertx.builder()
                .withClusterManager(new GossipClusterManager(second))
                .buildClustered());
        await(ping.deployVerticle(new CallEachOther("ping", "pong", response -> {
            if (response.startsWith("pong received")) {
                received.complete(response);
            }
        })));
        await(pong.deployVerticle(new CallEachOther("pong", "ping", response -> {})));

        assertThat(received.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("pong received: hello from ping");
        await(pong.close());
        await(ping.close());
    }

    @Test
    void aRolloutFailsNoRequest() {
        assertThat(DiscoverServices.rollOut()).containsOnlyKeys("version 1", "version 2");
    }

    @Test
    void bridgeForwardsPublicationsAndDeniesRequests() throws Exception {
        await(here.deployVerticle(new GossipVerticle(options("here").setJsonPublications(true))));
        BridgeToBrowser bridge = new BridgeToBrowser(0);
        await(here.deployVerticle(bridge));
        LinkedBlockingQueue<JsonObject> received = new LinkedBlockingQueue<>();
        WebSocketClient sockets = there.createWebSocketClient();
        WebSocket page = await(sockets.connect(bridge.actualPort(), "127.0.0.1", "/eventbus/websocket"));
        page.handler(frame -> received.add(frame.toJsonObject()));

        send(page, new JsonObject().put("type", "register").put("address", "gossip.keys.json"));
        send(page, action("set").put("body", new JsonObject().put("action", "leave")));
        assertThat(received.poll(MAX_WAIT_SECONDS, TimeUnit.SECONDS).getString("body"))
                .isEqualTo("access_denied");
        await(GossipService.create(here, "gossip").set("color", "red"));

        JsonObject change = received.poll(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        assertThat(change.getString("address")).isEqualTo("gossip.keys.json");
        assertThat(change.getJsonObject("body")
                        .getJsonArray("changes")
                        .getJsonObject(0)
                        .getString("key"))
                .isEqualTo("color");
        HttpClient browser = there.createHttpClient();
        Buffer html = await(browser.request(HttpMethod.GET, bridge.actualPort(), "127.0.0.1", "/")
                .compose(request -> request.send().compose(HttpClientResponse::body)));
        assertThat(html.toString()).contains("gossip.members.json");
        await(sockets.close());
        await(browser.close()); // also keeps the client from being garbage-collected earlier
    }

    private static void send(WebSocket page, JsonObject message) throws Exception {
        await(page.writeTextMessage(message.encode()));
    }

    private static JsonObject action(String reply) {
        return new JsonObject()
                .put("type", "send")
                .put("address", "gossip.service")
                .put("replyAddress", reply);
    }

    private static GossipOptions options(String nodeId) {
        GossipOptions options = new GossipOptions();
        options.getNode()
                .setNodeId(nodeId)
                .setListenAddress("127.0.0.1:0")
                .setGossipIntervalMillis(50)
                .setPhiThreshold(1_000);
        return options;
    }

    private static <T> T await(Future<T> future) throws ExecutionException, InterruptedException, TimeoutException {
        return future.toCompletionStage().toCompletableFuture().get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    }
}
