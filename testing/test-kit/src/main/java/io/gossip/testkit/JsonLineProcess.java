/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A child process that exchanges one JSON object per line with its test, over its standard input and output. Its standard error goes to a log file.
 *
 * <p>The process should halt when its standard input ends, so that it cannot outlive the test. Signals therefore go through {@link ProcessHandle}: {@link Process#destroy} would also close the input.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class JsonLineProcess {
    private final String name;
    private final Process process;
    private final PrintStream input;
    private volatile boolean hasOutputEnded;

    /** Starts the process, and does not wait for it. */
    public JsonLineProcess(String name, List<String> commandLine, Path log) {
        this.name = name;
        try {
            process =
                    new ProcessBuilder(commandLine).redirectError(log.toFile()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    }

    /** Starts a thread that passes on each message of the process, and then reports the end of its output. Call it once. */
    public void listen(Consumer<JsonObject> onMessage, Runnable onEnd) {
        Thread reader = new Thread(() -> read(onMessage, onEnd), name);
        reader.setDaemon(true);
        reader.start();
    }

    /** Sends a message, and returns false if the output has ended, so that no response can follow. */
    public boolean send(JsonObject message) {
        input.println(message.encode());
        return !hasOutputEnded;
    }

    /** Sends SIGTERM, and does not wait. */
    public void terminate() {
        process.toHandle().destroy();
    }

    /** Sends SIGKILL, and does not wait. */
    public void kill() {
        process.toHandle().destroyForcibly();
    }

    /** Returns a future that completes when the process has ended. */
    public CompletableFuture<Process> onExit() {
        return process.onExit();
    }

    /** Returns the handle, which has the process id and the CPU time. */
    public ProcessHandle handle() {
        return process.toHandle();
    }

    private void read(Consumer<JsonObject> onMessage, Runnable onEnd) {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith("{")) {
                    onMessage.accept(new JsonObject(line));
                } else {
                    System.out.println(name + ": " + line); // The JVM reports an OutOfMemoryError here.
                }
            }
        } catch (IOException | DecodeException e) {
            System.out.println(
                    name + " ended in the middle of a message: " + e.getClass().getSimpleName());
        } finally {
            hasOutputEnded = true;
            input.close();
            onEnd.run();
        }
    }
}
