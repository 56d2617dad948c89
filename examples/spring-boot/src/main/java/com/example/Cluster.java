/* SPDX-License-Identifier: Apache-2.0 */
package com.example;

import io.gossip.cluster.GossipClusterManager;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Joins the cluster when Spring starts, and leaves it gracefully when Spring stops. */
@Configuration
class Cluster implements AutoCloseable {
    private final Vertx vertx = Vertx.builder()
            .withClusterManager(new GossipClusterManager())
            .buildClustered()
            .await();

    @Bean(destroyMethod = "")
    Vertx vertx() {
        return vertx;
    }

    @Override
    public void close() throws TimeoutException {
        vertx.close().await(70, TimeUnit.SECONDS);
    }
}
