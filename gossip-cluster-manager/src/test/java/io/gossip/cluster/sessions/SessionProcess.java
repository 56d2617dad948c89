/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.testkit.MemberProgram;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The commands of a {@link MemberProgram} with web sessions.
 *
 * <p>It also runs with the jars of the previous release, so internal API is confined to {@link AcknowledgementProbe} and {@link WebShop}.
 */
public final class SessionProcess {
    private static final String MAP = "vertx-web.sessions";
    private static final long TTL_MILLIS = Duration.ofHours(2).toMillis();
    private static final DeliveryOptions DELIVERY = new DeliveryOptions().setSendTimeout(120_000);

    private final Vertx vertx;
    private final GossipClusterManager manager;
    private final GossipNode node;
    private final AsyncMap<String, Buffer> sessions;
    private final SessionValues values;

    private SessionProcess(
            Vertx vertx, GossipClusterManager manager, AsyncMap<String, Buffer> sessions, JsonObject settings) {
        this.vertx = vertx;
        this.manager = manager;
        this.sessions = sessions;
        node = Objects.requireNonNull(manager.node());
        values = new SessionValues(settings.getLong("randomSeed"));
    }

    /**
     * Runs a member.
     *
     * @param args the settings, as one JSON object
     * @throws IOException if the standard input cannot be read
     */
    public static void main(String[] args) throws IOException {
        JsonObject settings = new JsonObject(args[0]);
        GossipClusterManager manager = new GossipClusterManager(options(settings));
        Vertx vertx = MemberProgram.join(manager);
        AsyncMap<String, Buffer> sessions =
                vertx.sharedData().<String, Buffer>getClusterWideMap(MAP).await();
        int sessionsWhenReady = sessions.size().await();

        SessionProcess process = new SessionProcess(vertx, manager, sessions, settings);
        process.consume(settings.getString("name")).await();
        Context context = vertx.getOrCreateContext();
        MemberProgram.serve(
                new JsonObject()
                        .put("address", process.node.self().gossipAddress().toString())
                        .put("sessions", sessionsWhenReady)
                        .put("version", GossipClusterManager.class.getPackage().getImplementationVersion()),
                task -> context.runOnContext(now -> task.run()),
                process::execute);
    }

    private static GossipNodeOptions options(JsonObject settings) {
        GossipNodeOptions options = GossipNodeOptions.ofProcess()
                .setClusterId(settings.getString("cluster"))
                .setNodeId(settings.getString("name"))
                .setListenAddress(settings.getString("address"))
                .setPeerPort(settings.getInteger("peerPort"));
        settings.getJsonArray("seeds").forEach(seed -> options.addSeedNode(seed.toString()));
        return options;
    }

    private Future<JsonObject> execute(JsonObject command) {
        JsonArray numbers = command.getJsonArray("sessions", new JsonArray());
        return switch (command.getString("command")) {
            case "put" -> put(numbers, command.getJsonArray("versions"), command.getInteger("bytes"));
            case "get" -> each(numbers, i -> get(numbers.getInteger(i)));
            case "remove" ->
                each(
                        numbers,
                        i -> sessions.remove(values.key(numbers.getInteger(i))).map(true));
            case "clear" -> sessions.clear().map(new JsonObject());
            case "size" -> sessions.size().map(size -> JsonObject.of("size", size));
            case "consume" -> consume(command.getString("address")).map(new JsonObject());
            case "request" ->
                vertx.eventBus()
                        .<JsonObject>request(command.getString("address"), "", DELIVERY)
                        .map(Message::body);
            case "health" -> Future.succeededFuture(new AcknowledgementProbe(node).health());
            case "nodes" -> Future.succeededFuture(JsonObject.of("outcomes", new JsonArray(manager.getNodes())));
            case "group" ->
                node.group()
                        .orElseThrow()
                        .status()
                        .map(status ->
                                JsonObject.of("outcomes", new JsonArray(status.voters()), "trouble", status.trouble()));
            case "shop" ->
                WebShop.deploy(vertx, node, WebShop.Store.valueOf(command.getString("store")))
                        .map(ports -> JsonObject.of("outcomes", new JsonArray(ports)));
            case "close" -> vertx.close().map(new JsonObject());
            case "heap" -> vertx.executeBlocking(() -> JsonObject.of("bytes", heapAfterGc()));
            default -> throw new IllegalArgumentException("Unknown command: " + command);
        };
    }

    /** Reports each write as an empty string or as its failure, and whether all members acknowledged all writes. */
    private Future<JsonObject> put(JsonArray numbers, JsonArray versions, int bytes) {
        AcknowledgementProbe probe = new AcknowledgementProbe(node);
        return each(numbers, i -> {
                    int session = numbers.getInteger(i);
                    return attempt(() -> sessions.put(
                                    values.key(session),
                                    values.value(session, versions.getInteger(i), bytes),
                                    TTL_MILLIS))
                            .map("")
                            .otherwise(Throwable::toString);
                })
                .map(result -> result.put("acknowledged", probe.allAcknowledged()));
    }

    private Future<Integer> get(int session) {
        return sessions.get(values.key(session))
                .map(value -> value == null ? SessionValues.ABSENT : values.versionOf(session, value));
    }

    private Future<Void> consume(String address) {
        return vertx.eventBus()
                .consumer(address, request -> request.reply(JsonObject.of("address", address)))
                .completion();
    }

    private static Future<JsonObject> each(JsonArray numbers, IntFunction<Future<?>> operation) {
        return Future.all(IntStream.range(0, numbers.size()).mapToObj(operation).toList())
                .map(all -> JsonObject.of("outcomes", new JsonArray(all.list())));
    }

    /** Turns an exception that the operation throws into a failed future. */
    private static <T> Future<T> attempt(Supplier<Future<T>> operation) {
        return Future.succeededFuture().compose(now -> operation.get());
    }

    /** Reads the usage that the collector recorded, which leaves out what other threads have allocated since. */
    private static long heapAfterGc() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }
}
