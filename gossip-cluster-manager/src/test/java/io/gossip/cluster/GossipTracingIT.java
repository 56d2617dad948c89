/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.Completable;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.tests.eventbus.WrappedClusterManager;
import io.vertx.tests.tracing.ClusteredEventBusTracingTest;
import java.util.List;

/** The official suite for the propagation of traces between members. */
public class GossipTracingIT extends ClusteredEventBusTracingTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        // The suite sends before its consumer's registration has completed, which works only with an in-memory cluster
        // manager.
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
