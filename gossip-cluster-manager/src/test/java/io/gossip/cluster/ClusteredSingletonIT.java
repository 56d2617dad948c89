/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A clustered Vert.x undeploys all verticles at once before it leaves, including the instance of a singleton. The
 * explorer's {@code SingletonCloseTest} has the cases that depend on a timeout.
 */
@Tag("smoke")
class ClusteredSingletonIT {
    private static <T> T await(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    }

    private static void runAndClose(Function<Vertx, Future<?>> stop) {
        GossipClusterManager manager = new GossipClusterManager(new GossipNodeOptions()
                .setListenAddress("127.0.0.1:0")
                .setExpectedMembers(1)
                .setLockLease(Duration.ofSeconds(60)));
        Vertx clustered = await(Vertx.builder().withClusterManager(manager).buildClustered());
        try {
            ConsistentData data = await(ConsistentData.join(Objects.requireNonNull(manager.node())));
            Promise<Void> running = Promise.promise();
            await(data.singletons().watch("job", status -> {
                if (status.owner() != null) {
                    running.tryComplete();
                }
            }));
            await(clustered.deployVerticle(new ClusterSingleton(data, "job", token -> new VerticleBase() {
                        @Override
                        public Future<?> stop() {
                            return stop.apply(vertx);
                        }
                    })
                    .setStopTimeout(Duration.ofMinutes(1))));
            await(running.future());
        } finally {
            await(clustered.close());
        }
    }

    @Test
    void holdsTheLockWhileStopRuns() {
        CompletableFuture<Throwable> attempt = new CompletableFuture<>();

        runAndClose(vertx -> vertx.sharedData()
                .getLockWithTimeout("gossip:singleton/job", 300)
                .andThen(lock -> attempt.complete(lock.cause()))
                .otherwiseEmpty());

        assertThat(attempt).isDone();
        assertThat(attempt.join()).hasMessageContaining("Timed out");
    }
}
