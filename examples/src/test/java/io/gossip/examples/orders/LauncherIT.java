/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.examples.Program;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.launcher.application.VertxApplication;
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

        try (Program program = new Program(
                "-Dgossip.cluster-id=orders",
                "-Dgossip.node-id=launched",
                "-Dgossip.listen-addr=127.0.0.1:" + apiPort,
                "-Dgossip.seed=" + view.current().self().gossipAddress(),
                LAUNCHER,
                MAIN,
                "--options",
                options.toString(),
                "--conf",
                JsonObject.of("host", "127.0.0.1", "port", port).encode())) {
            program.awaitLine("\\{.*\"live_nodes\":.*node_id.*node_id.*");
            Waiting.result(view.await(picture -> picture.providers("orders").size() == 1, Program.TIMEOUT));
            assertThat(Program.get("http://127.0.0.1:" + port + "/orders/7")).isEqualTo("{\"id\":\"7\"}");
            Waiting.untilPasses(
                    Program.TIMEOUT,
                    () -> assertThat(Program.get("http://127.0.0.1:" + apiPort + "/api/v1/services/orders"))
                            .contains(Integer.toString(port)));
            assertThat(Program.get("http://127.0.0.1:" + port + "/metrics"))
                    .contains("\ngossip_members", "\ngossip_http", "\nvertx_http_server");

            program.terminate();

            Waiting.result(view.await(
                    picture -> picture.member("launched").orElseThrow().state() == MemberState.LEFT, Program.TIMEOUT));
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
