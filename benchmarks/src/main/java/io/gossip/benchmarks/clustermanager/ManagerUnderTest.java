/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.benchmarks.HazelcastOnTcp;
import io.gossip.cluster.GossipClusterManager;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.vertx.core.spi.cluster.ClusterManager;

/**
 * The cluster managers under test. Each has its defaults, unless the environment has settings for gossip. Hazelcast does not encrypt,
 * so gossip does not either, unless those settings name a secret.
 */
enum ManagerUnderTest {
    GOSSIP {
        @Override
        ClusterManager manager(String host, String seedHost) {
            GossipNodeOptions options = GossipNodeOptions.ofProcess()
                    .setListenAddress(host + ":" + GOSSIP_PORT)
                    .addSeedNode(seedHost + ":" + GOSSIP_PORT);
            if (options.getSecretFile() == null && !host.startsWith("127.")) {
                options.setPlain(PlainDatagrams.SEND);
            }
            return new GossipClusterManager(options);
        }
    },
    HAZELCAST {
        @Override
        ClusterManager manager(String host, String seedHost) {
            System.setProperty(
                    "hazelcast.socket.bind.any", "false"); // Otherwise a partition would miss its connections.
            // By default, Hazelcast looks for the other side of a partition only after five minutes.
            System.setProperty("hazelcast.merge.first.run.delay.seconds", "10");
            System.setProperty("hazelcast.merge.next.run.delay.seconds", "10");
            return HazelcastOnTcp.manager(host, seedHost);
        }
    };

    private static final int GOSSIP_PORT = 17_280;

    /** Creates a cluster manager on a host that joins through the seed host. */
    abstract ClusterManager manager(String host, String seedHost);
}
