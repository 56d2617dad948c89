/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static io.gossip.testkit.Waiting.result;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.testkit.ChildProcess;
import io.gossip.transport.GossipNode;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Moves a backup of {@code -Dgossip.backup.mib} MiB between members that have the heap of the sizing page, with commands that have 32 MiB. */
@EnabledIfSystemProperty(named = "gossip.backup.mib", matches = "\\d+")
final class LargeBackupIT {
    private static final int MIB = Integer.getInteger("gossip.backup.mib", 0);
    private static final int VALUE_BYTES = 32 << 10;
    private static final int ENTRIES = MIB * ((1 << 20) / VALUE_BYTES);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @TempDir
    Path directory;

    /** A cluster of one member. It prints its HTTP port, and then writes or checks a version of all values for each line. */
    static final class Application {
        public static void main(String[] arguments) throws IOException {
            Vertx vertx = Vertx.vertx();
            LocalNode local = new LocalNode(vertx, "member");
            local.node
                    .setClusterId(arguments[0])
                    .setExpectedMembers(1)
                    .setBackupDownload(true)
                    .setMaxConsistentBytes((MIB << 20) + 300L * ENTRIES + (1 << 20)) // with the overhead of each entry
                    .setConsistentDataDir(arguments[1]);
            GossipNode node = result(GossipNode.start(vertx, local.node));
            ConsistentData data = result(ConsistentData.join(node));
            LocalNode.await("its group works", () -> result(data.status()).trouble() == null);
            System.out.println("result " + local.serve(node).port());
            AsyncMap<Integer, String> map = data.map("m");
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, US_ASCII));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                String version = line.substring(line.indexOf(' '));
                if (line.startsWith("write")) {
                    IntStream.range(0, ENTRIES).forEach(key -> result(map.put(key, value(key, version))));
                }
                System.out.println("result "
                        + IntStream.range(0, ENTRIES)
                                .filter(key -> value(key, version).equals(result(map.get(key))))
                                .count());
            }
            Runtime.getRuntime().halt(0);
        }

        private static String value(int key, String version) {
            String start = key + version;
            return start + "x".repeat(VALUE_BYTES - start.length());
        }
    }

    private static final class Jvm extends ChildProcess implements AutoCloseable {
        private static final String END = "result of a process that has ended";

        private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

        Jvm(int heapMib, Class<?> program, String... arguments) {
            super(
                    program.getSimpleName(),
                    java(
                            List.of(
                                    "-Xmx" + heapMib + "m",
                                    "-XX:+ExitOnOutOfMemoryError",
                                    "-Dgossip.backup.mib=" + MIB,
                                    "-cp",
                                    System.getProperty("java.class.path")),
                            program,
                            List.of(arguments)),
                    ProcessBuilder.Redirect.INHERIT,
                    TIMEOUT);
            readLines(lines::add, () -> lines.add(END));
        }

        /** {@return the lines up to the next that begins like a result} */
        List<String> readToResult() throws InterruptedException {
            List<String> read = new ArrayList<>();
            do {
                read.add(Objects.requireNonNull(lines.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS), "timeout"));
            } while (!read.get(read.size() - 1).startsWith("result "));
            read.forEach(System.out::println);
            return read;
        }

        int number() throws InterruptedException {
            List<String> read = readToResult();
            return Integer.parseInt(read.get(read.size() - 1).substring("result ".length()));
        }

        int ask(String line) throws InterruptedException {
            writeLine(line);
            return number();
        }

        @Override
        public void close() {
            kill();
        }
    }

    private Jvm member(String cluster) {
        return new Jvm(
                3 * MIB + 64,
                Application.class,
                cluster,
                directory.resolve(cluster).toString());
    }

    private static List<String> gossip(String... arguments) throws InterruptedException {
        try (Jvm command = new Jvm(32, Main.class, arguments)) {
            List<String> output = command.readToResult();
            assertThat(command.exitStatus()).isZero();
            return output;
        }
    }

    @Test
    void downloadsChecksAndRestoresIntoANewCluster() throws IOException, InterruptedException {
        Path file = directory.resolve("backup");
        try (Jvm member = member("shop")) {
            int port = member.number();
            assertThat(member.ask("write first")).isEqualTo(ENTRIES);
            // The worst case for the heap: a stalled download keeps the values that are all being replaced.
            try (Socket stalled = new Socket(InetAddress.getLoopbackAddress(), port)) {
                stalled.getOutputStream()
                        .write("POST /api/v1/group/backup/download HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                .getBytes(US_ASCII));
                assertThat(stalled.getInputStream().readNBytes(12))
                        .asString(US_ASCII)
                        .isEqualTo("HTTP/1.1 200");
                assertThat(member.ask("write second")).isEqualTo(ENTRIES);
            }
            gossip("group", "backup", "--url=127.0.0.1:" + port, "--output=" + file);
        }
        System.out.println("The backup has " + Files.size(file) + " bytes");
        assertThat(Files.size(file)).isGreaterThanOrEqualTo((long) MIB << 20);
        assertThat(gossip("group", "inspect", file.toString())).contains("cluster:  shop", "entries:  " + ENTRIES);

        try (Jvm member = member("new")) {
            int port = member.number();
            Files.move(file, directory.resolve("new/backup"));
            gossip("group", "restart", "--url=127.0.0.1:" + port, "--node=member", "--from=backup");
            assertThat(member.ask("check second")).isEqualTo(ENTRIES);
        }
    }
}
