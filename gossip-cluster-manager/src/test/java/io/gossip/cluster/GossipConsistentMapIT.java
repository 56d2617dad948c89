/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredAsyncMapTest;

/** The official suite for shared maps, run against consistent maps, including the conditional operations. */
public class GossipConsistentMapIT extends ClusteredAsyncMapTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.nextWithConsistentData(2);
    }
}
