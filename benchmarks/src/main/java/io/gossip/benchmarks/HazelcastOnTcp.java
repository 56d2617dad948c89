/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;

/**
 * Creates the Hazelcast cluster manager with TCP discovery instead of multicast, without logging, and otherwise with
 * its defaults.
 */
public final class HazelcastOnTcp {
    private static final int PORT = 15_701;

    private HazelcastOnTcp() {}

    /**
     * Creates a cluster manager that has not joined yet.
     *
     * @param host the host on which it listens, at the first free port
     * @param seedHost the host of the first member
     * @return the cluster manager
     */
    public static ClusterManager manager(String host, String seedHost) {
        Config config = new Config().setClusterName("side-by-side");
        config.setProperty("hazelcast.logging.type", "none");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.getNetworkConfig().setPort(PORT).setPortAutoIncrement(true);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface(host);
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).addMember(seedHost + ":" + PORT);
        return new HazelcastClusterManager(config);
    }
}
