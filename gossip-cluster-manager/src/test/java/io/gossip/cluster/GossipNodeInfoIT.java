/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.NodeInfoTest;

/** The official suite for the addresses and metadata that members announce. */
public class GossipNodeInfoIT extends NodeInfoTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.next();
    }
}
