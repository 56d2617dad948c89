/* SPDX-License-Identifier: Apache-2.0 */
package app;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.cluster.GossipSessionStore;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.messaging.MessageNode;
import io.gossip.messaging.MessagingOptions;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Optional;

/** Uses each module once, and prints the results. The argument is a secret file. */
public final class Main {
    public static void main(String[] args) throws Exception {
        GossipClusterManager manager = new GossipClusterManager(new GossipNodeOptions()
                .setListenAddress("127.0.0.1:0")
                .setSecretFile(args[0])
                .setAdminAddress("127.0.0.1:0")
                .setExpectedMembers(1));
        Vertx vertx =
                Vertx.builder().withClusterManager(manager).buildClustered().await();
        try {
            System.out.println(
                    "module " + GossipClusterManager.class.getModule().getName());

            vertx.eventBus()
                    .consumer("echo", message -> message.reply(message.body()))
                    .completion()
                    .await();
            System.out.println(
                    "reply " + vertx.eventBus().request("echo", "hello").await().body());

            System.out.println("counter "
                    + vertx.sharedData()
                            .getCounter("c")
                            .await()
                            .incrementAndGet()
                            .await());

            var map = vertx.sharedData().<String, JsonObject>getAsyncMap("m").await();
            map.put("k", JsonObject.of("n", 1)).await();
            System.out.println("map " + map.get("k").await());

            ClusteredSessionStore sessions = ClusteredSessionStore.create(vertx);
            Session session = sessions.createSession(600_000).put("user", "guest");
            sessions.put(session).await();
            System.out.println("session " + sessions.get(session.id()).await().get("user"));

            SessionStore store = GossipSessionStore.create(vertx);
            store.put(store.get(session.id()).await().put("user", "ada")).await();
            System.out.println("changed " + sessions.get(session.id()).await().get("user"));
            Session created = store.createSession(600_000).put("cart", JsonObject.of("tea", 2));
            store.put(created).await();
            System.out.println("created " + store.get(created.id()).await().get("cart"));
            store.delete(created.id()).await();
            System.out.println("deleted " + store.get(created.id()).await());

            Optional<String> admin = Optional.empty();
            while (admin.isEmpty()) {
                admin = manager.node()
                        .withState(access -> access.getVersioned(access.self(), "gossip:http"))
                        .await()
                        .map(announced -> announced.value());
            }
            System.out.println("admin /metrics " + status(admin.get(), "/metrics"));

            vertx.deployVerticle(new GossipVerticle(new GossipOptions(), manager.node()))
                    .await();
            MessageNode.join(vertx, "gossip", new MessagingOptions()).await();
            GossipWebVerticle web = new GossipWebVerticle(new GossipWebOptions().setPort(0));
            vertx.deployVerticle(web).await();
            for (String path : new String[] {"/members", "/dashboard"}) {
                System.out.println(path + " " + status("127.0.0.1:" + web.actualPort(), path));
            }
        } finally {
            vertx.close().await();
        }
    }

    private static int status(String address, String path) throws Exception {
        URI uri = URI.create("http://" + address + path);
        return ((HttpURLConnection) uri.toURL().openConnection()).getResponseCode();
    }
}
