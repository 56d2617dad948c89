/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.web.GossipServerOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Level;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No form of {@link GossipOptions#ofProcess} silently drops the secret, as {@code operations/security.md} promises. */
@Tag("slow")
class ProcessSecretTest {
    @TempDir
    Path directory;

    enum Way {
        OBJECT,
        COPY,
        SERVER_JSON,
        DEPLOYMENT_CONFIG,
        SET_NODE,
        SET_SECRET_FILE
    }

    @ParameterizedTest
    @EnumSource
    void aMemberJoinsAnEncryptedClusterOrSaysThatItIgnoresTheSecret(Way way) throws IOException {
        String file = Files.writeString(directory.resolve("secrets"), "0123456789abcdef".repeat(4) + "\n")
                .toString();
        Simulation.run(1, simulation -> {
            Host seed = simulation.addHost("seed");
            simulation.await(seed.startNode(new GossipNodeOptions()
                            .setListenAddress(seed.gossipAddress())
                            .setSecretFile(file))
                    .ready());
            Member member = simulation
                    .addHost("app")
                    .setVariable("GOSSIP_SECRET_FILE", file)
                    .startVertx();
            simulation.await(member.ready());

            simulation.await(member.call(vertx -> deploy(vertx, way, seed.gossipAddress())));
            simulation.sleep(ManualCluster.SETTLING);

            boolean overrides = way == Way.SET_NODE || way == Way.SET_SECRET_FILE;
            assertThat(simulation
                            .await(member.call(vertx -> ClusterView.follow(vertx, "gossip")))
                            .current()
                            .liveMembers())
                    .hasSize(overrides ? 1 : 2);
            assertThat(simulation.timeline().entries())
                    .filteredOn(entry -> entry.level().equals(Level.WARNING)
                            && entry.toString().contains("ignores GOSSIP_SECRET_FILE"))
                    .hasSize(overrides ? 1 : 0);
        });
    }

    private static Future<String> deploy(Vertx vertx, Way way, String seed) {
        GossipOptions read = GossipOptions.ofProcess();
        GossipOptions options = switch (way) {
            case OBJECT, DEPLOYMENT_CONFIG -> read;
            case COPY -> new GossipOptions(read);
            case SERVER_JSON ->
                new GossipServerOptions(
                                new GossipServerOptions().setGossip(read).toJson())
                        .getGossip();
            case SET_NODE -> read.setNode(new GossipNodeOptions());
            case SET_SECRET_FILE -> read.setNode(read.getNode().setSecretFile(null));
        };
        options.getNode().addSeedNode(seed);
        return way == Way.DEPLOYMENT_CONFIG
                ? vertx.deployVerticle(
                        GossipVerticle.class.getName(), new DeploymentOptions().setConfig(options.toJson()))
                : vertx.deployVerticle(new GossipVerticle(options));
    }
}
