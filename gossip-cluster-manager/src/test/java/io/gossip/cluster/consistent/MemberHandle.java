/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import io.gossip.testkit.JsonLineProcess;
import io.gossip.testkit.Programs;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The test's handle for a {@link MemberProcess}. It is thread-safe. */
final class MemberHandle {
    private static final RemoteFailure ENDED = new RemoteFailure("ended", "the process has ended");

    /** The response to a command. If it has a failure, its result is empty. */
    record Response(JsonObject result, @Nullable RemoteFailure failure) {}

    /**
     * An attempt to acquire a lock.
     *
     * @param grant the token and time of the grant, or empty if the attempt failed
     * @param end completes when the attempt fails, or when the hold ends
     */
    record LockAttempt(CompletableFuture<Optional<Grant>> grant, CompletableFuture<Response> end) {}

    record Grant(long token, long nanos) {}

    /** The Raft group as one member sees it. */
    record Status(
            @Nullable String group,
            @Nullable String leader,
            List<String> voters,
            boolean isVoter,
            @Nullable String trouble) {}

    /** A range of the keys of the map that batches use. */
    record Keys(int first, int count) {
        JsonObject encode() {
            return JsonObject.of("firstKey", first, "keys", count);
        }
    }

    private record Pending(CompletableFuture<Response> response, Consumer<JsonObject> progress) {}

    private final String name;
    private final int host;
    private final Path log;
    private final JsonLineProcess process;
    private final AtomicInteger lastId = new AtomicInteger(MemberProcess.PROCESS);
    private final Map<Integer, Pending> pending = new ConcurrentHashMap<>();
    private final CompletableFuture<Response> ready = new CompletableFuture<>();
    private final CompletableFuture<Long> endNanos = new CompletableFuture<>();
    private final List<Pause> pauses = new CopyOnWriteArrayList<>();
    private final List<Long> elections = new CopyOnWriteArrayList<>();
    private volatile @Nullable Long frozenSinceNanos;
    private volatile CompletableFuture<Boolean> nextProgress = new CompletableFuture<>();
    private volatile boolean stopped;

    private volatile Duration cpuTime = Duration.ZERO;

    /** Starts the process, and does not wait for it. */
    MemberHandle(String name, int host, List<String> commandLine, Path log) {
        this.name = name;
        this.host = host;
        this.log = log;
        process = new JsonLineProcess(name, commandLine, log);
        pending.put(MemberProcess.PROCESS, new Pending(ready, progress -> {}));
        process.listen(this::dispatch, this::outputEnded);
    }

    String name() {
        return name;
    }

    int host() {
        return host;
    }

    Path log() {
        return log;
    }

    /** Waits until the member is ready, and returns its node id. */
    String nodeId() {
        return resultOf("the start", ready).getString("nodeId");
    }

    boolean isReady() {
        return ready.isDone() && ready.join().failure() == null;
    }

    /** Returns whether the test has killed the member, or told it to leave. */
    boolean isStopped() {
        return stopped;
    }

    boolean isFrozen() {
        return frozenSinceNanos != null;
    }

    boolean hasEnded() {
        return endNanos.isDone();
    }

    /** Waits until the process has ended, and returns when it did. */
    long awaitEnd() {
        return Await.result(name + " ends", endNanos);
    }

    /** Returns the times at which the member began to lead. */
    List<Long> elections() {
        return elections;
    }

    List<Pause> pauses() {
        return pauses;
    }

    /** Returns the CPU time of the process, or the last known value if it has ended. */
    Duration cpuTime() {
        process.handle().info().totalCpuDuration().ifPresent(reading -> cpuTime = reading);
        return cpuTime;
    }

    Response perform(Operation.Kind kind, String key, long argument, long expected) {
        return Await.result(kind + " at " + name, submit(kind, key, argument, expected));
    }

    CompletableFuture<Response> submit(Operation.Kind kind, String key, long argument, long expected) {
        return send(
                "operation",
                JsonObject.of("kind", kind.name(), "key", key, "argument", argument, "expected", expected));
    }

    /** Performs an operation that must succeed, and returns its result. */
    long call(Operation.Kind kind, String key, long argument) {
        return resultOf(kind.name(), perform(kind, key, argument, 0)).getLong("value");
    }

    LockAttempt lock(String lock, Duration timeout) {
        CompletableFuture<Optional<Grant>> grant = new CompletableFuture<>();
        CompletableFuture<Response> end = send(
                "lock",
                JsonObject.of("name", lock, "timeoutMillis", timeout.toMillis()),
                granted -> grant.complete(Optional.of(new Grant(granted.getLong("token"), granted.getLong("nanos")))));
        return new LockAttempt(grant, end.whenComplete((response, failure) -> grant.complete(Optional.empty())));
    }

    /** Acquires a lock that must become free, and returns its fencing token. */
    long acquire(String lock) {
        LockAttempt attempt = lock(lock, Duration.ofMinutes(1));
        return Await.result("a lock at " + name, attempt.grant())
                .orElseThrow(() -> new AssertionError(
                        name + " did not get the lock: " + attempt.end().join().failure()))
                .token();
    }

    void release(String lock, long token) {
        Await.result("a release at " + name, send("release", JsonObject.of("name", lock, "token", token)));
    }

    /** Deploys a singleton as soon as the member is ready, and passes on the events of its instances. */
    @SuppressWarnings("FutureReturnValueIgnored") // it completes when the process ends
    void deploySingleton(String singleton, Consumer<JsonObject> events) {
        send("deploySingleton", JsonObject.of("name", singleton), events);
    }

    void undeploySingleton(String singleton) {
        resultOf("an undeployment", send("undeploySingleton", JsonObject.of("name", singleton)));
    }

    /** Starts concurrent attempts to acquire one lock. Each releases the lock as soon as it is granted. */
    CompletableFuture<Response> lockBatch(String lock, int count) {
        return send(
                "lockBatch",
                JsonObject.of(
                        "name",
                        lock,
                        "timeoutMillis",
                        Duration.ofHours(1).toMillis(),
                        "count",
                        count,
                        "concurrency",
                        count));
    }

    /** Starts {@code count} writes, which cycle through the keys. */
    CompletableFuture<Response> putBatch(Keys keys, int count, int concurrency, int bytes, int version) {
        return send(
                "putBatch",
                keys.encode()
                        .put("count", count)
                        .put("concurrency", concurrency)
                        .put("bytes", bytes)
                        .put("version", version));
    }

    CompletableFuture<Response> removeBatch(Keys keys) {
        return send("removeBatch", keys.encode().put("count", keys.count()).put("concurrency", 1));
    }

    /** Waits for as long as the batch makes progress. */
    OperationBatch.Result awaitBatch(CompletableFuture<Response> batch) {
        while (!batch.isDone()) {
            nextProgress = new CompletableFuture<>();
            Await.result("progress of a batch at " + name, CompletableFuture.anyOf(batch, nextProgress));
        }
        return OperationBatch.Result.decode(resultOf("a batch", batch));
    }

    /** Returns the version of each key, with 0 for a missing one, or nothing if a read failed. */
    Optional<List<Integer>> readVersions(Keys keys) {
        Response response = Await.result("reads at " + name, send("readVersions", keys.encode()));
        return Optional.ofNullable(response.result().getJsonArray("versions"))
                .map(versions -> versions.stream().map(Integer.class::cast).toList());
    }

    /** Returns the size of the map that batches use. */
    int size() {
        return query("size").getInteger("size");
    }

    Status status() {
        JsonObject status = query("status");
        return new Status(
                status.getString("group"),
                status.getString("leader"),
                status.getJsonArray("voters").stream().map(String.class::cast).toList(),
                status.getBoolean("isVoter"),
                status.getString("trouble"));
    }

    long heapMibAfterGc() {
        return query("heap").getLong("bytes") >> 20;
    }

    synchronized void freeze() {
        frozenSinceNanos = System.nanoTime();
        signal("STOP");
    }

    /** Resumes the process if it is frozen. */
    synchronized void resume() {
        if (isFrozen()) {
            signal("CONT");
            endFreeze();
        }
    }

    /** Sends SIGTERM, and does not wait. */
    void leave() {
        stopped = true;
        cpuTime();
        process.terminate();
    }

    /** Sends SIGKILL, and waits until the process has ended. */
    synchronized void kill() {
        stopped = true;
        cpuTime();
        endNanos.complete(System.nanoTime());
        process.kill();
        endFreeze();
        Await.result(name + " ends after SIGKILL", process.onExit());
    }

    @Override
    public String toString() {
        return name;
    }

    private void endFreeze() {
        Long beginNanos = frozenSinceNanos;
        if (beginNanos != null) {
            pauses.add(new Pause(name, beginNanos, System.nanoTime(), true));
            frozenSinceNanos = null;
        }
    }

    private void signal(String signal) {
        Programs.run(
                List.of("sh", "-c", "kill -" + signal + " " + process.handle().pid()));
    }

    private JsonObject query(String command) {
        return resultOf(command, send(command, new JsonObject()));
    }

    private JsonObject resultOf(String what, CompletableFuture<Response> response) {
        return resultOf(what, Await.result(what + " at " + name, response));
    }

    private JsonObject resultOf(String what, Response response) {
        assertThat(response.failure())
                .as("failure of %s at %s, see %s", what, name, log)
                .isNull();
        return response.result();
    }

    private CompletableFuture<Response> send(String command, JsonObject arguments) {
        return send(command, arguments, progress -> nextProgress.complete(true));
    }

    private CompletableFuture<Response> send(String command, JsonObject arguments, Consumer<JsonObject> progress) {
        int id = lastId.incrementAndGet();
        CompletableFuture<Response> response = new CompletableFuture<>();
        pending.put(id, new Pending(response, progress));
        if (!process.send(arguments.put("id", id).put("command", command))) {
            failPending();
        }
        return response;
    }

    private void outputEnded() {
        endNanos.complete(System.nanoTime());
        failPending();
    }

    private void dispatch(JsonObject message) {
        int id = message.getInteger("id");
        if (message.containsKey("pause")) {
            JsonObject pause = message.getJsonObject("pause");
            pauses.add(new Pause(name, pause.getLong("beginNanos"), pause.getLong("endNanos"), false));
        } else if (message.containsKey("elected")) {
            elections.add(message.getJsonObject("elected").getLong("nanos"));
        } else if (message.containsKey("progress")) {
            Objects.requireNonNull(pending.get(id)).progress().accept(message.getJsonObject("progress"));
        } else {
            Response response = message.containsKey("failure")
                    ? new Response(new JsonObject(), RemoteFailure.decode(message.getJsonObject("failure")))
                    : new Response(message.getJsonObject("result"), null);
            Objects.requireNonNull(pending.remove(id)).response().complete(response);
        }
    }

    private void failPending() {
        pending.values().forEach(waiting -> waiting.response().complete(new Response(new JsonObject(), ENDED)));
    }
}
