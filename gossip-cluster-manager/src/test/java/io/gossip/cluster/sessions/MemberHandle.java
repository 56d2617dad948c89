/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.JsonLineProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The test's handle for a {@link SessionProcess}. It is thread-safe. */
final class MemberHandle {
    private static final int READS_PER_COMMAND = 2_000;

    /**
     * The outcome of a batch of writes.
     *
     * @param failures one for each write, empty if it succeeded
     * @param acknowledged whether the writer reported neither a write timeout nor a lagging member
     */
    record PutResult(List<String> failures, boolean acknowledged) {
        boolean succeeded() {
            return failures.stream().allMatch(String::isEmpty);
        }
    }

    private final String name;
    private final Path log;
    private final JsonLineProcess process;
    private final AtomicInteger lastId = new AtomicInteger(SessionProcess.READY);
    private final Map<Integer, CompletableFuture<JsonObject>> pending = new ConcurrentHashMap<>();
    private final CompletableFuture<JsonObject> ready = new CompletableFuture<>();
    private final long startNanos = System.nanoTime();
    private final CompletableFuture<Duration> timeToReady =
            ready.thenApply(now -> Duration.ofNanos(System.nanoTime() - startNanos));

    /** Starts the process, and does not wait for it. */
    MemberHandle(String name, List<String> commandLine, Path log) {
        this.name = name;
        this.log = log;
        process = new JsonLineProcess(name, commandLine, log);
        pending.put(SessionProcess.READY, ready);
        process.listen(this::complete, this::failPending);
    }

    /** Returns the node id, which is also the event bus address of a consumer that the member registers before it is ready. */
    String name() {
        return name;
    }

    boolean isReady() {
        return ready.isDone() && !ready.isCompletedExceptionally();
    }

    /** Waits until the member is ready, and returns its gossip address. */
    String address() {
        return readiness().getString("address");
    }

    /** Returns the size of the map at the moment when {@code buildClustered()} succeeded. */
    int sessionsWhenReady() {
        return readiness().getInteger("sessions");
    }

    /** Returns the version in the manifest of the cluster manager's jar, or an empty string if it does not run from a jar. */
    String version() {
        String version = readiness().getString("version");
        return version == null ? "" : version;
    }

    /** Returns the time from the start of the JVM until the member was ready. */
    Duration timeToReady() {
        return Await.result(name + " is ready", timeToReady);
    }

    private JsonObject readiness() {
        return Await.result(name + " is ready", ready);
    }

    CompletableFuture<PutResult> put(List<Integer> sessions, List<Integer> versions, int bytes) {
        return send(
                        "put",
                        JsonObject.of(
                                "sessions",
                                new JsonArray(sessions),
                                "versions",
                                new JsonArray(versions),
                                "bytes",
                                bytes))
                .thenApply(result -> new PutResult(outcomes(result, String.class), result.getBoolean("acknowledged")));
    }

    /** Reads sessions, and returns their versions as defined by {@link SessionValues}. */
    List<Integer> get(List<Integer> sessions) {
        List<Integer> versions = new ArrayList<>();
        for (int from = 0; from < sessions.size(); from += READS_PER_COMMAND) {
            List<Integer> batch = sessions.subList(from, Math.min(sessions.size(), from + READS_PER_COMMAND));
            versions.addAll(outcomes(call("get", JsonObject.of("sessions", new JsonArray(batch))), Integer.class));
        }
        return versions;
    }

    void remove(List<Integer> sessions) {
        call("remove", JsonObject.of("sessions", new JsonArray(sessions)));
    }

    void clear() {
        call("clear", new JsonObject());
    }

    int size() {
        return call("size", new JsonObject()).getInteger("size");
    }

    int laggingMembers() {
        return call("lagging", new JsonObject()).getInteger("members");
    }

    long heapBytesAfterGc() {
        return call("heap", new JsonObject()).getLong("bytes");
    }

    /** Registers an event bus consumer, and waits until the registration has completed. */
    void consume(String address) {
        call("consume", JsonObject.of("address", address));
    }

    /** Sends one event bus request, and completes with the address of the consumer that replied. */
    CompletableFuture<String> request(String address) {
        return send("request", JsonObject.of("address", address)).thenApply(reply -> reply.getString("address"));
    }

    /** Sends SIGSTOP. */
    void freeze() {
        signal("STOP");
    }

    void resume() {
        signal("CONT");
    }

    /** Sends SIGTERM, and does not wait. */
    void terminate() {
        process.terminate();
    }

    void awaitEnd() {
        Await.result(name + " ends after SIGTERM", process.onExit());
    }

    /** Sends SIGKILL, and waits until the process has ended. */
    void kill() {
        process.kill();
        Await.result(name + " ends after SIGKILL", process.onExit());
    }

    @Override
    public String toString() {
        return name;
    }

    private void signal(String signal) {
        String command = "kill -" + signal + " " + process.handle().pid();
        try {
            Process kill = new ProcessBuilder("sh", "-c", command).start();
            assertThat(Await.result(command, kill.onExit()).exitValue())
                    .as("%s (%s)", command, name)
                    .isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> List<T> outcomes(JsonObject result, Class<T> type) {
        return result.getJsonArray("outcomes").stream().map(type::cast).toList();
    }

    private JsonObject call(String command, JsonObject arguments) {
        return Await.result(command + " at " + name, send(command, arguments));
    }

    private CompletableFuture<JsonObject> send(String command, JsonObject arguments) {
        int id = lastId.incrementAndGet();
        CompletableFuture<JsonObject> response = new CompletableFuture<>();
        pending.put(id, response);
        if (!process.send(arguments.put("id", id).put("command", command))) {
            failPending();
        }
        return response;
    }

    private void complete(JsonObject response) {
        CompletableFuture<JsonObject> waiting = Objects.requireNonNull(pending.remove(response.getInteger("id")));
        if (response.containsKey("failure")) {
            waiting.completeExceptionally(new IllegalStateException(response.getString("failure")));
        } else {
            waiting.complete(response.getJsonObject("result"));
        }
    }

    private void failPending() {
        pending.values()
                .forEach(waiting ->
                        waiting.completeExceptionally(new IllegalStateException(name + " has ended, see " + log)));
    }
}
