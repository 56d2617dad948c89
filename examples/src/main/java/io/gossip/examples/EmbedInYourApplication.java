/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.ShutdownHook;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;

/** An application that joins a cluster, prints its changes, and serves the HTTP API. */
public final class EmbedInYourApplication {
    private EmbedInYourApplication() {}

    /**
     * Runs the example until the process is stopped.
     *
     * @param args the port for gossip and HTTP (default 10000), and optionally a seed node
     */
    public static void main(String[] args) {
        int port = args.length > 0 ? Integer.parseInt(args[0]) : 10_000;
        GossipOptions options = new GossipOptions()
                .setNode(GossipNodeOptions.ofProcess().setDefaults("0.6")) // such as GOSSIP_SEED
                .setInitialKeyValues(Map.of("release", "1.4.2"))
                .setService(new ServiceOffer("searcher", 1, "127.0.0.1:8080"));
        options.getNode().setClusterId("shop").setListenAddress("127.0.0.1:" + port);
        if (args.length > 1) {
            options.getNode().addSeedNode(args[1]);
        }

        Vertx vertx = Vertx.vertx(); // or use your application's instance
        ShutdownHook.install(vertx);
        join(vertx, options)
                .compose(joined -> vertx.deployVerticle(new GossipWebVerticle(new GossipWebOptions().setPort(port))))
                .onFailure(failure -> {
                    System.err.println(failure.getMessage());
                    vertx.close();
                });
    }

    static Future<?> join(Vertx vertx, GossipOptions options) {
        vertx.eventBus().<MembersPublication>localConsumer("gossip.members", message -> {
            System.out.println("live now: " + message.body().liveNodes());
        });
        vertx.eventBus().<KeysPublication>localConsumer("gossip.keys", message -> {
            KeysPublication keys = message.body();
            keys.changes().stream()
                    .filter(change -> !change.key().startsWith("gossip:")) // skip reserved keys
                    .forEach(change -> System.out.println(keys.node().nodeId() + ": " + change));
        });
        return vertx.deployVerticle(new GossipVerticle(options))
                .compose(deployed -> GossipService.create(vertx, "gossip").set("color", "red"));
    }
}
