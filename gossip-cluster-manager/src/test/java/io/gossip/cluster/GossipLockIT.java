/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredAsynchronousLockTest;
import org.junit.Test;

/** The official suite for locks, with the two tests that it leaves to real cluster managers. */
public class GossipLockIT extends ClusteredAsynchronousLockTest {
    private final Managers managers = new Managers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.nextThatAgrees(3);
    }

    /** Gives a waiter 10 ms, which is enough when the classes are loaded and compiled. */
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
