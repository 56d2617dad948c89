/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredSharedCounterTest;
import org.junit.experimental.categories.Category;

/** The official suite for counters. */
@Category(SlowSuite.class)
public class GossipCounterIT extends ClusteredSharedCounterTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.nextWithConsistentData(2);
    }
}
