/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredAsynchronousLockTest;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** The official suite for locks, including the two tests that it disables for its fake cluster manager. */
@Category(SlowSuite.class)
public class GossipLockIT extends ClusteredAsynchronousLockTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.nextWithConsistentData(3);
    }

    /** Warms up first. The test gives a waiter only 10 ms, which is enough once the classes are loaded and compiled. */
    @Override
    @Test
    public void testReleaseTwice() throws Exception {
        for (int i = 0; i < 300; i++) {
            getVertx().sharedData().getLock("warm-up").await().release();
        }
        super.testReleaseTwice();
    }

    @Override
    @Test
    public void testLockReleasedForClosedNode() throws Exception {
        super.testLockReleasedForClosedNode();
    }

    @Override
    @Test
    public void testLockReleasedForKilledNode() throws Exception {
        super.testLockReleasedForKilledNode();
    }
}
