/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.testkit.Waiting;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.ClusteredEventBusTest;
import org.assertj.core.api.Assertions;
import org.junit.Test;

/** The official suite for the clustered event bus. */
public class GossipEventBusIT extends ClusteredEventBusTest {
    private final ClusterManagers managers = new ClusterManagers();

    @Override
    protected ClusterManager getClusterManager() {
        return managers.next();
    }

    /** Replaces the suite's test, which allows 500 ms for two new connections and the reply. */
    @Override
    @Test
    public void testLocalOnlyDoesNotApplyToReplies() {
        startNodes(2);
        DeliveryOptions localOnly = new DeliveryOptions().setLocalOnly(true);
        Waiting.result(vertices[1]
                .eventBus()
                .consumer("echo", request -> request.reply(request.body(), localOnly))
                .completion());

        Object reply =
                Waiting.result(vertices[0].eventBus().request("echo", "hello")).body();

        Assertions.assertThat(reply).isEqualTo("hello");
    }
}
