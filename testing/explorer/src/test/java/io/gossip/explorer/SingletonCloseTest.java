/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.KeyedBus;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.junit.ClusterTest;
import io.gossip.junit.TestCluster;
import io.gossip.junit.TestMember;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;

/** A clustered Vert.x undeploys all verticles at once before it leaves, including the instance of a singleton. */
class SingletonCloseTest {
    private static final String LOCK = "gossip:singleton/job";

    /** One member with one singleton. */
    private static final class Job {
        final TestCluster cluster;
        final TestMember member;
        final ConsistentData data;
        final Promise<Void> starting = Promise.promise();
        final Promise<Void> stopping = Promise.promise();

        Job(TestCluster cluster) {
            this.cluster = cluster;
            cluster.options().setExpectedMembers(1).setLockLease(Duration.ofSeconds(60));
            member = cluster.start().get(0);
            data = cluster.await(
                    ConsistentData.join(Objects.requireNonNull(member.manager().node())));
        }

        String deploy(Duration stopTimeout, Supplier<Future<?>> start, Supplier<Future<?>> stop) {
            ClusterSingleton singleton = new ClusterSingleton(data, "job", token -> new VerticleBase() {
                @Override
                public Future<?> start() {
                    starting.complete();
                    return start.get();
                }

                @Override
                public Future<?> stop() {
                    stopping.complete();
                    return stop.get();
                }
            });
            String id = cluster.await(member.vertx().deployVerticle(singleton.setStopTimeout(stopTimeout)));
            cluster.await(starting.future());
            cluster.runFor(Duration.ofSeconds(1));
            return id;
        }

        void assertLocked() {
            assertThat(cluster.awaitFailure(data.lock(LOCK, Duration.ofMillis(300))))
                    .hasMessageContaining("Timed out");
        }
    }

    @ClusterTest(members = 1)
    void holdsTheLockWhileStopRuns(TestCluster cluster) {
        Job job = new Job(cluster);
        Promise<Throwable> attempt = Promise.promise();
        job.deploy(
                Duration.ofMinutes(1),
                Future::succeededFuture,
                () -> job.member
                        .vertx()
                        .sharedData()
                        .getLockWithTimeout(LOCK, 300)
                        .andThen(lock -> attempt.complete(lock.cause()))
                        .otherwiseEmpty());
        cluster.await(job.member.stop());
        assertThat(attempt.future().result()).hasMessageContaining("Timed out");
    }

    @ClusterTest(members = 1)
    void holdsTheLockUntilAnInterruptedStartHasEndedAndBeenStopped(TestCluster cluster) {
        Job job = new Job(cluster);
        Promise<Void> mayStart = Promise.promise();
        Promise<Void> mayStop = Promise.promise();
        job.deploy(Duration.ofMinutes(1), mayStart::future, mayStop::future);
        Future<Void> closed = job.member.stop();
        job.assertLocked();
        mayStart.complete();
        cluster.await(job.stopping.future());
        job.assertLocked();
        mayStop.complete();
        cluster.await(closed);
    }

    @ClusterTest(members = 1)
    void stopsASingletonWhoseKeyedConsumerOutlastsTheStopTimeout(TestCluster cluster) {
        Job job = new Job(cluster);
        KeyedBus orders = KeyedBus.create(job.member.manager(), "orders");
        Promise<Message<Object>> held = Promise.promise();
        String id = job.deploy(
                Duration.ofMillis(100), () -> orders.consumer(held::complete).completion(), Future::succeededFuture);
        orders.request("key", "");
        Message<Object> request = cluster.await(held.future());
        cluster.await(job.member.vertx().undeploy(id));

        // The consumer's child verticle is still deployed, because it waits for the reply.
        cluster.await(job.stopping.future());
        cluster.await(() -> job.member.vertx().deploymentIDs().size() == 1);
        request.reply("late");
        cluster.await(() -> job.member.vertx().deploymentIDs().isEmpty());
    }

    @ClusterTest(members = 1)
    void closesAlthoughStopHangs(TestCluster cluster) {
        Job job = new Job(cluster);
        job.deploy(Duration.ofMillis(100), Future::succeededFuture, Promise.promise()::future);
        cluster.await(job.member.stop());
        assertThat(job.stopping.future().isComplete()).isTrue();
    }
}
