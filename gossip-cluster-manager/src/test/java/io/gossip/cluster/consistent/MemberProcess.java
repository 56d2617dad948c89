/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.testkit.MemberProgram;
import io.gossip.transport.GossipNode;
import io.gossip.transport.group.GroupStatus;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The commands of a {@link MemberProgram} with consistent data. It takes its settings from system properties. */
public final class MemberProcess {
    private static final String REGISTERS = "registers";
    private static final String BULK = "bulk";

    private final Vertx vertx;
    private final Context context;
    private final ConsistentData data;
    private final GossipNode node;
    private final Map<String, Runnable> releases = new HashMap<>();
    private final Map<String, Future<String>> singletons = new HashMap<>();
    private final Random random = new Random(0);

    private MemberProcess(Vertx vertx, GossipNode node, ConsistentData data) {
        this.node = node;
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.data = data;
    }

    /**
     * Runs a member.
     *
     * @param args none
     * @throws IOException if the standard input cannot be read
     */
    public static void main(String[] args) throws IOException {
        GossipClusterManager manager = new GossipClusterManager();
        Vertx vertx = MemberProgram.join(manager);
        GossipNode node = Objects.requireNonNull(manager.node());
        MemberProcess process =
                new MemberProcess(vertx, node, ConsistentData.join(node).await());
        process.context.runOnContext(
                now -> PauseDetector.start(vertx, pause -> MemberProgram.reportEvent(JsonObject.of("pause", pause))));
        process.reportLeadership(node.self().nodeId());
        MemberProgram.serve(
                JsonObject.of("nodeId", node.self().nodeId()),
                task -> process.context.runOnContext(now -> task.run()),
                process::execute);
    }

    /** Reports each time that this member begins to lead, because a new leader restarts all leases. */
    private void reportLeadership(String nodeId) {
        AtomicBoolean led = new AtomicBoolean();
        vertx.setPeriodic(
                100,
                timer -> data.status().onSuccess(status -> {
                    boolean leads = nodeId.equals(status.leader());
                    if (!led.getAndSet(leads) && leads) {
                        MemberProgram.reportEvent(JsonObject.of("electedNanos", System.nanoTime()));
                    }
                }));
    }

    private Future<JsonObject> execute(JsonObject command) {
        return switch (command.getString("command")) {
            case "operation" -> operation(command).map(value -> JsonObject.of("value", value == null ? 0L : value));
            case "lock" -> lock(command).compose(lock -> hold(command, (GossipLock) lock));
            case "release" -> release(command);
            case "lockBatch" -> lockBatch(command);
            case "putBatch" -> bulk().compose(map -> putBatch(map, command));
            case "readVersions" -> bulk().compose(map -> readVersions(map, command));
            case "removeBatch" -> bulk().compose(map -> batch(command, i -> map.remove(bulkKey(command, i))));
            case "size" -> bulk().compose(AsyncMap::size).map(size -> JsonObject.of("size", size));
            case "deploySingleton" -> deploySingleton(command);
            case "undeploySingleton" ->
                Objects.requireNonNull(singletons.remove(command.getString("name")))
                        .compose(vertx::undeploy)
                        .map(new JsonObject());
            case "status" -> data.status().map(MemberProcess::encode);
            case "durability" ->
                DurabilityCommands.execute(vertx, node, command)
                        .map(value -> JsonObject.of("value", String.valueOf(value)));
            case "backup" -> data.backup().map(file -> JsonObject.of("file", file.toString()));
            case "restore" -> data.restore(Path.of(command.getString("file"))).map(new JsonObject());
            case "heap" -> vertx.executeBlocking(() -> JsonObject.of("bytes", heapBytesAfterGc()));
            default -> Future.failedFuture("Unknown command: " + command);
        };
    }

    private Future<Long> operation(JsonObject command) {
        String key = command.getString("key");
        long argument = command.getLong("argument");
        return switch (Operation.Kind.valueOf(command.getString("kind"))) {
            case GET -> registers().compose(map -> map.get(key));
            case PUT -> registers().compose(map -> map.put(key, argument)).map(0L);
            case REMOVE -> registers().compose(map -> map.remove(key));
            case PUT_IF_ABSENT -> registers().compose(map -> map.putIfAbsent(key, argument));
            case REPLACE_IF_PRESENT ->
                registers()
                        .compose(map -> map.replaceIfPresent(key, command.getLong("expected"), argument))
                        .map(replaced -> replaced ? 1L : 0L);
            case COUNT -> vertx.sharedData().getCounter(key).compose(Counter::get);
            case ADD -> vertx.sharedData().getCounter(key).compose(counter -> counter.addAndGet(argument));
            case LOCK, UNLOCK -> Future.failedFuture("Locks have commands of their own");
        };
    }

    private Future<Lock> lock(JsonObject command) {
        return vertx.sharedData().getLockWithTimeout(command.getString("name"), command.getLong("timeoutMillis"));
    }

    /** Reports the grant at once, and completes when the lock is released or lost. */
    private Future<JsonObject> hold(JsonObject command, GossipLock lock) {
        String name = command.getString("name");
        Promise<JsonObject> end = Promise.promise();
        MemberProgram.reportProgress(command, JsonObject.of("token", lock.token(), "nanos", System.nanoTime()));
        lock.lost().onSuccess(lost -> end.tryComplete(JsonObject.of("lost", true, "nanos", System.nanoTime())));
        releases.put(name + lock.token(), () -> {
            end.tryComplete(JsonObject.of("lost", false, "nanos", System.nanoTime()));
            lock.release();
        });
        return end.future();
    }

    private Future<JsonObject> release(JsonObject command) {
        Objects.requireNonNull(releases.remove(command.getString("name") + command.getLong("token")))
                .run();
        return Future.succeededFuture(new JsonObject());
    }

    /** Reports the events of the instances as progress, and so completes only if the deployment fails. */
    private Future<JsonObject> deploySingleton(JsonObject command) {
        String name = command.getString("name");
        Future<String> deployment = vertx.deployVerticle(new ClusterSingleton(
                data,
                name,
                token -> new ReportingVerticle(token, event -> MemberProgram.reportProgress(command, event))));
        singletons.put(name, deployment);
        return deployment.compose(id -> Promise.<JsonObject>promise().future());
    }

    private Future<JsonObject> lockBatch(JsonObject command) {
        return batch(command, i -> lock(command).onSuccess(Lock::release));
    }

    /** Each value starts with its version. The rest is random, so that it does not compress. */
    private Future<JsonObject> putBatch(AsyncMap<String, Buffer> map, JsonObject command) {
        byte[] padding = new byte[command.getInteger("bytes") - Integer.BYTES];
        return batch(command, i -> {
            random.nextBytes(padding);
            return map.put(
                    bulkKey(command, i),
                    Buffer.buffer().appendInt(command.getInteger("version")).appendBytes(padding));
        });
    }

    private static Future<JsonObject> readVersions(AsyncMap<String, Buffer> map, JsonObject command) {
        List<Future<Integer>> versions = IntStream.range(0, command.getInteger("keys"))
                .mapToObj(i -> map.get(bulkKey(command, i)).map(value -> value == null ? 0 : value.getInt(0)))
                .toList();
        return Future.all(versions).map(all -> JsonObject.of("versions", new JsonArray(all.list())));
    }

    private Future<JsonObject> batch(JsonObject command, IntFunction<Future<?>> operation) {
        Runnable progress = () -> MemberProgram.reportProgress(command, new JsonObject());
        return OperationBatch.run(
                context, command.getInteger("count"), command.getInteger("concurrency"), operation, progress);
    }

    private static String bulkKey(JsonObject command, int index) {
        return "key-" + (command.getInteger("firstKey") + index % command.getInteger("keys"));
    }

    private Future<AsyncMap<String, Long>> registers() {
        return vertx.sharedData().getClusterWideMap(REGISTERS);
    }

    private Future<AsyncMap<String, Buffer>> bulk() {
        return vertx.sharedData().getClusterWideMap(BULK);
    }

    private static JsonObject encode(GroupStatus status) {
        return new JsonObject()
                .put("group", status.group())
                .put("leader", status.leader())
                .put("voters", new JsonArray(status.voters()))
                .put("isVoter", status.isVoter())
                .put("trouble", status.trouble());
    }

    private static long heapBytesAfterGc() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
