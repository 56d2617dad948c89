/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.event.MemberState;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The application in a member's process. It replies to requests at {@value #WORK}, continuously sends requests to
 * {@value #LOAD}, and serves a page that stores a value in the web session. It halts when the test's process ends.
 *
 * <p>It executes one command per line of its standard input. {@code ask N} sends N requests and prints how many each
 * member replied to. {@code detection-timeout} prints the longest detection timeout for another member in milliseconds.
 * {@code leave} leaves the cluster gracefully and exits.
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
     * @param args the node id, the listen address, the advertised address, and the seed nodes
     * @throws IOException if the standard input cannot be read
     */
    public static void main(String[] args) throws IOException {
        GossipNodeOptions options = new GossipNodeOptions()
                .setNodeId(args[0])
                .setListenAddress(args[1])
                .setAdvertiseAddress(args[2])
                .setSeedNodes(Arrays.asList(args).subList(3, args.length))
                .setGossipIntervalMillis(200);
        GossipClusterManager manager = new GossipClusterManager(options);
        Vertx vertx =
                Vertx.builder().withClusterManager(manager).buildClustered().await();
        BusProcess member = new BusProcess(
                vertx,
                Objects.requireNonNull(manager.node()),
                args[0] + "/" + ProcessHandle.current().pid());
        System.out.println("ready " + member.name + " " + member.serve().await());
        member.executeCommands(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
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

    private void executeCommands(BufferedReader commands) throws IOException {
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            if (line.equals("leave")) {
                vertx.close().await();
                System.exit(0);
            }
            System.out.println(
                    line.equals("detection-timeout")
                            ? detectionTimeoutMillis()
                            : ask(Integer.parseInt(line.substring("ask ".length()))));
        }
        Runtime.getRuntime().halt(1); // the test's process has ended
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
