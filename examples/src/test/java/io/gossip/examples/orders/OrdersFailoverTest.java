/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.junit.ClusterTest;
import io.gossip.junit.TestCluster;
import io.gossip.junit.TestMember;
import io.vertx.core.Vertx;
import io.vertx.ext.web.client.WebClient;
import java.util.List;

/** The test of the testing guide that runs the application without a cluster manager. */
class OrdersFailoverTest {
    @ClusterTest(clusterManager = false, failOnUnhandled = true)
    void ordersAreServedAfterAKill(TestCluster cluster) {
        List<TestMember> members = cluster.start();
        cluster.deploy(member -> new MainVerticle());
        Vertx caller = members.get(0).vertx();
        ClusterView view = cluster.await(ClusterView.follow(caller, "gossip"));
        cluster.await(() -> view.current().providers("orders").size() == 3);

        members.get(1).kill();

        cluster.await(() -> view.current().providers("orders").size() == 2);
        WebClient orders = WebClient.wrap(ServiceRegistry.create(caller).balancedClient("orders"));
        assertEquals(200, cluster.await(orders.get("/orders/7").send()).statusCode());
    }
}
