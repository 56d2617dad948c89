/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.testkit.Waiting;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.WebClient;
import io.vertx.junit5.Timeout;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests that a user writes. {@code junit-platform.properties} lets them run in parallel. */
@Timeout(value = Waiting.TIMEOUT_SECONDS, timeUnit = TimeUnit.SECONDS)
@ExtendWith(VertxExtension.class)
class OrdersIT {
    private WebClient orders;

    @BeforeEach
    void deploy(Vertx vertx, VertxTestContext test) {
        orders = WebClient.wrap(ServiceRegistry.create(vertx).balancedClient("orders"));
        GossipOptions member = new GossipOptions();
        member.getNode()
                .setListenAddress("127.0.0.1:0")
                .setClusterId(UUID.randomUUID().toString());
        DeploymentOptions http =
                new DeploymentOptions().setInstances(4).setConfig(JsonObject.of("host", "127.0.0.1", "port", -1));
        vertx.deployVerticle(new GossipVerticle(member))
                .compose(id -> vertx.deployVerticle(OrdersApi::new, http))
                .onComplete(test.succeedingThenComplete());
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "8", "9"})
    @Execution(ExecutionMode.CONCURRENT)
    void findsAnOrder(String id, VertxTestContext test) {
        orders.get("/orders/" + id)
                .send()
                .expecting(response -> id.equals(response.bodyAsJsonObject().getString("id")))
                .onComplete(test.succeedingThenComplete());
    }
}
