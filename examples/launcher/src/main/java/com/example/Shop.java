/* SPDX-License-Identifier: Apache-2.0 */
package com.example;

import io.gossip.cluster.KeyedBus;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;

/** Every member ships the orders of its share of the customers, and one member places the orders. */
public class Shop extends VerticleBase {
    @Override
    public Future<?> start() {
        KeyedBus orders = KeyedBus.create(vertx, "orders");
        ClusterSingleton customers =
                new ClusterSingleton(ConsistentData.of(vertx), "customers", token -> new Customers(orders));
        // The web port opens last, so that it tells a startup probe that everything is deployed.
        return Future.all(orders.consumer(this::ship).completion(), vertx.deployVerticle(customers))
                .compose(deployed -> vertx.deployVerticle(new Storefront()));
    }

    private void ship(Message<Long> order) {
        vertx.sharedData()
                .<String, Long>getAsyncMap("last-orders")
                .compose(lastOrders -> lastOrders.put(KeyedBus.key(order), order.body()))
                .onSuccess(stored -> {
                    System.out.println("shipped order " + order.body() + " to " + KeyedBus.key(order));
                    order.reply(order.body());
                })
                .onFailure(failure -> order.fail(1, failure.getMessage()));
    }
}
