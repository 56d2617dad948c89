/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The test's handle for a JVM that runs a {@link MemberProgram}. A subclass has a method for each command of its program.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public class MemberJvm extends ChildProcess {
    /** A command failed in the member, or the member ended before it responded. */
    public static final class Failure extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        private final String type;

        private Failure(String type, String message) {
            super(type + ": " + message);
            this.type = type;
        }

        /** Returns the class name of the exception in the member, or {@code ended}. */
        public String type() {
            return type;
        }
    }

    private record Pending(CompletableFuture<JsonObject> result, Consumer<JsonObject> progress) {}

    private final Path log;
    private final Duration timeout;
    private final AtomicInteger lastId = new AtomicInteger(MemberProgram.READY);
    private final Map<Integer, Pending> pending = new ConcurrentHashMap<>();
    private final CompletableFuture<JsonObject> ready = new CompletableFuture<>();

    /** Starts the process, and does not wait for it. The subclass must call {@link #listen} when it is initialized. */
    protected MemberJvm(String name, List<String> command, Path log, Duration timeout) {
        super(name, command, ProcessBuilder.Redirect.to(log.toFile()), timeout);
        this.log = log;
        this.timeout = timeout;
        pending.put(MemberProgram.READY, new Pending(ready, progress -> {}));
    }

    /** Returns the command for a member that starts with little CPU time, and logs the time of day. Later options take precedence. */
    public static List<String> command(
            List<String> jvmOptions, String classPath, Class<?> program, List<String> arguments) {
        List<String> options = new ArrayList<>(List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %5$s%6$s%n",
                "-cp",
                classPath));
        options.addAll(jvmOptions);
        return java(options, program, arguments);
    }

    /** Returns the file with the member's standard error. */
    public final Path log() {
        return log;
    }

    /** Returns whether the member has reported that it is ready. */
    public final boolean isReady() {
        return ready.isDone() && !ready.isCompletedExceptionally();
    }

    /** Returns a future of what the member reports when it is ready. */
    protected final CompletableFuture<JsonObject> ready() {
        return ready;
    }

    /** Waits until the member is ready, and returns what it reported. */
    protected final JsonObject readiness() {
        return await("the start", ready);
    }

    /** Begins to receive. {@code onEnd} runs when the output has ended, before the open commands fail. */
    protected final void listen(Consumer<JsonObject> onEvent, Runnable onEnd) {
        readLines(line -> receive(line, onEvent), () -> {
            onEnd.run();
            failPending();
        });
    }

    /** Executes a command that must succeed, and returns its result. */
    protected final JsonObject call(String command, JsonObject arguments) {
        return await(command, send(command, arguments, progress -> {}));
    }

    /** Starts a command. The future fails only with a {@link Failure}. */
    protected final CompletableFuture<JsonObject> send(
            String command, JsonObject arguments, Consumer<JsonObject> progress) {
        int id = lastId.incrementAndGet();
        CompletableFuture<JsonObject> result = new CompletableFuture<>();
        pending.put(id, new Pending(result, progress));
        if (!writeLine(arguments.put("id", id).put("command", command).encode())) {
            failPending();
        }
        return result;
    }

    private JsonObject await(String what, CompletableFuture<JsonObject> result) {
        return Waiting.result(timeout, what + " at " + name() + ", see " + log, result);
    }

    private void receive(String line, Consumer<JsonObject> onEvent) {
        JsonObject message;
        try {
            message = new JsonObject(line);
        } catch (DecodeException e) {
            // The JVM reports an OutOfMemoryError here, and a killed member may end in the middle of a message.
            System.err.println(name() + ": " + line.substring(0, Math.min(line.length(), 200)));
            return;
        }
        int id = message.getInteger("id");
        if (message.containsKey("event")) {
            onEvent.accept(message.getJsonObject("event"));
        } else if (message.containsKey("progress")) {
            Objects.requireNonNull(pending.get(id)).progress().accept(message.getJsonObject("progress"));
        } else {
            CompletableFuture<JsonObject> result =
                    Objects.requireNonNull(pending.remove(id)).result();
            JsonObject failure = message.getJsonObject("failure");
            if (failure == null) {
                result.complete(message.getJsonObject("result"));
            } else {
                result.completeExceptionally(new Failure(failure.getString("type"), failure.getString("message")));
            }
        }
    }

    private void failPending() {
        Failure ended = new Failure("ended", name() + " has ended, see " + log);
        pending.values().forEach(waiting -> waiting.result().completeExceptionally(ended));
    }
}
