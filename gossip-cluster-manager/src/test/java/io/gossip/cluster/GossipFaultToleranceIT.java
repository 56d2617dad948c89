/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.FaultToleranceTest;
import java.util.List;

/** The official fault tolerance suite, which kills processes. They find the cluster manager as a service provider. */
public class GossipFaultToleranceIT extends FaultToleranceTest {
    private final String address = "127.0.0.1:" + FreePorts.next();

    @Override
    protected ClusterManager getClusterManager() {
        System.setProperty("gossip.gossip-addr", address);
        return new GossipClusterManager(GossipNodeOptions.ofProcess());
    }

    @Override
    protected List<String> getExternalNodeSystemProperties() {
        return List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dgossip.gossip-addr=127.0.0.1:0",
                "-Dgossip.seed=" + address,
                Node.class.getName()); // the suite's main class and its configuration become the arguments
    }

    /** The suite waits only until this member has noticed the deaths, but the survivor has its own failure detector. */
    @Override
    protected void afterNodesKilled() throws Exception {
        super.afterNodesKilled();
        assertEqualsEventually(
                "Members at the survivor",
                2,
                () -> vertx.eventBus().request("members", "").await().body());
    }

    /** Runs the suite's verticle, and responds with the number of members that it sees. */
    public static final class Node {
        private Node() {}

        /** Returns at once, as the suite's own does, so the starting member must keep the JVM alive. */
        public static void main(String[] args) {
            DeploymentOptions options = new DeploymentOptions().setConfig(new JsonObject(args[1]));
            Vertx.clusteredVertx(new VertxOptions())
                    .compose(vertx -> {
                        ClusterManager manager = ((VertxInternal) vertx).clusterManager();
                        return vertx.eventBus()
                                .consumer(
                                        "members",
                                        request ->
                                                request.reply(manager.getNodes().size()))
                                .completion()
                                .compose(known -> vertx.deployVerticle(args[0], options));
                    })
                    .onFailure(Throwable::printStackTrace);
        }
    }
}
