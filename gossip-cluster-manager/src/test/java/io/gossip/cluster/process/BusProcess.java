/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.event.MemberState;
import io.gossip.testkit.MemberProgram;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The commands of a {@link MemberProgram} that replies to requests at {@value #WORK}, continuously sends requests to {@value #LOAD}, and
 * serves a page that stores a value in the web session. They run in the main thread, and block it.
 */
public final class BusProcess {
    private static final String WORK = "work";
    private static final String LOAD = "load";
    private static final String NO_REPLY = "no reply";
    private static final long LOAD_INTERVAL_MILLIS = 10;
    private static final DeliveryOptions SHORT = new DeliveryOptions().setSendTimeout(500);

    private final Vertx vertx;
    private final GossipNode node;
    private final String name;

    private BusProcess(Vertx vertx, GossipNode node, String name) {
        this.node = node;
        this.vertx = vertx;
        this.name = name;
    }

    /**
     * Runs a member until it receives the command to leave.
     *
     * @param args the name in replies, the node id, the listen address, the advertised address, the phi threshold, and the seed nodes
     * @throws IOException if the standard input cannot be read
     */
    public static void main(String[] args) throws IOException {
        GossipNodeOptions options = new GossipNodeOptions()
                .setNodeId(args[1])
                .setListenAddress(args[2])
                .setAdvertiseAddress(args[3])
                .setPhiThreshold(Double.parseDouble(args[4]))
                .setSeedNodes(Arrays.asList(args).subList(5, args.length))
                .setGossipIntervalMillis(200);
        GossipClusterManager manager = new GossipClusterManager(options);
        Vertx vertx = MemberProgram.join(manager);
        BusProcess member = new BusProcess(vertx, Objects.requireNonNull(manager.node()), args[0]);
        MemberProgram.serve(JsonObject.of("httpPort", member.serve().await()), Runnable::run, member::execute);
    }

    /** Registers the consumers, starts the load and the HTTP server, and returns the HTTP port. */
    private Future<Integer> serve() {
        EventBus bus = vertx.eventBus();
        Router router = Router.router(vertx);
        router.route().handler(SessionHandler.create(ClusteredSessionStore.create(vertx)));
        router.get("/put/:user").handler(request -> {
            request.session().put("user", request.pathParam("user"));
            request.end();
        });
        router.get("/")
                .handler(request -> request.end(String.valueOf(request.session().<Object>get("user"))));
        return bus.consumer(WORK, this::reply)
                .completion()
                .compose(registered -> bus.consumer(LOAD, this::reply).completion())
                .compose(registered ->
                        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
                .onSuccess(server -> vertx.setPeriodic(LOAD_INTERVAL_MILLIS, timer -> bus.request(LOAD, "", SHORT)))
                .map(HttpServer::actualPort);
    }

    private void reply(Message<Object> request) {
        request.reply(name);
    }

    private Future<JsonObject> execute(JsonObject command) {
        if (command.getString("command").equals("leave")) {
            vertx.close().await();
            System.exit(0);
        }
        return Future.succeededFuture(
                command.getString("command").equals("ask")
                        ? JsonObject.of(
                                "shares", ask(command.getInteger("requests")).toString())
                        : JsonObject.of("millis", detectionTimeoutMillis()));
    }

    private long detectionTimeoutMillis() {
        return node.withState(ClusterAccess::vitals).await().stream()
                .filter(other -> other.state() == MemberState.LIVE)
                .mapToLong(other -> TimeUnit.NANOSECONDS.toMillis(
                        other.detectionTimeoutNanos().orElse(0)))
                .max()
                .orElse(0);
    }

    // Stops at the first lost request, because further timeouts would add to the measured detection time.
    private Map<String, Integer> ask(int requests) {
        Map<String, Integer> shares = new TreeMap<>();
        for (int i = 0; i < requests && !shares.containsKey(NO_REPLY); i++) {
            String responder = vertx.eventBus()
                    .<String>request(WORK, "", SHORT)
                    .map(Message::body)
                    .otherwise(NO_REPLY)
                    .await();
            shares.merge(responder, 1, Integer::sum);
        }
        return shares;
    }
}
