/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.util.Arrays;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The application that {@code .ci/release/compatible} upgrades and rolls back. The script compiles it against the release and runs it
 * with both versions, so it may use released API only. Each HTTP path runs one operation and returns its result as text.
 */
public final class UpgradeProcess {
    private static final String NAME = "upgrade";

    /** More than gossip can carry, so a session arrives only if the versions replicate over the peer port. */
    private static final String SESSION = "x".repeat(100_000);

    private static final long SESSION_TIMEOUT_MILLIS = 3_600_000;

    private final Vertx vertx;
    private final ConsistentData data;
    private @Nullable GossipLock held;

    UpgradeProcess(Vertx vertx, ConsistentData data) {
        this.vertx = vertx;
        this.data = data;
    }

    /**
     * Runs a member until the process is terminated, and then leaves gracefully.
     *
     * @param args the node id, the port for gossip (UDP) and HTTP (TCP), and the seed nodes
     */
    public static void main(String[] args) {
        String nodeId = args[0];
        int port = Integer.parseInt(args[1]);
        GossipClusterManager manager = new GossipClusterManager(GossipNodeOptions.ofProcess()
                .setNodeId(nodeId)
                .setListenAddress("127.0.0.1:" + port)
                .setSeedNodes(Arrays.asList(args).subList(2, args.length))
                .setExpectedMembers(3));
        Vertx vertx =
                Vertx.builder().withClusterManager(manager).buildClustered().await();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
        UpgradeProcess member = new UpgradeProcess(
                vertx,
                ConsistentData.join(Objects.requireNonNull(manager.node())).await());
        vertx.eventBus()
                .consumer(nodeId, request -> request.reply(nodeId))
                .completion()
                .await();
        vertx.createHttpServer()
                .requestHandler(member::respond)
                .listen(port, "127.0.0.1")
                .await();
    }

    void respond(HttpServerRequest request) {
        run(request.path().split("/", -1))
                .onComplete(
                        result -> request.response().end(String.valueOf(result)),
                        failure -> request.response().setStatusCode(500).end(failure.toString()));
    }

    private Future<?> run(String[] path) {
        return switch (path[1]) {
            case "voters" ->
                data.status()
                        .map(status -> status.trouble() != null
                                ? status.trouble()
                                : status.voters().stream().sorted().collect(Collectors.joining(" ")));
            case "request" -> vertx.eventBus().request(path[2], "").map(Message::body);
            case "increment" -> vertx.sharedData().getCounter(NAME).compose(Counter::incrementAndGet);
            case "put-if-absent" -> map().compose(map -> map.putIfAbsent(path[2], path[3]));
            case "entries" ->
                map().compose(AsyncMap::entries)
                        .map(entries -> new TreeMap<>(entries)
                                .entrySet().stream().map(Object::toString).collect(Collectors.joining(" ")));
            case "put-session" ->
                sessions()
                        .compose(map -> map.put(path[2], SESSION, SESSION_TIMEOUT_MILLIS))
                        .map("stored");
            case "remove-session" ->
                sessions().compose(map -> map.remove(path[2])).map(SESSION::equals);
            case "sessions" ->
                sessions()
                        .compose(AsyncMap::entries)
                        .map(entries -> entries.keySet().stream()
                                .sorted()
                                .map(id -> SESSION.equals(entries.get(id)) ? id : id + "=damaged")
                                .collect(Collectors.joining(" ")));
            case "lock" -> lock(Long.parseLong(path[2]));
            case "unlock" -> unlock();
            default -> Future.failedFuture("unknown operation " + path[1]);
        };
    }

    private Future<AsyncMap<String, String>> map() {
        return vertx.sharedData().getClusterWideMap(NAME);
    }

    private Future<AsyncMap<String, String>> sessions() {
        return vertx.sharedData().getClusterWideMap("vertx-web.sessions");
    }

    private Future<Long> lock(long timeoutMillis) {
        return vertx.sharedData().getLockWithTimeout(NAME, timeoutMillis).map(lock -> {
            held = (GossipLock) lock;
            return held.token();
        });
    }

    private Future<String> unlock() {
        GossipLock lock = Objects.requireNonNull(held);
        boolean lost = lock.lost().isComplete();
        lock.release();
        return Future.succeededFuture(lost ? "lost" : "released");
    }
}
