/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.Completable;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.tests.eventbus.WrappedClusterManager;
import io.vertx.tests.tracing.ClusteredEventBusTracingTest;
import java.util.List;

/** The official suite for traces that go from member to member. */
public class GossipTracingIT extends ClusteredEventBusTracingTest {
    private final Managers managers = new Managers();

    @Override
    protected ClusterManager getClusterManager() {
        // The suite sends without waiting for its consumer to be registered, which only a cluster in one heap allows.
        return new WrappedClusterManager(managers.next()) {
            @Override
            public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
                super.getRegistrations(address, (found, failure) -> {
                    if (failure == null && found.isEmpty()) {
                        getRegistrations(address, promise);
                    } else {
                        promise.complete(found, failure);
                    }
                });
            }
        };
    }
}
