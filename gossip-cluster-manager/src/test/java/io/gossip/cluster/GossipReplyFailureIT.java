/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.ReplyFailureErrorTest;

/** The official suite for failures that are sent as replies. */
public class GossipReplyFailureIT extends ReplyFailureErrorTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.next();
    }
}
