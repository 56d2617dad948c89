/* SPDX-License-Identifier: Apache-2.0 */
package com.example;

import io.gossip.cluster.KeyedBus;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.ThreadingModel;
import io.vertx.core.eventbus.Message;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;

/** {@link Shop} for virtual threads, which may call {@code await()}. */
public class AwaitingShop extends AbstractVerticle {
    private KeyedBus orders;

    @Override
    public void start() {
        orders = KeyedBus.create(vertx, "orders");
        orders.consumer(this::ship).completion().await();
        ClusterSingleton customers = new ClusterSingleton(ConsistentData.of(vertx), "customers", token -> new Buyer())
                .setDeploymentOptions(new DeploymentOptions().setThreadingModel(ThreadingModel.VIRTUAL_THREAD));
        vertx.deployVerticle(customers).await();
    }

    private void ship(Message<Long> order) {
        String customer = KeyedBus.key(order);
        Lock lock = vertx.sharedData().getLock(customer).await();
        try {
            vertx.sharedData()
                    .getAsyncMap("last-orders")
                    .await()
                    .put(customer, order.body())
                    .await();
        } finally {
            lock.release();
        }
        System.out.println("shipped order " + order.body() + " to " + customer);
        order.reply(order.body());
    }

    private class Buyer extends AbstractVerticle {
        @Override
        public void start() {
            Counter numbers = vertx.sharedData().getCounter("order-number").await();
            vertx.setPeriodic(500, timer -> {
                long number = numbers.incrementAndGet().await();
                orders.request("customer-" + number % 100, number).await();
                System.out.println("placed order " + number);
            });
        }
    }
}
