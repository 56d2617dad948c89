/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import io.gossip.testkit.MemberJvm;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The test's handle for a {@link SessionProcess}. Its name is its node id, and the event bus address of one of its consumers. */
final class MemberHandle extends MemberJvm {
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

    private final long startNanos = System.nanoTime();
    private final CompletableFuture<Duration> timeToReady =
            ready().thenApply(now -> Duration.ofNanos(System.nanoTime() - startNanos));

    /** Starts the process, and does not wait for it. */
    MemberHandle(String name, List<String> commandLine, Path log) {
        super(name, commandLine, log, Await.TIMEOUT);
        listen(event -> {}, () -> {});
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
        return Await.result(name() + " is ready", timeToReady);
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

    /** Returns the names of the member's health problems. */
    List<String> problems() {
        return outcomes(call("health", new JsonObject()), String.class);
    }

    /** Returns whether the member passes its readiness check. */
    boolean isUp() {
        return call("health", new JsonObject()).getBoolean("up");
    }

    /** Returns the ids of the cluster managers that this one knows, including its own. */
    List<String> nodes() {
        return outcomes(call("nodes", new JsonObject()), String.class);
    }

    /** Returns the names of the Raft voters, as this member sees them. */
    List<String> voters() {
        return outcomes(call("group", new JsonObject()), String.class);
    }

    /** Returns why consistent operations fail at this member, or an empty string. */
    String groupTrouble() {
        return Objects.requireNonNullElse(call("group", new JsonObject()).getString("trouble"), "");
    }

    /** Closes Vert.x without ending the process. After SIGTERM, the JVM may drop what the member logs while it leaves. */
    void closeVertx() {
        call("close", new JsonObject());
    }

    /** Starts a {@link WebShop}, and returns the HTTP port of each of its event loops. */
    List<Integer> openShop(WebShop.Store store) {
        return outcomes(call("shop", JsonObject.of("store", store.name())), Integer.class);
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

    private static <T> List<T> outcomes(JsonObject result, Class<T> type) {
        return result.getJsonArray("outcomes").stream().map(type::cast).toList();
    }

    private CompletableFuture<JsonObject> send(String command, JsonObject arguments) {
        return send(command, arguments, progress -> {});
    }
}
