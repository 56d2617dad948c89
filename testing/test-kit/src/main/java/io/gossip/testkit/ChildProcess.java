/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A process that exchanges lines with this JVM over its standard input and output, and is killed when this JVM exits.
 *
 * <p>The process should also halt when its input ends, in case this JVM is killed. Signals therefore go through {@link ProcessHandle}:
 * {@link Process#destroy} would also close the input.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public class ChildProcess {
    private static final Queue<ProcessHandle> STARTED = new ConcurrentLinkedQueue<>();

    static {
        // A frozen process would not notice that its input has ended.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> STARTED.forEach(ProcessHandle::destroyForcibly)));
    }

    private final String name;
    private final Duration timeout;
    private final Process process;
    private final PrintStream input;
    private volatile boolean hasOutputEnded;

    /** Starts the process, and does not wait for it. Its standard error goes to {@code log}, and each wait ends at the timeout. */
    protected ChildProcess(String name, List<String> command, ProcessBuilder.Redirect log, Duration timeout) {
        this(name, new ProcessBuilder(command).redirectError(log), timeout);
    }

    /** Starts a process that needs more than a command, such as environment variables. The builder must redirect standard error. */
    protected ChildProcess(String name, ProcessBuilder builder, Duration timeout) {
        this.name = name;
        this.timeout = timeout;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        STARTED.add(process.toHandle());
        input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    }

    /** Returns the command that runs a program on this JVM's runtime, with the serial collector. */
    public static List<String> java(List<String> jvmOptions, Class<?> program, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:+UseSerialGC");
        command.addAll(jvmOptions);
        command.add(program.getName());
        command.addAll(arguments);
        return command;
    }

    /** Returns the name by which messages refer to the process. */
    public final String name() {
        return name;
    }

    /** Returns the handle, which has the process id and the CPU time. */
    public final ProcessHandle handle() {
        return process.toHandle();
    }

    /** Sends SIGSTOP. */
    public void freeze() {
        signal("STOP");
    }

    /** Sends SIGCONT. */
    public void resume() {
        signal("CONT");
    }

    /** Sends SIGTERM, and does not wait. */
    public final void terminate() {
        handle().destroy();
    }

    /** Sends SIGKILL, and waits until the process has ended. */
    public void kill() {
        handle().destroyForcibly();
        awaitEnd();
    }

    /** Waits until the process has ended. */
    public final void awaitEnd() {
        try {
            if (!process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new AssertionError(name + " did not end within " + timeout.toSeconds() + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("Interrupted: " + name + " ends", e);
        }
    }

    /** Waits until the process has ended, and returns its exit status. */
    public final int exitStatus() {
        awaitEnd();
        return process.exitValue();
    }

    @Override
    public final String toString() {
        return name;
    }

    /** Starts a thread that passes on each line of the output, and then reports its end. Call it once. */
    protected final void readLines(Consumer<String> onLine, Runnable onEnd) {
        Thread reader = new Thread(() -> read(onLine, onEnd), name);
        reader.setDaemon(true);
        reader.start();
    }

    /** Sends a line, and returns false if the output has ended, so that no response can follow. */
    protected final boolean writeLine(String line) {
        input.println(line);
        return !hasOutputEnded;
    }

    /** Sends the last input, and closes it. */
    protected final void endInput(String text) {
        input.print(text);
        input.close();
    }

    /** Sends the signal with this name, such as {@code HUP}. */
    public final void signal(String signal) {
        Programs.run(List.of("sh", "-c", "kill -" + signal + " " + process.pid()), Programs.SHORT);
    }

    private void read(Consumer<String> onLine, Runnable onEnd) {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                onLine.accept(line);
            }
        } catch (IOException killed) {
            // The process has ended, so there is no more output.
        } finally {
            hasOutputEnded = true;
            input.close();
            onEnd.run();
        }
    }
}
