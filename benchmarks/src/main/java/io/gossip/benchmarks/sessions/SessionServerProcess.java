/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The process of a {@link SessionServer}, and the client of its routes. */
final class SessionServerProcess {
    private static final Duration READY_POLL_INTERVAL = Duration.ofMillis(20);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Side side;
    private final int index;
    private final Deadline deadline;
    private final Path log;
    private final Process process;

    /** Starts the process and does not wait for it. */
    SessionServerProcess(Side side, int index, int seedIndex, RunSettings settings, Deadline deadline)
            throws IOException {
        this.side = side;
        this.index = index;
        this.deadline = deadline;
        this.log = BenchmarkPaths.LOGS.resolve(side.id() + "-" + index + ".log");
        List<String> command = javaCommand(side, settings);
        command.addAll(side.properties(index, seedIndex, settings));
        command.addAll(List.of("-cp", side.classPath(), SessionServer.class.getName(), Integer.toString(port())));
        if (settings.writeEvery() > 0) {
            command.add("browsing");
        }
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Returns the start of a command that runs a JVM like those of the members of a side. */
    static List<String> javaCommand(Side side, RunSettings settings) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(side.javaHome(), "bin", "java").toString());
        command.addAll(settings.jvmFlags());
        return command;
    }

    /** Waits until the member has joined and has answered its first HTTP request. */
    void awaitReady() {
        deadline.pollUntil(READY_POLL_INTERVAL, this::isListening);
        clusterSize();
    }

    int clusterSize() {
        return Integer.parseInt(get("/members"));
    }

    int entries() {
        return Integer.parseInt(get("/size"));
    }

    /** Returns whether a new member that has read a session has all its entries. Only Hazelcast migrates them later. */
    boolean hasMigrated() {
        return side != Side.HAZELCAST || Boolean.parseBoolean(get("/hazelcast-safe"));
    }

    long heapBytesAfterGc() {
        return Long.parseLong(get("/heap"));
    }

    /** Returns a counter of {@code /counters}. */
    long counter(String name) {
        return new JsonObject(get("/counters")).getLong(name);
    }

    /** Visits without a cookie, which creates a session, and returns that session's id. */
    CompletableFuture<String> createSession() {
        return send(request("/visit"));
    }

    long storedVisits(List<String> sessionIds) {
        return Long.parseLong(deadline.await(post("/stored-visits", String.join("\n", sessionIds))));
    }

    long storedVisits(BrowsingServer.Store store, List<String> sessionIds) {
        return Long.parseLong(deadline.await(post(store.path(), String.join("\n", sessionIds))));
    }

    /** Sends a request to a {@link BrowsingServer}, and returns the id of its session. */
    CompletableFuture<String> browse(BrowsingServer.Store store, String action, String sessionId) {
        return send(request(store.path() + "?" + action).header("Cookie", "vertx-web.session=" + sessionId));
    }

    CompletableFuture<String> fill(int count) {
        return post("/fill", Integer.toString(count));
    }

    CompletableFuture<String> createMaps(int count) {
        return post("/maps", Integer.toString(count));
    }

    CompletableFuture<String> registerConsumers(int count) {
        return post("/consumers", Integer.toString(count));
    }

    /** Starts a {@link WriteProbe}. */
    void startProbe() {
        deadline.await(post("/start-probe", Boolean.toString(side == Side.GOSSIP)));
    }

    /** Ends the {@link WriteProbe}, and returns its result. */
    JsonObject endProbe() {
        return new JsonObject(deadline.await(post("/end-probe", "")));
    }

    long pid() {
        return process.pid();
    }

    /** Returns the CPU time of all threads so far, in user and kernel mode. */
    long cpuNanos() {
        return process.info().totalCpuDuration().orElseThrow(this::exited).toNanos();
    }

    long residentBytes() throws IOException {
        return MachineInfo.bytesIn(Path.of("/proc", Long.toString(process.pid()), "status"), "VmRSS");
    }

    /** Sends {@code STOP} or {@code CONT}. */
    void signal(String name) throws IOException {
        Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid()).start();
        if (deadline.await(kill.onExit()).exitValue() != 0) {
            throw exited();
        }
    }

    /** Stops the member gracefully and waits for its exit. */
    void leave() {
        process.destroy();
        deadline.await(process.onExit());
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    private boolean isListening() {
        if (!process.isAlive()) {
            throw exited();
        }
        try {
            new Socket(InetAddress.getLoopbackAddress(), port()).close();
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private IllegalStateException exited() {
        return new IllegalStateException("member " + index + " has exited, see " + log);
    }

    private String get(String path) {
        return deadline.await(send(request(path)));
    }

    private CompletableFuture<String> post(String path, String body) {
        return send(request(path).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + SessionServer.HOST + ":" + port() + path));
    }

    private CompletableFuture<String> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .handle((response, failure) -> {
                    if (failure == null && response.statusCode() == 200) {
                        return response.body();
                    }
                    String reason = failure == null ? "status " + response.statusCode() : "no response";
                    throw new IllegalStateException(
                            reason + " from " + request.build().uri() + ", see " + log, failure);
                });
    }

    private int port() {
        return side.httpPort(index);
    }
}
