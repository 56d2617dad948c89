/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The packaged program, running in a child JVM. Every wait times out after {@value #MAX_WAIT_SECONDS} seconds. */
public final class GossipProcess extends ChildProcess implements AutoCloseable {
    public static final int MAX_WAIT_SECONDS = 120;

    private static final Duration TIMEOUT = Duration.ofSeconds(MAX_WAIT_SECONDS);
    private static final String END = "\0";
    private static final Pattern STALL = Pattern.compile(
            "(?m)^.* has been blocked for .*\\R(?:io\\.vertx\\.core\\.VertxException: .*\\R(?:\\tat .*\\R)*)?");

    /** A child inherits the signals that the build ignores, for example under {@code nohup}. GNU env can restore them. */
    private static final List<String> DEFAULT_SIGNALS = ifSupported("env", "--default-signal=HUP,INT");

    private final BlockingQueue<String> outLines = new LinkedBlockingQueue<>();
    private final Path log;

    private GossipProcess(ProcessBuilder builder, Path log) {
        super("gossip", builder.redirectError(log.toFile()), TIMEOUT);
        this.log = log;
        readLines(outLines::add, () -> outLines.add(END));
    }

    private static Path newLog() {
        try {
            return Files.createTempFile(Files.createDirectories(Path.of("target", "process")), "gossip-", ".log");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the program in the locale {@code C}. */
    static GossipProcess start(String... args) {
        return start(Map.of("LC_ALL", "C"), args);
    }

    /** Starts the program with some environment variables. */
    static GossipProcess start(Map<String, String> environment, String... args) {
        return start(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"), environment, args);
    }

    /** Starts the program with some options of the JVM. */
    static GossipProcess start(List<String> jvmOptions, Map<String, String> environment, String... args) {
        return new GossipProcess(builder(jvmOptions, environment, args), newLog());
    }

    /** Starts the program with SIGHUP ignored. */
    static GossipProcess startWithNohup(String... args) {
        ProcessBuilder builder = builder(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"), Map.of(), args);
        builder.command().add(DEFAULT_SIGNALS.size(), "nohup");
        return new GossipProcess(builder, newLog());
    }

    /** {@return a prefix for commands, or none if it does not work on this machine} */
    private static List<String> ifSupported(String program, String option) {
        try {
            Process trial = new ProcessBuilder(program, option, "true").start();
            return trial.onExit().join().exitValue() == 0 ? List.of(program, option) : List.of();
        } catch (IOException missing) {
            return List.of();
        }
    }

    /** Returns a process builder, for tests that handle the process's streams themselves. */
    static ProcessBuilder builder(List<String> jvmOptions, Map<String, String> environment, String... args) {
        assumeTrue(
                "UTF-8".equals(System.getProperty("native.encoding"))
                        || StandardCharsets.US_ASCII.newEncoder().canEncode(String.join("", args)),
                "Only a JVM in a UTF-8 locale can pass these arguments");
        List<String> command = new ArrayList<>(DEFAULT_SIGNALS);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // The JVM ignores a cache that is missing or does not fit the options.
        command.add("-XX:AOTCache=" + AotCache.file());
        command.add("-Xlog:aot*=off,cds*=off");
        command.addAll(jvmOptions);
        command.add("-jar");
        command.add(AotCache.jar());
        command.addAll(List.of(args));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().remove("GOSSIP_LOG");
        builder.environment().putAll(environment);
        return builder;
    }

    /** Runs the program to completion with the given standard input. */
    static CommandResult run(String input, String... args) {
        try (GossipProcess child = start(args)) {
            child.endInput(input);
            int status = child.exitStatus();
            return new CommandResult(status, child.restOfOut(), child.err());
        }
    }

    /** Waits for a line of standard output that contains the pattern, and returns the first group. */
    String awaitOut(String pattern) {
        Pattern wanted = Pattern.compile(pattern);
        for (String line = next(); !line.equals(END); line = next()) {
            Matcher matcher = wanted.matcher(line);
            if (matcher.find()) {
                return matcher.group(1);
            }
        }
        throw new AssertionError("no line like '" + pattern + "', instead:\n" + err());
    }

    /**
     * Returns all of standard error, without the blocked-thread warnings that Vert.x logs on a busy machine. Kills the
     * process if it still runs.
     */
    String err() {
        kill();
        return STALL.matcher(errSoFar()).replaceAll("");
    }

    /** Waits until standard error contains the text. */
    void awaitErr(String wanted) {
        Waiting.untilAsserted(
                TIMEOUT, Duration.ofMillis(50), () -> assertThat(errSoFar()).contains(wanted));
    }

    @Override
    public void close() {
        kill();
    }

    private String restOfOut() {
        StringBuilder text = new StringBuilder();
        for (String line = next(); !line.equals(END); line = next()) {
            text.append(line).append('\n');
        }
        return text.toString();
    }

    private String next() {
        try {
            String line = outLines.poll(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
            return line == null ? END : line;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    String errSoFar() {
        try {
            // Files.readString would reject a character that is only half written.
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
