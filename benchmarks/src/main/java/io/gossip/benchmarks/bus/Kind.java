/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.bus;

import io.gossip.benchmarks.HazelcastOnTcp;
import io.gossip.cluster.GossipClusterManager;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.spi.cluster.ClusterManager;

/** What clusters Vert.x, each with its defaults unless the environment has settings for gossip. */
enum Kind {
    GOSSIP {
        @Override
        ClusterManager manager(String host, String first) {
            return new GossipClusterManager(GossipNodeOptions.ofProcess()
                    .setListenAddress(host + ":" + GOSSIP_PORT)
                    .addSeedNode(first + ":" + GOSSIP_PORT));
        }
    },
    HAZELCAST {
        @Override
        ClusterManager manager(String host, String first) {
            System.setProperty("hazelcast.socket.bind.any", "false"); // or a cut would miss its connections
            // Else it looks for the other side of a cut after five minutes.
            System.setProperty("hazelcast.merge.first.run.delay.seconds", "10");
            System.setProperty("hazelcast.merge.next.run.delay.seconds", "10");
            return HazelcastOnTcp.manager(host, first);
        }
    };

    private static final int GOSSIP_PORT = 17_280;

    /** A cluster manager at one host that finds the others through the first one's. */
    abstract ClusterManager manager(String host, String first);
}
