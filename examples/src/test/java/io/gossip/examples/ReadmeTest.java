/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.GossipService;
import io.gossip.examples.manual.App;
import io.gossip.examples.manual.ManualCluster;
import io.gossip.examples.manual.ManualCluster.Setup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.WebClient;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the README's blocks through restarts. {@link ReadmeIT} runs them as real processes. */
@Tag("slow")
class ReadmeTest {
    @ParameterizedTest
    @EnumSource
    void theVerticlesPrintAndServeTheReadyMembers(Setup setup) {
        ManualCluster.bare(setup, "a", "b")
                .deploy(1, app -> app.vertx().deployVerticle(new WatchMembers()))
                .check(cluster -> {
                    List<NodeIdentity> live = cluster.apps().stream()
                            .map(app -> app.call(vertx -> GossipService.create(vertx, "gossip")
                                            .snapshot())
                                    .self())
                            .toList();
                    for (App app : cluster.apps()) {
                        assertThat(app.printed()).contains("added: " + live.get(0), "added: " + live.get(1));
                        JsonObject listing = app.call(vertx -> WebClient.create(vertx)
                                        .get(10_000, "127.0.0.1", "/api/v1/members?state=ready")
                                        .send())
                                .bodyAsJsonObject();
                        assertThat(listing.getJsonArray("members"))
                                .map(member -> ((JsonObject) member)
                                        .getJsonObject("id")
                                        .getString("node_id"))
                                .containsExactly("a", "b");
                    }
                    cluster.restart("b");
                    assertThat(cluster.app("a").printed()).contains("removed: " + live.get(1));
                });
    }

    @Test
    void eachMemberGetsTheGreetingsOfBoth() {
        ManualCluster.bare(Setup.MANAGER, "a", "b")
                .deploy(1, app -> greet(app.vertx()))
                .check(cluster -> {
                    for (App app : cluster.apps()) {
                        int before = app.printed().size();
                        cluster.simulation().sleep(Duration.ofSeconds(10));
                        // A greeting can be on its way at either end of that time.
                        assertThat(app.printed().stream().skip(before))
                                .containsOnly("hello")
                                .hasSizeBetween(18, 22);
                    }
                });
    }

    /** The cluster manager's block without its first line, because the fixture creates Vert.x. */
    private static Future<?> greet(Vertx vertx) {
        vertx.eventBus().<String>consumer("greetings", message -> System.out.println(message.body()));
        vertx.setPeriodic(1_000, timer -> vertx.eventBus().publish("greetings", "hello"));
        return Future.succeededFuture();
    }
}
