/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.web.GossipWebOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles each Java block of the README and runs it in a process of its own, which joins a member of this JVM. The
 * settings of the process keep it apart from other members on the machine.
 */
@Tag("smoke")
final class ReadmeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(Waiting.TIMEOUT_SECONDS);
    private static final String VERTICLES = "Verticles in your application";
    private static final String JAVA_BLOCK = "```java\\R(.*?)```";
    private static final String TEMPLATE = """
            import io.gossip.cluster.*;
            import io.gossip.eventbus.*;
            import io.gossip.transport.*;
            import io.gossip.web.*;
            import io.vertx.core.*;

            class Readme {
                public static void main(String[] args) throws Exception {
                    // The program ends with the test's JVM. Until then, it must keep running although main has returned.
                    ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> System.exit(0));
                    CODE
                }
            }
            """;

    private final int port = FreePorts.next();
    private final Deque<Runnable> cleanup = new ArrayDeque<>();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        cleanup.forEach(Runnable::run);
    }

    @Test
    void theVerticlesPublishTheMembersAndServeThemToCurl() throws IOException {
        Vertx vertx = Vertx.vertx();
        cleanup.push(() -> Waiting.result(vertx.close()));
        GossipVerticle seed = new GossipVerticle(new GossipOptions().setNode(seedOptions()));
        Waiting.result(vertx.deployVerticle(seed));

        Program program = run("Vertx vertx = Vertx.vertx();\n" + quote(VERTICLES, JAVA_BLOCK), seed.node());

        assertSeesBothMembers(program);
    }

    private void assertSeesBothMembers(Program program) throws IOException {
        String url = quote(VERTICLES, "\\$ curl (\\S+)").replace(":" + GossipWebOptions.DEFAULT_PORT, ":" + port);
        program.awaitLine("live: .*reader.*seed.*");
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(new JsonObject(get(url)).getJsonArray("members"))
                        .map(member -> ((JsonObject) member).getJsonObject("id").getString("node_id"))
                        .containsExactlyInAnyOrder("reader", "seed"));
    }

    @Test
    void theClusterManagerGreetsAllMembersAndSharesItsNodeWithAVerticle() throws IOException {
        GossipClusterManager seed = new GossipClusterManager(seedOptions());
        Vertx vertx = Waiting.result(Vertx.builder().withClusterManager(seed).buildClustered());
        cleanup.push(() -> Waiting.result(vertx.close()));
        List<Object> received = new CopyOnWriteArrayList<>();
        Waiting.result(vertx.eventBus()
                .consumer("greetings", message -> received.add(message.body()))
                .completion());

        String bothBlocks = quote("The cluster manager", JAVA_BLOCK)
                .replace("// The block above can go here.", quote(VERTICLES, JAVA_BLOCK));
        Program program = run(bothBlocks, Objects.requireNonNull(seed.node()));

        program.awaitLine("hello");
        assertSeesBothMembers(program);
        Waiting.until(() -> received.contains("hello"), () -> received);
        Waiting.result(vertx.deployVerticle(
                GossipVerticle.class.getName(),
                new DeploymentOptions().setConfig(JsonObject.of("useManagerNode", true))));
        Waiting.result(ClusterView.follow(vertx, "gossip")
                .compose(view -> view.await(picture -> picture.liveMembers().size() == 2, TIMEOUT)));
    }

    private static GossipNodeOptions seedOptions() {
        return new GossipNodeOptions()
                .setNodeId("seed")
                .setClusterId("readme")
                .setListenAddress("127.0.0.1:0")
                .setGossipIntervalMillis(100)
                .setPhiThreshold(1_000)
                .setSilenceTimeoutMillis(0L);
    }

    /** Returns the group of the first match after a heading. */
    private static String quote(String heading, String pattern) throws IOException {
        Matcher found = Pattern.compile("## " + heading + ".*?" + pattern, Pattern.DOTALL)
                .matcher(Files.readString(Path.of("..", "README.md")));
        assertThat(found.find()).as("%s under '%s'", pattern, heading).isTrue();
        return found.group(1);
    }

    private static String get(String url) throws IOException {
        URLConnection connection = URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Program run(String code, GossipNode seed) throws IOException {
        Path source = Files.writeString(directory.resolve("Readme.java"), TEMPLATE.replace("CODE", code));
        Program program = new Program(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dgossip.node-id=reader",
                "-Dgossip.listen-addr=127.0.0.1:" + port,
                "-Dgossip.cluster-id=" + seed.clusterId(),
                "-Dgossip.gossip-addr=127.0.0.1:0",
                "-Dgossip.seed=" + seed.self().gossipAddress(),
                "-Dgossip.phi-threshold=1000",
                "-Dgossip.silence-timeout=0s",
                "-cp",
                System.getProperty("java.class.path"),
                source.toString()));
        cleanup.push(program::kill);
        return program;
    }

    private static final class Program extends ChildProcess {
        private final List<String> lines = new CopyOnWriteArrayList<>();

        Program(List<String> command) {
            super("the README's code", command, ProcessBuilder.Redirect.INHERIT, TIMEOUT);
            readLines(lines::add, () -> {});
        }

        void awaitLine(String pattern) {
            Waiting.until(
                    () -> !handle().isAlive() || lines.stream().anyMatch(line -> line.matches(pattern)), () -> lines);
            assertThat(lines).anyMatch(line -> line.matches(pattern));
        }
    }
}
