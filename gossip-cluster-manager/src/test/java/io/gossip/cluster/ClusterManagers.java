/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.common.internal.status.Ports;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.core.engine.ProtocolChoice;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Creates the cluster managers of one test. Each has the earlier ones as its seed nodes. It is thread-safe. */
public final class ClusterManagers {
    // Tests run side by side, and a member of another test may get the port of one that has stopped.
    private final String clusterId = UUID.randomUUID().toString();
    private final List<String> addresses = new ArrayList<>();

    ClusterManager next() {
        return new GossipClusterManager(nextOptions());
    }

    /**
     * Creates a manager with consistent data, for a test that starts the given number of members. Their generations are
     * seconds apart, because each test would otherwise wait for the bootstrap of seed nodes that have just started.
     */
    synchronized ClusterManager nextWithConsistentData(int members) {
        long generation = System.currentTimeMillis() + 2_000L * addresses.size();
        return new GossipClusterManager(
                nextOptions().setExpectedMembers(members).setGeneration(generation));
    }

    private synchronized GossipNodeOptions nextOptions() {
        String address = "127.0.0.1:" + FreePorts.next();
        GossipNodeOptions options = new GossipNodeOptions()
                .setProtocolVersion(ProtocolChoice.valueOf(System.getProperty("suite.protocol", "AUTO")))
                .setClusterId(clusterId)
                .setListenAddress(address)
                .setSeedNodes(addresses)
                .setGossipIntervalMillis(1_000)
                .setInitialIntervalMillis(1_000);
        addresses.add(address);
        return options;
    }

    public static ClusterManagerStatus status(GossipClusterManager manager) {
        return Ports.manager(Objects.requireNonNull(manager.node()))
                .orElseThrow()
                .status();
    }
}
