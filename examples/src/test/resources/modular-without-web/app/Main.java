/* SPDX-License-Identifier: Apache-2.0 */
package app;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;

/** Uses a shared map, and prints the result. The argument is a secret file. */
public final class Main {
    public static void main(String[] args) {
        System.out.println("vertx-web " + ModuleLayer.boot().findModule("io.vertx.web").isPresent());
        GossipClusterManager manager = new GossipClusterManager(
                new GossipNodeOptions().setListenAddress("127.0.0.1:0").setSecretFile(args[0]));
        Vertx vertx =
                Vertx.builder().withClusterManager(manager).buildClustered().await();
        try {
            var map = vertx.sharedData().<String, JsonObject>getAsyncMap("m").await();
            map.put("k", JsonObject.of("n", 1), 600_000).await();
            System.out.println("map " + map.get("k").await());
        } finally {
            vertx.close().await();
        }
    }
}
