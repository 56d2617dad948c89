/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.cluster.sessions.Await;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A clustered Vert.x undeploys all verticles at once before it leaves, including the instance of a singleton. */
@Tag("smoke")
class ClusteredSingletonIT {
    private static <T> T await(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    }

    private static void runAndClose(Duration stopTimeout, Function<Vertx, Future<?>> stop) {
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
                    .setStopTimeout(stopTimeout)));
            await(running.future());
        } finally {
            await(clustered.close());
        }
    }

    @Test
    void holdsTheLockWhileStopRuns() {
        CompletableFuture<Throwable> attempt = new CompletableFuture<>();

        runAndClose(
                Duration.ofMinutes(1),
                vertx -> vertx.sharedData()
                        .getLockWithTimeout("gossip:singleton/job", 300)
                        .andThen(lock -> attempt.complete(lock.cause()))
                        .otherwiseEmpty());

        assertThat(attempt).isDone();
        assertThat(attempt.join()).hasMessageContaining("Timed out");
    }

    @Test
    void holdsTheLockUntilAnInterruptedStartHasEndedAndBeenStopped() {
        GossipClusterManager manager = new GossipClusterManager(new GossipNodeOptions()
                .setListenAddress("127.0.0.1:0")
                .setExpectedMembers(1)
                .setLockLease(Duration.ofSeconds(60)));
        Vertx clustered = await(Vertx.builder().withClusterManager(manager).buildClustered());
        Promise<Void> starting = Promise.promise();
        Promise<Void> mayStart = Promise.promise();
        Promise<Void> stopping = Promise.promise();
        Promise<Void> mayStop = Promise.promise();
        ConsistentData data = await(ConsistentData.join(Objects.requireNonNull(manager.node())));
        await(clustered.deployVerticle(new ClusterSingleton(data, "job", token -> new VerticleBase() {
                    @Override
                    public Future<?> start() {
                        starting.complete();
                        return mayStart.future();
                    }

                    @Override
                    public Future<?> stop() {
                        stopping.complete();
                        return mayStop.future();
                    }
                })
                .setStopTimeout(Duration.ofMinutes(1))));
        await(starting.future());

        Future<Void> closed = clustered.close();
        try {
            assertLocked(data);
            mayStart.complete();
            await(stopping.future());
            assertLocked(data);
        } finally {
            mayStart.tryComplete();
            mayStop.complete();
            await(closed);
        }
    }

    private static void assertLocked(ConsistentData data) {
        assertThatThrownBy(() -> await(data.lock("gossip:singleton/job", Duration.ofMillis(300))))
                .hasMessageContaining("Timed out");
    }

    @Test
    void stopsASingletonWhoseKeyedConsumerOutlastsTheStopTimeout() {
        GossipClusterManager manager = new GossipClusterManager(new GossipNodeOptions()
                .setListenAddress("127.0.0.1:0")
                .setExpectedMembers(1)
                .setLockLease(Duration.ofSeconds(60)));
        Vertx clustered = await(Vertx.builder().withClusterManager(manager).buildClustered());
        try {
            ConsistentData data = await(ConsistentData.join(Objects.requireNonNull(manager.node())));
            KeyedBus orders = KeyedBus.create(manager, "orders");
            Promise<Void> consuming = Promise.promise();
            Promise<Message<Object>> held = Promise.promise();
            Promise<Void> stopped = Promise.promise();
            String id = await(clustered.deployVerticle(new ClusterSingleton(data, "job", token -> new VerticleBase() {
                        @Override
                        public Future<?> start() {
                            return orders.consumer(held::complete).completion().onComplete(consuming);
                        }

                        @Override
                        public Future<?> stop() {
                            stopped.complete();
                            return Future.succeededFuture();
                        }
                    })
                    .setStopTimeout(Duration.ofMillis(100))));
            await(consuming.future());
            orders.request("key", "");
            await(held.future());

            await(clustered.undeploy(id));

            // The consumer's child verticle is still deployed, because it waits for the reply.
            await(stopped.future());
            Await.until(() -> assertThat(clustered.deploymentIDs()).hasSize(1));
            held.future().result().reply("late");
            Await.until(() -> assertThat(clustered.deploymentIDs()).isEmpty());
        } finally {
            await(clustered.close());
        }
    }

    @Test
    void closesAlthoughStopHangs() {
        Promise<Void> called = Promise.promise();

        runAndClose(Duration.ofMillis(100), vertx -> {
            called.complete();
            return Promise.promise().future();
        });

        assertThat(called.future().isComplete()).isTrue();
    }
}
