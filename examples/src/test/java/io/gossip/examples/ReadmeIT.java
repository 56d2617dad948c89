/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.web.GossipWebOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the README's blocks in a process of its own, which joins a member of this JVM. The
 * settings of the process keep it apart from other members on the machine.
 */
@Tag("smoke")
final class ReadmeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(Waiting.TIMEOUT_SECONDS);
    private static final String POLLING = "Polling";

    private final int port = FreePorts.next();
    private final Deque<Runnable> cleanup = new ArrayDeque<>();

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

        Program program = run(WatchMembers.class, seed.node());

        assertSeesBothMembers(program);
    }

    private void assertSeesBothMembers(Program program) throws IOException {
        String url = quote(POLLING, "'(http:\\S+)'").replace(":" + GossipWebOptions.DEFAULT_PORT, ":" + port);
        program.awaitLine("added: reader.*");
        program.awaitLine("added: seed.*");
        Waiting.untilPasses(
                TIMEOUT,
                () -> assertThat(new JsonObject(Program.get(url)).getJsonArray("members"))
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

        Program program = run(Readme.class, Objects.requireNonNull(seed.node()));

        program.awaitLine("hello");
        assertSeesBothMembers(program);
        Waiting.until(() -> received.contains("hello"), () -> received);
        Waiting.result(vertx.deployVerticle(
                GossipVerticle.class.getName(),
                new DeploymentOptions().setConfig(JsonObject.of("useManagerNode", true))));
        Waiting.result(ClusterView.follow(vertx, "gossip")
                .compose(view -> view.await(picture -> picture.liveMembers().size() == 2, TIMEOUT)));
    }

    @ParameterizedTest
    @CsvSource({
        "WatchMembers, listen-addr=10000, HOST:PORT",
        "WatchMembers, secret-file=missing, no such file",
        "Readme, secret-file=missing, no such file"
    })
    void aBadSettingEndsTheProcessWithItsCause(String main, String setting, String cause) {
        try (Program program = new Program("-Dgossip." + setting, "io.gossip.examples." + main)) {
            program.awaitLine(".*" + cause + ".*");
            program.awaitEnd();
            assertThat(program.exitStatus()).isEqualTo(1);
        }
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

    private Program run(Class<?> main, GossipNode seed) {
        Program program = new Program(
                "-Dgossip.node-id=reader",
                "-Dgossip.listen-addr=127.0.0.1:" + port,
                "-Dgossip.cluster-id=" + seed.clusterId(),
                "-Dgossip.seed=" + seed.self().gossipAddress(),
                main.getName());
        cleanup.push(program::kill);
        return program;
    }
}
