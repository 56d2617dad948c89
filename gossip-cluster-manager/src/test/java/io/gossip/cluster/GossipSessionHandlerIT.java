/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.ext.web.it.sstore.ClusteredSessionHandlerTest;

/** The suite of vertx-web for clustered sessions. It needs the ports 8080 to 8083, so {@code testing/system/sessions} runs it in a network namespace. */
public class GossipSessionHandlerIT extends ClusteredSessionHandlerTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.next();
    }
}
