/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.testkit.FreePorts;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.FaultToleranceTest;
import java.util.List;

/** The official fault tolerance suite, which kills processes. They find the cluster manager as a service provider. */
public class GossipFaultToleranceIT extends FaultToleranceTest {
    private final String address = "127.0.0.1:" + FreePorts.next();

    @Override
    protected ClusterManager getClusterManager() {
        System.setProperty("gossip.gossip-addr", address);
        return new GossipClusterManager();
    }

    @Override
    protected List<String> getExternalNodeSystemProperties() {
        return List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dgossip.gossip-addr=127.0.0.1:0",
                "-Dgossip.seed=" + address);
    }
}
