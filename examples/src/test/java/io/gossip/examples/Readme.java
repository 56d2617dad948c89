/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.MembersPublication;
import io.gossip.transport.ShutdownHook;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Vertx;

/** The blocks that start a process, which {@link ReadmeIT} runs. The argument is {@code manager} or {@code verticles}. */
final class Readme {
    private Readme() {}

    public static void main(String[] args) {
        verticles(args[0].equals("manager") ? manager() : Vertx.vertx());
    }

    static void verticles(Vertx vertx) {
        vertx.eventBus()
                .<MembersPublication>localConsumer(
                        "gossip.members",
                        event -> System.out.println("live: " + event.body().liveNodes() + ", left: "
                                + event.body().left() + ", dead: "
                                + event.body().dead()));
        vertx.deployVerticle(new GossipWebVerticle())
                .compose(id -> vertx.deployVerticle(new GossipVerticle()))
                .onSuccess(id -> ShutdownHook.install(vertx)) // from io.gossip.transport: leaves at SIGTERM
                .onFailure(failure -> {
                    failure.printStackTrace();
                    System.exit(1);
                });
    }

    private static Vertx manager() {
        Vertx vertx = Vertx.builder()
                .withClusterManager(new GossipClusterManager())
                .buildClustered()
                .await();
        ShutdownHook.install(vertx);
        vertx.eventBus().<String>consumer("greetings", message -> System.out.println(message.body()));
        vertx.setPeriodic(1_000, timer -> vertx.eventBus().publish("greetings", "hello"));
        return vertx;
    }
}
