/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipSessionStore;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.OverloadedException;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.internal.simulation.Member;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Where the waiting of {@code operation-timeout} ends. */
class OperationTimeoutTest {
    private static Member start(Fleet fleet, Tolerance tolerance) {
        tolerance.applyTo(fleet.options);
        fleet.start(3, 0);
        fleet.increment(fleet.data.get(0));
        return fleet.data.get(0);
    }

    private static void isolate(Fleet fleet, Member member) {
        fleet.simulation.network().partition(List.of(member.host()));
    }

    private static Future<Long> increment(Vertx vertx) {
        return ConsistentData.of(vertx).counter("invoice").incrementAndGet();
    }

    private static void assertFailsAfter(Fleet fleet, Future<?> operation, int seconds) {
        assertThat(fleet.simulation.runUntil(operation::isComplete, ofSeconds(seconds - 1)))
                .as("is early: %s", operation)
                .isFalse();
        assertThat(fleet.simulation.runUntil(operation::failed, ofSeconds(2)))
                .as("has failed")
                .isTrue();
    }

    @Test
    void healthAndWebSessionsDoNotWaitWithAnOperation() {
        Fleet.run(1, fleet -> {
            Member member = start(fleet, Tolerance.FULL);
            isolate(fleet, member);
            Future<Long> operation = member.call(OperationTimeoutTest::increment);

            assertFailsAfter(
                    fleet,
                    member.call(
                            vertx -> GossipSessionStore.create(vertx, "logins").get("id")),
                    5);
            fleet.simulation.sleep(ofSeconds(3));
            assertThat(fleet.problems(member)).contains(Kind.GROUP_UNAVAILABLE);
            assertFailsAfter(fleet, operation, 60 - 8);
        });
    }

    @Test
    void anIsolatedMemberStopsNoLaterThanWithoutTheSetting() {
        Map<Tolerance, Long> ticks = new EnumMap<>(Tolerance.class);
        for (Tolerance tolerance : List.of(Tolerance.NO_WAITS, Tolerance.FULL)) {
            Fleet.run(1, fleet -> {
                Member member = start(fleet, tolerance);
                isolate(fleet, member);
                fleet.at(member, owner -> {
                    Future<Long> waiting = increment(owner);
                    return owner.deployVerticle(new VerticleBase() {
                        @Override
                        public Future<?> stop() {
                            return waiting.transform(ended -> increment(owner)).otherwiseEmpty();
                        }
                    });
                });
                fleet.simulation.sleep(ofSeconds(2));
                long beginNanos = fleet.simulation.nowNanos();

                member.stop();

                assertThat(fleet.simulation.runUntil(member::hasEnded, ofSeconds(200)))
                        .isTrue();
                ticks.put(tolerance, Math.round((fleet.simulation.nowNanos() - beginNanos) / 1e8));
            });
        }
        assertThat(ticks.get(Tolerance.FULL)).isLessThanOrEqualTo(ticks.get(Tolerance.NO_WAITS));
    }

    @Test
    void theLeftoverCallbackOfAStoppedSingletonDoesNotWait() {
        Fleet.run(1, fleet -> {
            Member member = start(fleet, Tolerance.FULL);
            List<Context> instances = new ArrayList<>();
            String id = fleet.at(
                    member,
                    vertx -> vertx.deployVerticle(new ClusterSingleton(
                            ConsistentData.of(vertx),
                            "job",
                            token -> context -> Future.succeededFuture(instances.add(context)))));
            fleet.simulation.await(() -> !instances.isEmpty());
            fleet.at(member, vertx -> vertx.undeploy(id));
            isolate(fleet, member);

            Future<Long> unrelated = member.call(OperationTimeoutTest::increment);
            Future<Long> leftover = member.call(vertx -> Future.future(result ->
                    instances.get(0).runOnContext(now -> increment(vertx).onComplete(result))));

            assertFailsAfter(fleet, leftover, 5);
            assertThat(fleet.simulation.runUntil(unrelated::isComplete, ofSeconds(2)))
                    .isFalse();
        });
    }

    @Test
    void aTimeoutAfterAPauseNamesThePause() {
        Fleet.run(1, fleet -> {
            String leader = fleet.group(start(fleet, Tolerance.NO_WAITS)).leader();
            Member member = fleet.data.stream()
                    .filter(other -> !other.host().toString().equals(leader))
                    .findFirst()
                    .orElseThrow();
            isolate(fleet, member);
            Future<Long> read = member.call(
                    vertx -> ConsistentData.of(vertx).counter("invoice").get());
            fleet.simulation.sleep(Duration.ofMillis(1));

            member.pause().endAfter(ofSeconds(8));

            fleet.simulation.await(read::isComplete);
            assertThat(read.cause()).isInstanceOf(OverloadedException.class).hasMessageContaining("paused for 8");
        });
    }
}
