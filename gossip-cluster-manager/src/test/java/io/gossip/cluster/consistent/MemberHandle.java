/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import io.gossip.testkit.MemberJvm;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The test's handle for a {@link MemberProcess}. It is thread-safe. */
final class MemberHandle extends MemberJvm {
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

    private final int host;
    private final CompletableFuture<Long> endNanos = new CompletableFuture<>();
    private final List<Pause> pauses = new CopyOnWriteArrayList<>();
    private final List<Long> elections = new CopyOnWriteArrayList<>();
    private volatile @Nullable Long frozenSinceNanos;
    private volatile CompletableFuture<Boolean> nextProgress = new CompletableFuture<>();
    private volatile boolean stopped;

    private volatile Duration cpuTime = Duration.ZERO;

    /** Starts the process, and does not wait for it. */
    MemberHandle(String name, int host, List<String> commandLine, Path log) {
        super(name, commandLine, log, Await.TIMEOUT);
        this.host = host;
        listen(this::note, () -> endNanos.complete(System.nanoTime()));
    }

    int host() {
        return host;
    }

    /** Waits until the member is ready, and returns its node id. */
    String nodeId() {
        return readiness().getString("nodeId");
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
    long awaitEndNanos() {
        return Await.result(name() + " ends", endNanos);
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
        handle().info().totalCpuDuration().ifPresent(reading -> cpuTime = reading);
        return cpuTime;
    }

    Response perform(Operation.Kind kind, String key, long argument, long expected) {
        return Await.result(kind + " at " + name(), submit(kind, key, argument, expected));
    }

    CompletableFuture<Response> submit(Operation.Kind kind, String key, long argument, long expected) {
        return request(
                "operation",
                JsonObject.of("kind", kind.name(), "key", key, "argument", argument, "expected", expected));
    }

    /** Performs an operation that must succeed, and returns its result. */
    long call(Operation.Kind kind, String key, long argument) {
        return resultOf(kind.name(), perform(kind, key, argument, 0)).getLong("value");
    }

    LockAttempt lock(String lock, Duration timeout) {
        CompletableFuture<Optional<Grant>> grant = new CompletableFuture<>();
        CompletableFuture<Response> end = request(
                "lock",
                JsonObject.of("name", lock, "timeoutMillis", timeout.toMillis()),
                granted -> grant.complete(Optional.of(new Grant(granted.getLong("token"), granted.getLong("nanos")))));
        return new LockAttempt(grant, end.whenComplete((response, failure) -> grant.complete(Optional.empty())));
    }

    /** Acquires a lock that must become free, and returns its fencing token. */
    long acquire(String lock) {
        LockAttempt attempt = lock(lock, Duration.ofMinutes(1));
        return Await.result("a lock at " + name(), attempt.grant())
                .orElseThrow(() -> new AssertionError(name() + " did not get the lock: "
                        + attempt.end().join().failure()))
                .token();
    }

    void release(String lock, long token) {
        Await.result("a release at " + name(), request("release", JsonObject.of("name", lock, "token", token)));
    }

    /** Deploys a singleton as soon as the member is ready, and passes on the events of its instances. */
    @SuppressWarnings("FutureReturnValueIgnored") // it completes when the process ends
    void deploySingleton(String singleton, Consumer<JsonObject> events) {
        request("deploySingleton", JsonObject.of("name", singleton), events);
    }

    void undeploySingleton(String singleton) {
        call("undeploySingleton", JsonObject.of("name", singleton));
    }

    /** Starts concurrent attempts to acquire one lock. Each releases the lock as soon as it is granted. */
    CompletableFuture<Response> lockBatch(String lock, int count) {
        return request(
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
        return request(
                "putBatch",
                keys.encode()
                        .put("count", count)
                        .put("concurrency", concurrency)
                        .put("bytes", bytes)
                        .put("version", version));
    }

    CompletableFuture<Response> removeBatch(Keys keys) {
        return request("removeBatch", keys.encode().put("count", keys.count()).put("concurrency", 1));
    }

    /** Waits for as long as the batch makes progress. */
    OperationBatch.Result awaitBatch(CompletableFuture<Response> batch) {
        while (!batch.isDone()) {
            nextProgress = new CompletableFuture<>();
            Await.result("progress of a batch at " + name(), CompletableFuture.anyOf(batch, nextProgress));
        }
        return OperationBatch.Result.decode(resultOf("a batch", batch));
    }

    /** Returns the version of each key, with 0 for a missing one, or nothing if a read failed. */
    Optional<List<Integer>> readVersions(Keys keys) {
        Response response = Await.result("reads at " + name(), request("readVersions", keys.encode()));
        return Optional.ofNullable(response.result().getJsonArray("versions"))
                .map(versions -> versions.stream().map(Integer.class::cast).toList());
    }

    /** Returns the size of the map that batches use. */
    int size() {
        return call("size", new JsonObject()).getInteger("size");
    }

    Status status() {
        JsonObject status = call("status", new JsonObject());
        return new Status(
                status.getString("group"),
                status.getString("leader"),
                status.getJsonArray("voters").stream().map(String.class::cast).toList(),
                status.getBoolean("isVoter"),
                status.getString("trouble"));
    }

    /** Executes one of the {@link DurabilityCommands}, which must succeed. */
    String durability(DurabilityCommands.Action action, String argument) {
        return call("durability", JsonObject.of("action", action.name(), "argument", argument))
                .getString("value");
    }

    /** Uses the public API, which a released member has too. */
    Path backup() {
        return Path.of(call("backup", new JsonObject()).getString("file"));
    }

    void restore(Path backup) {
        call("restore", JsonObject.of("file", backup.toString()));
    }

    long heapMibAfterGc() {
        return call("heap", new JsonObject()).getLong("bytes") >> 20;
    }

    @Override
    public synchronized void freeze() {
        frozenSinceNanos = System.nanoTime();
        super.freeze();
    }

    /** Resumes the process if it is frozen. */
    @Override
    public synchronized void resume() {
        if (isFrozen()) {
            super.resume();
            endFreeze();
        }
    }

    /** Sends SIGTERM, and does not wait. */
    void leave() {
        stopped = true;
        cpuTime();
        terminate();
    }

    /** Sends SIGKILL, and waits until the process has ended. */
    @Override
    public synchronized void kill() {
        stopped = true;
        cpuTime();
        endNanos.complete(System.nanoTime());
        handle().destroyForcibly();
        endFreeze();
        awaitEnd();
    }

    private void endFreeze() {
        Long beginNanos = frozenSinceNanos;
        if (beginNanos != null) {
            pauses.add(new Pause(name(), beginNanos, System.nanoTime(), true));
            frozenSinceNanos = null;
        }
    }

    private JsonObject resultOf(String what, CompletableFuture<Response> response) {
        return resultOf(what, Await.result(what + " at " + name(), response));
    }

    private JsonObject resultOf(String what, Response response) {
        assertThat(response.failure())
                .as("failure of %s at %s, see %s", what, name(), log())
                .isNull();
        return response.result();
    }

    private CompletableFuture<Response> request(String command, JsonObject arguments) {
        return request(command, arguments, progress -> nextProgress.complete(true));
    }

    private CompletableFuture<Response> request(String command, JsonObject arguments, Consumer<JsonObject> progress) {
        return send(command, arguments, progress)
                .handle((result, failure) -> failure == null
                        ? new Response(result, null)
                        : new Response(new JsonObject(), RemoteFailure.of((Failure) failure)));
    }

    private void note(JsonObject event) {
        JsonObject pause = event.getJsonObject("pause");
        if (pause == null) {
            elections.add(event.getLong("electedNanos"));
        } else {
            pauses.add(new Pause(name(), pause.getLong("beginNanos"), pause.getLong("endNanos"), false));
        }
    }
}
