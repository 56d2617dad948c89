/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Explanation;
import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The behavior of a lock when the node's loop stalls, or when the verticle that took it ends. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // run and start set the fields
class LockHolderTest {
    private final List<String> events = new ArrayList<>();
    private Simulation simulation;
    private Member holder;
    private Member other;

    private void run(Runnable test) {
        Simulation.run(1, started -> {
            simulation = started;
            SingletonCluster cluster = new SingletonCluster(simulation, 3, 0);
            simulation.sleep(ofSeconds(5));
            holder = cluster.follower();
            other = cluster.leader();
            test.run();
        });
    }

    private static Future<GossipLock> lock(Vertx vertx) {
        return ConsistentData.of(vertx).lock("invoices", ofHours(1));
    }

    private Future<GossipLock> lockAtOther() {
        return other.call(LockHolderTest::lock).onSuccess(lock -> events.add("granted"));
    }

    /** Requests the lock, and never releases it. */
    private final class Taker implements Deployable {
        Context context;
        Future<GossipLock> request;

        @Override
        public Future<?> deploy(Context own) {
            context = own;
            request = lock(own.owner()).onSuccess(lock -> lock.lost().onSuccess(lost -> events.add("lost")));
            return Future.succeededFuture();
        }
    }

    private String deploy(Member member, Deployable verticle) {
        String id = simulation.await(member.call(vertx -> vertx.deployVerticle(verticle)));
        simulation.sleep(ofSeconds(2));
        return id;
    }

    private String deploySingleton(Member member, Deployable verticle) {
        ConsistentData data = ConsistentData.of(Objects.requireNonNull(member.vertx()));
        return deploy(member, new ClusterSingleton(data, "job", token -> verticle).setMaxBlockedTime(ofSeconds(2)));
    }

    private void undeploy(String id) {
        simulation.await(holder.call(vertx -> vertx.undeploy(id)));
    }

    private long logLines(String text) {
        return simulation.timeline().entries().stream()
                .filter(entry -> entry.text().contains(text))
                .count();
    }

    private boolean listsOrphans() {
        return Health.problems(Objects.requireNonNull(holder.node())).stream()
                .anyMatch(problem -> problem.kind() == Kind.ORPHANED_LOCKS
                        && problem.message().contains("'invoices'"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLockIsLostBeforeTheNextGrantAlthoughTheNodeIsStalled(boolean sessionSurvives) {
        run(() -> {
            deploy(holder, new Taker());
            Future<GossipLock> next = lockAtOther();

            Fault stall = holder.stallNode();
            simulation.await(() -> !events.isEmpty());
            if (sessionSurvives) {
                stall.end();
            }

            simulation.await(next);
            assertThat(events).containsExactly("lost", "granted");
        });
    }

    @Test
    void neitherAShortStallNorOneAfterTheReleaseLosesALock() {
        run(() -> {
            Taker taker = new Taker();
            deploySingleton(holder, taker);
            holder.stallNode().endAfter(ofSeconds(2));
            simulation.sleep(ofSeconds(10));

            holder.stallNode();
            taker.request.result().release();
            simulation.sleep(ofSeconds(10));

            assertThat(events).isEmpty();
        });
    }

    @Test
    void aHolderNoticesASuspendAlthoughTheNodeIsStalled() {
        run(() -> {
            deploy(holder, new Taker());

            holder.stallNode();
            holder.host().suspend().endAfter(ofSeconds(20));
            simulation.sleep(ofMillis(21_050));

            assertThat(events).containsExactly("lost");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "child", "consumer in child", "late start", "hanging stop"})
    void aSingletonStopsBeforeTheNextStartsAlthoughTheNodeIsStalled(String kind) {
        run(() -> {
            Promise<Void> stalled = Promise.promise();
            deploySingleton(holder, new VerticleBase() {
                @Override
                public Future<?> start() {
                    ((ContextInternal) context).closeFuture().future().onComplete(done -> events.add("closed"));
                    return switch (kind) {
                        case "child" -> vertx.deployVerticle(child -> Future.succeededFuture());
                        case "consumer in child" ->
                            vertx.deployVerticle(child -> vertx.eventBus()
                                    .consumer("job", message -> {})
                                    .completion());
                        case "late start" -> stalled.future();
                        default -> Future.succeededFuture();
                    };
                }

                @Override
                public Future<?> stop() {
                    events.add("stop");
                    return kind.equals("hanging stop") ? Promise.promise().future() : Future.succeededFuture();
                }
            });
            deploySingleton(other, context -> Future.succeededFuture(events.add("next")));

            Fault stall = holder.stallNode();
            stalled.complete();
            simulation.await(() -> events.contains("next"));
            stall.end();
            simulation.sleep(ofSeconds(5));

            assertThat(events).containsExactly("stop", "closed", "next");
            assertThat(logLines("cannot renew its lease")).isOne();
            assertThat(logLines("did not stop within"))
                    .isEqualTo(kind.equals("hanging stop") || kind.equals("consumer in child") ? 1 : 0);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLockOfAStoppedSingletonIsLostAndReleasedALeaseLater(boolean isInChild) {
        run(() -> {
            Taker taker = new Taker();
            String id = deploySingleton(
                    holder, isInChild ? context -> context.owner().deployVerticle(taker) : taker);
            lockAtOther();

            undeploy(id);
            simulation.sleep(ofSeconds(5));
            assertThat(events).containsExactly("lost");
            simulation.sleep(ofMillis(500));
            assertThat(events).containsExactly("lost", "granted");
            assertThat(logLines("'invoices'")).isOne();
            assertThat(logLines("setKeepLocks(true)")).isOne();
        });
    }

    @Test
    void aFutureOfAStoppedSingletonStillLeadsToLocksWithOneWarning() {
        run(() -> {
            List<Future<?>> cache = new ArrayList<>();
            undeploy(deploySingleton(
                    holder,
                    context -> Future.succeededFuture(
                            cache.add(context.owner().sharedData().getAsyncMap("accounts")))));

            for (int i = 0; i < 2; i++) {
                GossipLock lock =
                        simulation.await(holder.call(vertx -> cache.get(0).compose(map -> lock(vertx))));
                Future<GossipLock> next = lockAtOther();
                simulation.sleep(ofSeconds(10));
                assertThat(next.isComplete()).isFalse();
                lock.release();
                simulation.await(next).release();
            }

            assertThat(logLines("context of the stopped singleton 'job'")).isOne();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSingletonThatKeepsItsLocksMovesWithoutThem(boolean isInChild) {
        run(() -> {
            Taker taker = new Taker();
            Deployable verticle = isInChild ? context -> context.owner().deployVerticle(taker) : taker;
            ConsistentData data = ConsistentData.of(Objects.requireNonNull(holder.vertx()));
            String id = deploy(holder, new ClusterSingleton(data, "job", token -> verticle).setKeepLocks(true));
            deploySingleton(other, context -> Future.succeededFuture(events.add("next")));
            Future<GossipLock> next = lockAtOther();

            undeploy(id);
            simulation.sleep(ofSeconds(20));

            assertThat(events).containsExactly("next");
            assertThat(logLines("'invoices'")).isOne();
            assertThat(listsOrphans()).isFalse();
            taker.request.result().release();
            simulation.await(next);
        });
    }

    @Test
    void aBlockedSingletonKeepsItsLockUntilALeaseAfterItsLoopResponds() {
        run(() -> {
            deploySingleton(holder, new Taker());
            Future<GossipLock> next = lockAtOther();

            holder.stallApplication().endAfter(ofSeconds(30));
            simulation.sleep(ofSeconds(29));
            assertThat(listsOrphans()).isTrue();
            simulation.sleep(ofSeconds(6));
            assertThat(events).containsExactly("lost");

            simulation.await(next);
            assertThat(listsOrphans()).isFalse();
        });
    }

    @Test
    void aLoopThatBlocksAfterTheStopRestartsTheWait() {
        run(() -> {
            undeploy(deploySingleton(holder, new Taker()));
            Future<GossipLock> next = lockAtOther();
            simulation.sleep(ofSeconds(4));

            holder.stallApplication().endAfter(ofSeconds(5));
            simulation.sleep(ofSeconds(10));

            assertThat(events).containsExactly("lost");
            simulation.await(next);
        });
    }

    @Test
    void aLockThatAStoppedChildTakesBelongsToItsSingleton() {
        run(() -> {
            Taker taker = new Taker();
            Promise<Context> child = Promise.promise();
            undeploy(deploySingleton(holder, new VerticleBase() {
                @Override
                public Future<?> start() {
                    return vertx.deployVerticle(own -> Future.succeededFuture(child.tryComplete(own)));
                }

                @Override
                public Future<?> stop() {
                    child.future().onSuccess(own -> own.runOnContext(late -> taker.deploy(own)));
                    return vertx.timer(1_000);
                }
            }));

            simulation.await(lockAtOther());
            assertThat(events).containsExactly("lost", "granted");
        });
    }

    @Test
    void theFirstCallOfLostSeesThatTheLeaseHasEnded() {
        run(() -> {
            GossipLock lock = simulation.await(holder.call(LockHolderTest::lock));

            holder.stallNode();
            simulation.await(lockAtOther());

            assertThat(lock.lost().isComplete()).isTrue();
        });
    }

    @Test
    void anotherVerticleKeepsItsLockWithAWarning() {
        run(() -> {
            Taker taker = new Taker();
            undeploy(deploy(holder, taker));
            Future<GossipLock> next = lockAtOther();
            simulation.sleep(ofSeconds(20));

            assertThat(events).isEmpty();
            assertThat(logLines("Taker was undeployed without releasing the lock 'invoices'"))
                    .isOne();
            taker.request.result().release();
            simulation.await(next);
        });
    }

    @Test
    void aChildThatEndsBeforeItsSingletonKeepsItsLockUntilThen() {
        run(() -> {
            Taker taker = new Taker();
            String id = deploySingleton(holder, context -> context.owner().deployVerticle(taker));
            Future<GossipLock> next = lockAtOther();

            undeploy(taker.context.deploymentID());
            simulation.sleep(ofSeconds(10));
            assertThat(events).isEmpty();
            assertThat(logLines("without releasing the lock 'invoices'")).isOne();

            undeploy(id);
            simulation.await(next);
        });
    }

    @Test
    void aVerticleThatIsUndeployedWhileItWaitsGetsNoLock() {
        run(() -> {
            GossipLock first = simulation.await(lockAtOther());
            Taker taker = new Taker();
            undeploy(deploy(holder, taker));

            first.release();

            simulation.await(lockAtOther());
            assertThat(taker.request.cause()).isExactlyInstanceOf(IllegalStateException.class);
            assertThat(logLines("'invoices'")).isZero();
        });
    }

    @Test
    void theNamesOfOrphanedLocksStayOutOfTheAdvice() {
        run(() -> {
            ConsistentData data = ConsistentData.of(Objects.requireNonNull(holder.vertx()));
            for (String name : List.of("a. Run 'gossip doctor $(date)", "gossip doctor $(date)")) {
                deploy(
                        holder,
                        new ClusterSingleton(data, name, token -> context -> data.lock(name, ofHours(1)))
                                .setMaxBlockedTime(ofSeconds(2)));
            }

            holder.stallApplication().endAfter(ofSeconds(30));
            simulation.sleep(ofSeconds(29));

            Explanation orphans = Health.problems(Objects.requireNonNull(holder.node())).stream()
                    .filter(problem -> problem.kind() == Kind.ORPHANED_LOCKS)
                    .map(problem -> Explanation.parse(problem.message()))
                    .findFirst()
                    .orElseThrow();
            assertThat(orphans.observation()).contains("the lock 'a", "the lock 'gossip doctor $(date)'");
            assertThat(orphans.advice()).contains("thread dump").doesNotContain("$(date)");
        });
    }
}
