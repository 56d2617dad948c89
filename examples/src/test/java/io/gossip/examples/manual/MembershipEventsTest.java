/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.MemberPicture;
import io.gossip.examples.manual.ManualCluster.Setup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.bridge.PermittedOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.sockjs.SockJSBridgeOptions;
import io.vertx.ext.web.handler.sockjs.SockJSHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The blocks of {@code guides/membership-events.md}. */
@Tag("slow")
class MembershipEventsTest {
    @ParameterizedTest
    @EnumSource
    void subscribersFollowTheReadyMembers(Setup setup) {
        ManualCluster.bare(setup, "a", "b", "c")
                .deploy(
                        1,
                        app -> app.vertx()
                                .deployVerticle(new GossipVerticle(
                                        GossipOptions.ofProcess().setJsonPublications(true))))
                .deploy(
                        2,
                        app -> watch(app.vertx())
                                .onSuccess(MembershipEventsTest::watchEnds)
                                .compose(view -> app.serve(bridge(app.vertx()))))
                .check(cluster -> {
                    App a = cluster.app("a");
                    for (App app : cluster.apps()) {
                        assertThat(app.printed())
                                .filteredOn(line -> line.startsWith("ready: "))
                                .last()
                                .asString()
                                .isEqualTo("ready: "
                                        + cluster.apps().stream()
                                                .map(MembershipEventsTest::identity)
                                                .toList());
                    }
                    List<String> frames = new ArrayList<>();
                    WebSocket page = subscribe(cluster, frames);
                    NodeIdentity b = identity(cluster.app("b"));
                    NodeIdentity c = identity(cluster.app("c"));

                    cluster.app("b").run(vertx -> GossipService.create(vertx).set("color", "blue"));
                    assertThat(a.printed()).contains("updated: " + b + " {color=blue}");
                    cluster.await(cluster.app("b").process().stop());
                    cluster.app("c").process().kill();
                    assertThat(a.run(vertx -> ClusterView.follow(vertx).onSuccess(MembershipEventsTest::awaitThree)))
                            .doesNotContain("three members are live");
                    cluster.restart("b", "c");

                    assertThat(a.printed()).contains("left: " + b, "failed: " + c, "three members are live");
                    assertThat(frames).contains("gossip.ready.json", "access_denied");
                    assertThat(a.printed())
                            .containsSubsequence("removed: " + c, "added: " + identity(cluster.app("c")) + " {}");
                    cluster.await(page.close());
                });
    }

    private static NodeIdentity identity(App app) {
        return app.call(vertx -> GossipService.create(vertx).snapshot()).self();
    }

    private static WebSocket subscribe(ManualCluster cluster, List<String> frames) {
        WebSocket page = cluster.await(cluster.outside()
                .createWebSocketClient()
                .connect(ManualCluster.PORT, cluster.app("a").address(), "/eventbus/websocket"));
        page.handler(frame -> frames.add(
                frame.toJsonObject().getString("address", frame.toJsonObject().getString("body"))));
        page.writeTextMessage(JsonObject.of("type", "register", "address", "gossip.ready.json")
                .encode());
        page.writeTextMessage(
                JsonObject.of("type", "send", "address", "gossip.service").encode());
        cluster.simulation().await(() -> !frames.isEmpty());
        return page;
    }

    private static Future<ClusterView> watch(Vertx vertx) {
        return ClusterView.follow(vertx)
                .onSuccess(view -> view.onReady(change -> {
                    change.removed().forEach(member -> System.out.println("removed: " + member.identity()));
                    change.added()
                            .forEach(member ->
                                    System.out.println("added: " + member.identity() + " " + member.values("")));
                    change.updated()
                            .forEach(member ->
                                    System.out.println("updated: " + member.identity() + " " + member.values("")));
                    System.out.println("ready: "
                            + change.members().stream()
                                    .map(MemberPicture::identity)
                                    .toList());
                }));
    }

    private static void watchEnds(ClusterView view) {
        view.onMembers(change -> {
            change.dead().forEach(member -> System.out.println("failed: " + member));
            change.left().forEach(member -> System.out.println("left: " + member));
        });
    }

    private static void awaitThree(ClusterView view) {
        view.await(picture -> picture.liveMembers().size() >= 3, Duration.ofSeconds(30))
                .onComplete(picture -> System.out.println("three members are live"), Throwable::printStackTrace);
    }

    private static Router bridge(Vertx vertx) {
        SockJSBridgeOptions bridge =
                new SockJSBridgeOptions().addOutboundPermitted(new PermittedOptions().setAddress("gossip.ready.json"));
        Router router = Router.router(vertx);
        router.route("/eventbus/*").subRouter(SockJSHandler.create(vertx).bridge(bridge));
        return router;
    }
}
