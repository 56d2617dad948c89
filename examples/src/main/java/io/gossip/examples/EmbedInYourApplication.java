/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.transport.ShutdownHook;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** An application that offers a service, prints membership changes, and serves the HTTP API. */
public final class EmbedInYourApplication {
    private EmbedInYourApplication() {}

    /** Runs until the process is stopped. */
    public static void main(String[] args) {
        GossipOptions member = GossipOptions.ofProcess().setService(new ServiceOffer("searcher", 1, null));
        GossipWebOptions web = GossipWebOptions.ofProcess();

        Vertx vertx = Vertx.vertx(); // or use your application's instance
        ShutdownHook.install(vertx);
        try {
            vertx.deployVerticle(new GossipWebVerticle(web)).await();
            join(vertx, member).await();
        } catch (Exception failure) {
            System.err.println(failure.getMessage());
            System.exit(1);
        }
    }

    static Future<?> join(Vertx vertx, GossipOptions options) {
        vertx.eventBus().<MembersPublication>localConsumer("gossip.members", message -> {
            MembersPublication change = message.body();
            change.alive().forEach(member -> System.out.println("alive: " + member.nodeId()));
            change.dead().forEach(member -> System.out.println("dead: " + member.nodeId()));
            change.left().forEach(member -> System.out.println("left: " + member.nodeId()));
        });
        return vertx.deployVerticle(new GossipVerticle(options))
                .compose(deployed -> GossipService.create(vertx, "gossip").set("color", "red"));
    }
}
