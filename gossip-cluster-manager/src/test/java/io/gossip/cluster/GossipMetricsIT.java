/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.metrics.MetricsTest;

/**
 * The official suite for metrics, including those of the clustered bus. It needs fixed ports, so only {@code -Pkills}
 * runs it.
 */
public class GossipMetricsIT extends MetricsTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.next();
    }
}
