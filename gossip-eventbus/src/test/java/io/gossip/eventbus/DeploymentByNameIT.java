/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.CapturedWarnings;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.node.ClusteredVertxMarker;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what a verticle that is deployed by its class name takes from its Vert.x instance. */
class DeploymentByNameIT {
    private static final String NAME = GossipVerticle.class.getName();

    private final CapturedWarnings warnings = new CapturedWarnings(NAME);
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final Vertx vertx = Vertx.builder()
            .with(new VertxOptions()
                    .setMetricsOptions(new MicrometerMetricsOptions()
                            .setRegistryName("shop")
                            .setEnabled(true)))
            .withMetrics(new MicrometerMetricsFactory(registry))
            .build();

    @AfterEach
    void close() {
        warnings.close();
        Waiting.result(vertx.close());
    }

    @Test
    void usesTheManagersNodeAndLeavesItRunning() {
        GossipNode node = managerNode();

        String deployment = Waiting.result(
                deploy(JsonObject.of("useManagerNode", true, "initialKeyValues", JsonObject.of("color", "red"))));

        assertThat(status().self()).isEqualTo(node.self());
        assertThat(color(node)).contains("red");
        Waiting.result(vertx.undeploy(deployment));
        assertThat(color(node)).isEmpty();
        assertThat(node.termination().isComplete()).isFalse();
        assertThat(warnings.lines()).isEmpty();
    }

    @Test
    void failsIfThereIsNoManagersNodeToUse() {
        JsonObject config = JsonObject.of("useManagerNode", true);
        assertThat(Waiting.failure(deploy(config))).hasMessageContaining("is not clustered");

        ClusteredVertxMarker.mark(vertx, Optional::empty, () -> false);
        assertThat(Waiting.failure(deploy(config))).hasMessageContaining("is not running");
    }

    @Test
    void warnsOfASecondMemberWithoutSeedNodesOrAClusterId() {
        GossipNode node = managerNode();
        JsonObject separate = ownNode("other");
        separate.getJsonObject("node").put("clusterId", "other");
        Waiting.result(deploy(separate));
        assertThat(warnings.lines()).isEmpty();

        Waiting.result(deploy(ownNode("gossip")));

        assertThat(status().self()).isNotEqualTo(node.self());
        assertThat(warnings.lines()).singleElement().asString().contains("useManagerNode");
    }

    @Test
    void advisesAParentWithSeveralInstancesToDeployTheMemberOnce() {
        assertThat(Waiting.failure(vertx.deployVerticle(
                        () -> context -> deploy(ownNode("gossip")), new DeploymentOptions().setInstances(4))))
                .hasMessageContaining("deploy it once");
    }

    @Test
    void advisesOneInstance() {
        assertThat(Waiting.failure(vertx.deployVerticle(
                        NAME,
                        new DeploymentOptions().setConfig(ownNode("gossip")).setInstances(3))))
                .hasMessageContaining("deploy one instance instead of 3");

        Waiting.result(deploy(ownNode("gossip")));
    }

    @Test
    void hasMetersInTheRegistryOfVertxWhileDeployed() {
        String deployment = Waiting.result(deploy(ownNode("gossip")));
        assertThat(hasMeters(registry)).isTrue();
        assertThat(warnings.lines()).isEmpty();

        Waiting.result(vertx.undeploy(deployment));
        assertThat(hasMeters(registry)).isFalse();
    }

    @Test
    void aSecondMemberOfTheClusterStartsWithoutMeters() {
        Waiting.result(deploy(ownNode("gossip")));

        String second = Waiting.result(deploy(ownNode("second")));

        assertThat(warnings.lines()).singleElement().asString().contains("has no meters");
        Waiting.result(vertx.undeploy(second));
        assertThat(hasMeters(registry)).isTrue();
    }

    @Test
    void givesWayToAMemberThatIsPassedTheRegistry() {
        String first = Waiting.result(deploy(ownNode("gossip")));

        Waiting.result(
                vertx.deployVerticle(new GossipVerticle(new GossipOptions(ownNode("second"))).meterRegistry(registry)));

        Waiting.result(vertx.undeploy(first));
        assertThat(hasMeters(registry)).isTrue();
    }

    @Test
    void aVerticleWithItsOwnRegistryOrOptionsLeavesThatOfVertxAlone() {
        MeterRegistry own = new SimpleMeterRegistry();

        Waiting.result(vertx.deployVerticle(
                new GossipVerticle().meterRegistry(own), new DeploymentOptions().setConfig(ownNode("gossip"))));
        Waiting.result(vertx.deployVerticle(new GossipVerticle(new GossipOptions(ownNode("second")))));

        assertThat(warnings.lines()).isEmpty();
        assertThat(hasMeters(own)).isTrue();
        assertThat(hasMeters(registry)).isFalse();
    }

    /** Registers a node as the cluster manager does, on which this module must not depend. */
    private GossipNode managerNode() {
        GossipNode node =
                Waiting.result(GossipNode.start(vertx, new GossipNodeOptions().setListenAddress("127.0.0.1:0")));
        ClusteredVertxMarker.mark(vertx, () -> Optional.of(node), () -> false);
        return node;
    }

    private Future<String> deploy(JsonObject config) {
        return vertx.deployVerticle(NAME, new DeploymentOptions().setConfig(config));
    }

    private static JsonObject ownNode(String prefix) {
        return JsonObject.of("addressPrefix", prefix, "node", JsonObject.of("listenAddress", "127.0.0.1:0"));
    }

    private NodeStatus status() {
        return Waiting.result(GossipService.create(vertx, "gossip").status());
    }

    private static Optional<String> color(GossipNode node) {
        return Waiting.result(node.withState(access -> access.get("color")));
    }

    private static boolean hasMeters(MeterRegistry meters) {
        return meters.find("gossip.members").meter() != null;
    }
}
