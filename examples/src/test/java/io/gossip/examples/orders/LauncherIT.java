/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.core.event.MemberState;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.examples.Program;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.launcher.application.VertxApplication;
import io.vertx.launcher.application.VertxApplicationHooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the application under the real launcher, beside a member in this JVM. */
@ExtendWith(VertxExtension.class)
class LauncherIT {
    private static final String LAUNCHER = VertxApplication.class.getName();
    private static final String MAIN = MainVerticle.class.getName();

    @Test
    void theApplicationServesMeasuresAndLeaves(Vertx vertx, @TempDir Path directory) throws IOException {
        GossipOptions seed = new GossipOptions();
        seed.getNode()
                .setClusterId("orders")
                .setListenAddress("127.0.0.1:0")
                .setPhiThreshold(1_000)
                .setSilenceTimeoutMillis(0L);
        Waiting.result(vertx.deployVerticle(new GossipVerticle(seed)));
        ClusterView view = Waiting.result(ClusterView.follow(vertx, "gossip"));
        int port = FreePorts.next();
        int apiPort = FreePorts.next();
        Path options = Files.writeString(
                directory.resolve("vertx.json"),
                "{\"metricsOptions\": {\"enabled\": true, \"prometheusOptions\": {\"enabled\": true}}}");
        JsonObject settings = JsonObject.of(
                "cluster-id",
                "orders",
                "listen-addr",
                "127.0.0.1:" + apiPort,
                "seed",
                view.current().self().gossipAddress().toString());

        try (Program program = new Program(
                "-Dgossip.node-id=launched",
                LAUNCHER,
                MAIN,
                "--options",
                options.toString(),
                "--conf",
                JsonObject.of("host", "127.0.0.1", "port", port, "gossip", settings)
                        .encode())) {
            program.awaitLine("\\{.*\"live_nodes\":.*node_id.*node_id.*");
            Waiting.result(view.await(picture -> picture.providers("orders").size() == 1, Program.TIMEOUT));
            assertThat(Program.get("http://127.0.0.1:" + port + "/orders/7")).isEqualTo("{\"id\":\"7\"}");
            Waiting.untilPasses(
                    Program.TIMEOUT,
                    () -> assertThat(Program.get("http://127.0.0.1:" + apiPort + "/api/v1/services/orders"))
                            .contains(Integer.toString(port)));
            assertThat(Program.get("http://127.0.0.1:" + port + "/metrics"))
                    .contains("\ngossip_members", "\ngossip_http", "\nvertx_http_server");
            assertThat(Program.get("http://127.0.0.1:" + apiPort + "/metrics"))
                    .contains("\ngossip_members", "\ngossip_http")
                    .doesNotContain("vertx_http_server");

            program.terminate();

            Waiting.result(view.await(
                    picture -> picture.member("launched").orElseThrow().state() == MemberState.LEFT, Program.TIMEOUT));
            program.awaitEnd();
        }
    }

    /** Seed nodes on the loopback never hold a member, but a seed source that fails does. */
    static final class HeldLauncher implements VertxApplicationHooks {
        public static void main(String[] arguments) {
            new VertxApplication(arguments, new HeldLauncher()).launch();
        }

        @Override
        public VertxBuilder createVertxBuilder(VertxOptions options) {
            GossipNodeOptions node =
                    GossipNodeOptions.ofProcess().setSeedSource(vertx -> Future.failedFuture("no answer"));
            return Vertx.builder().with(options).withClusterManager(new GossipClusterManager(node));
        }
    }

    @Test
    void aHeldMemberLogsTheReasonAndTheLimitOfTheLauncherAndLeavesAtSigterm(Vertx vertx) {
        String address = "127.0.0.1:" + FreePorts.next();
        GossipOptions observer = new GossipOptions();
        observer.getNode()
                .setListenAddress("127.0.0.1:0")
                .addSeedNode(address)
                .setPhiThreshold(1_000)
                .setSilenceTimeoutMillis(0L);
        Waiting.result(vertx.deployVerticle(new GossipVerticle(observer)));
        ClusterView view = Waiting.result(ClusterView.follow(vertx, "gossip"));

        try (Program program = new Program(
                "-Dgossip.node-id=held",
                "-Dgossip.gossip-addr=" + address,
                "-Dgossip.expected-members=3",
                HeldLauncher.class.getName(),
                MAIN,
                "-cluster")) {
            program.awaitLine(".*seed source.*VERTX_STARTUP_TIMEOUT_SECONDS.*");
            Waiting.result(view.await(picture -> picture.member("held").isPresent(), Program.TIMEOUT));

            program.terminate();

            Waiting.result(view.await(
                    picture -> picture.member("held").orElseThrow().state() == MemberState.LEFT, Program.TIMEOUT));
            program.awaitEnd();
        }
    }

    @Test
    void aWrongSettingEndsTheProcessWithItsCause() {
        try (Program program = new Program("-Dgossip.listen-addr=10000", LAUNCHER, MAIN)) {
            program.awaitLine(".*HOST:PORT.*");
            program.awaitEnd();
            assertThat(program.exitStatus()).isNotZero();
        }
    }
}
