/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredAsynchronousLockTest;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.Test;

/** The official suite for locks, including the two tests that it disables for its fake cluster manager. */
@SuppressWarnings("JUnitMethodInvoked") // the overrides run the inherited tests
public class GossipLockIT extends ClusteredAsynchronousLockTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.nextWithConsistentData(3);
    }

    /** Replaces the suite's test, which gives a waiter only 10 ms to get the lock from another member. */
    @Override
    @Test
    public void testReleaseTwice() {
        Lock first = Waiting.result(lock(0, "door"));
        List<Future<Lock>> waiters = List.of(lock(1, "door"), lock(2, "door"));
        awaitEarlierOperations();

        first.release();
        first.release();
        Waiting.result(Future.any(waiters));
        awaitEarlierOperations();

        List<Future<Lock>> granted = waiters.stream().filter(Future::isComplete).toList();
        Assertions.assertThat(granted).hasSize(1);
        granted.get(0).result().release();
        Waiting.result(Future.all(waiters));
    }

    /** Replaces the suite's test, which allows 2 s. The first lock is never released, so no bound is needed. */
    @Override
    @Test
    public void testAcquireDifferentLocks() {
        Waiting.result(lock(0, "door"));
        Waiting.result(lock(0, "gate"));
    }

    /** Replaces the suite's test, which allows 2 s. The outer lock is held until the inner block ends, so no bound is needed. */
    @Override
    @Test
    public void testWithDifferentLocks() {
        SharedData data = vertices[0].sharedData();

        Future<String> nested =
                data.withLock("door", () -> data.withLock("gate", () -> Future.succeededFuture("both")));

        Assertions.assertThat(Waiting.result(nested)).isEqualTo("both");
    }

    private Future<Lock> lock(int member, String name) {
        return vertices[member].sharedData().getLockWithTimeout(name, getLockTimeout());
    }

    /** The operations of a member take effect in order. */
    private void awaitEarlierOperations() {
        for (int member = 0; member < vertices.length; member++) {
            Waiting.result(lock(member, "barrier")).release();
        }
    }

    @Override
    protected long getLockTimeout() {
        return 60_000;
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
