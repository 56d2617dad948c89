/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A program in a JVM of its own, with the class path of the tests. Its member uses only free ports of the loopback. */
public final class Program extends ChildProcess implements AutoCloseable {
    public static final Duration TIMEOUT = Duration.ofSeconds(Waiting.TIMEOUT_SECONDS);

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private volatile boolean hasEnded;

    /** Starts a JVM with these further options, main class and arguments. A later option overrides an earlier one. */
    public Program(String... arguments) {
        super("the example", new ProcessBuilder(command(arguments)).redirectErrorStream(true), TIMEOUT);
        readLines(lines::add, () -> hasEnded = true);
    }

    private static List<String> command(String... arguments) {
        Stream<String> jvm = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dgossip.gossip-addr=127.0.0.1:0",
                "-Dgossip.listen-addr=127.0.0.1:0",
                "-Dgossip.phi-threshold=1000",
                "-Dgossip.silence-timeout=0s",
                "-cp",
                System.getProperty("java.class.path"));
        return Stream.concat(jvm, Stream.of(arguments)).toList();
    }

    /** Waits for a line of the output or the log that matches a regular expression. */
    public void awaitLine(String pattern) {
        Waiting.until(() -> hasEnded || lines.stream().anyMatch(line -> line.matches(pattern)), () -> lines);
        assertThat(lines).anyMatch(line -> line.matches(pattern));
    }

    /** {@return the lines of the output and the log so far} */
    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** {@return the body of a successful response} */
    public static String get(String url) throws IOException {
        URLConnection connection = URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        kill();
    }
}
