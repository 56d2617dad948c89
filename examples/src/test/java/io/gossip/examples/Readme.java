/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.transport.ShutdownHook;
import io.vertx.core.Vertx;

/** The README's block for the cluster manager, followed by its verticles. {@link ReadmeIT} runs it. */
final class Readme {
    private Readme() {}

    public static void main(String[] args) {
        manager().deployVerticle(new WatchMembers()).await();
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
