/* SPDX-License-Identifier: Apache-2.0 */
package com.example;

import io.gossip.cluster.KeyedBus;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.vertx.core.Vertx;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Every member ships the orders of its share of the customers, and one member places the orders. */
@SpringBootApplication
public class Shop {
    public static void main(String[] args) {
        SpringApplication.run(Shop.class, args);
    }

    @Bean
    ApplicationRunner open(Vertx vertx) {
        return arguments -> {
            KeyedBus orders = KeyedBus.create(vertx, "orders");
            orders.consumer(order -> {
                        System.out.println("shipped order " + order.body() + " to " + KeyedBus.key(order));
                        order.reply(order.body());
                    })
                    .completion()
                    .await();
            vertx.deployVerticle(new Storefront()).await();
            vertx.deployVerticle(
                            new ClusterSingleton(ConsistentData.of(vertx), "customers", token -> new Customers(orders)))
                    .await();
        };
    }
}
