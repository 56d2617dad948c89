/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.vertx.CreateVertxTest;

/** The official suite for the start of Vert.x. */
public class GossipCreationIT extends CreateVertxTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.next();
    }
}
