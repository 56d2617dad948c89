/* SPDX-License-Identifier: Apache-2.0 */
package com.example;

import io.gossip.cluster.KeyedBus;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.shareddata.Counter;

/**
 * The singleton. It numbers the orders with a shared counter, so the next instance continues where this one stops.
 * Start each member with a {@code GOSSIP_CONSISTENT_DATA_DIR} of its own, or the numbers begin again when all have stopped.
 */
class Customers extends VerticleBase {
    private final KeyedBus orders;
    private long timer = -1;
    private Future<?> pending = Future.succeededFuture();

    Customers(KeyedBus orders) {
        this.orders = orders;
    }

    @Override
    public Future<?> start() {
        return vertx.sharedData()
                .getCounter("order-number")
                .onSuccess(numbers -> timer = vertx.setPeriodic(500, id -> placeOrder(numbers)));
    }

    /** Waits for the orders under way, because Vert.x drops the replies to a verticle that has stopped. */
    @Override
    public Future<?> stop() {
        vertx.cancelTimer(timer);
        return pending;
    }

    private void placeOrder(Counter numbers) {
        Future<?> order = numbers.incrementAndGet()
                .compose(number -> orders.request("customer-" + number % 100, number))
                .onSuccess(reply -> System.out.println("placed order " + reply.body()))
                .onFailure(failure -> System.err.println("an order failed: " + failure.getMessage()));
        pending = pending.compose(earlier -> order.otherwiseEmpty());
    }
}
