/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Singletons and locks on whole members with default settings. */
@Tag("slow")
class SingletonTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollingUpdateMovesEachSingletonOnce(boolean areSpread) {
        Simulation.run(1, simulation -> {
            SingletonCluster cluster = new SingletonCluster(simulation, 3, 100);
            List<Member> old = List.copyOf(cluster.members);
            if (!areSpread) {
                cluster.deploy(old.get(0));
                simulation.await(() -> cluster.running().size() == 100);
            }
            old.stream().skip(areSpread ? 0 : 1).forEach(cluster::deploy);
            simulation.sleep(ofSeconds(10));

            for (Member member : old) {
                cluster.deploy(cluster.start());
                simulation.sleep(ofSeconds(1));
                simulation.await(member.stop());
            }
            simulation.sleep(ofSeconds(1));

            assertThat(cluster.running()).hasSize(100);
            assertThat(cluster.runs.size()).as("starts").isEqualTo(200);
        });
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 0", "false, -1", "true, -1"})
    void aSuspendedHolderStopsWithinASecondEvenWithoutContact(boolean isLeader, int clockStepHours) {
        Simulation.run(1, simulation -> {
            SingletonCluster cluster = new SingletonCluster(simulation, 3, 1);
            Member holder = runAt(simulation, cluster, isLeader);
            Future<Void> lost = watchLock(simulation, holder);

            Fault suspend = holder.host().suspend();
            holder.host().jumpClock(ofHours(clockStepHours));
            simulation.sleep(ofSeconds(20));
            simulation.network().partition(List.of(holder.host()));
            suspend.end();
            simulation.sleep(ofMillis(1_250));

            assertThat(lost.succeeded()).as("the lock is reported as lost").isTrue();
            assertThat(cluster.running()).hasSize(1).noneMatch(run -> run.member == holder);
        });
    }

    @Test
    void aGrantThatWasUnderWayDuringASuspendIsNotHandedOver() {
        Simulation.run(1, simulation -> {
            SingletonCluster cluster = new SingletonCluster(simulation, 3, 0);
            Member leader = cluster.leader();
            Member waiter = cluster.follower();
            GossipLock first = simulation.await(lock(leader));
            Future<GossipLock> stale = lock(waiter);
            simulation.sleep(ofSeconds(1));

            Fault pause = waiter.pause(); // the grant waits in its socket
            first.release();
            simulation.sleep(ofMillis(50));
            Fault suspend = waiter.host().suspend();
            GossipLock second = simulation.await(lock(leader));
            suspend.end();
            pause.end();
            simulation.sleep(ofSeconds(5));

            assertThat(stale.isComplete()).as("granted to two members").isFalse();
            second.release();
            assertThat(simulation.await(stale).token()).isGreaterThan(second.token());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stepsOfTheWallClockAndShortSuspendsLoseNothing(boolean isLeader) {
        Simulation.run(1, simulation -> {
            SingletonCluster cluster = new SingletonCluster(simulation, 3, 1);
            Member holder = runAt(simulation, cluster, isLeader);
            Future<Void> lost = watchLock(simulation, holder);

            for (int hours : List.of(1, -2, 1_000)) {
                holder.host().jumpClock(ofHours(hours));
                simulation.sleep(ofSeconds(3));
            }
            holder.host().suspend().endAfter(ofSeconds(3));
            simulation.sleep(ofSeconds(10));

            assertThat(lost.isComplete()).as("the lock is reported as lost").isFalse();
            assertThat(cluster.running()).hasSize(1).isEqualTo(cluster.runs);
        });
    }

    @Test
    void aStepOfTheWallClockThatIsFollowedByAShortPauseLosesNothing() {
        Simulation.run(1, simulation -> {
            SingletonCluster cluster = new SingletonCluster(simulation, 3, 1);
            Member holder = runAt(simulation, cluster, false);
            Future<Void> lost = watchLock(simulation, holder);

            // The holder notices the step, and the leader can confirm the lease only after the pause.
            simulation.network().partition(List.of(holder.host())).endAfter(ofMillis(1_300));
            holder.host().jumpClock(ofHours(1));
            simulation.sleep(ofMillis(150));
            holder.pause().endAfter(ofMillis(1_100));
            simulation.sleep(ofSeconds(10));

            assertThat(lost.isComplete()).as("the lock is reported as lost").isFalse();
            assertThat(cluster.running()).hasSize(1).isEqualTo(cluster.runs);
        });
    }

    /** TCP retransmits the holder's last keep-alives 12.6 s after it sent them, which renews the session that it has given up. */
    @Test
    void aSessionThatWasGivenUpInAPartitionDoesNotDelayTheNextInstance() {
        Simulation.run(1, simulation -> {
            SingletonCluster cluster = new SingletonCluster(simulation, 3, 1);
            Member holder = runAt(simulation, cluster, false);
            Member leader = cluster.leader();

            simulation.network().partition(List.of(holder.host())).endAfter(ofMillis(10_500));
            simulation.network().partition(List.of(leader.host())).endAfter(ofMillis(10_500));
            simulation.sleep(ofMillis(10_500));
            assertThat(cluster.running()).isEmpty();

            assertThat(simulation.runUntil(() -> cluster.running().size() == 1, ofSeconds(5)))
                    .as("an instance runs within a lease")
                    .isTrue();
        });
    }

    @Test
    void aBlockedSingletonMovesAfterAMinuteAndAPlainLockStays() {
        Simulation.run(1, simulation -> {
            SingletonCluster cluster = new SingletonCluster(simulation, 3, 1);
            Member holder = runAt(simulation, cluster, false);
            Future<Void> lost = watchLock(simulation, holder);
            holder.stallApplication().endAfter(ofSeconds(59));
            simulation.sleep(ofSeconds(60));

            Fault stall = holder.stallApplication();
            simulation.sleep(ofSeconds(59));
            assertThat(cluster.runs).hasSize(1);
            simulation.sleep(ofSeconds(3));
            assertThat(cluster.runs).hasSize(2);
            assertThat(cluster.runs.get(1).token).isGreaterThan(cluster.runs.get(0).token);

            stall.end();
            simulation.sleep(ofMillis(100));
            assertThat(cluster.running()).containsExactly(cluster.runs.get(1));
            assertThat(lost.isComplete()).as("the lock is reported as lost").isFalse();
        });
    }

    @Test
    void noSingletonMovesToAMemberUntilItsBlockedLoopRuns() {
        Simulation.run(1, simulation -> {
            SingletonCluster cluster = new SingletonCluster(simulation, 3, 6);
            cluster.members.forEach(cluster::deploy);
            Member blocked = cluster.follower();
            simulation.sleep(ofSeconds(45));
            assertThat(cluster.running())
                    .filteredOn(run -> run.member == blocked)
                    .hasSize(2);

            Fault stall = blocked.stallApplication();
            simulation.sleep(ofSeconds(90));
            assertThat(cluster.running())
                    .filteredOn(run -> run.member != blocked)
                    .hasSize(6);

            stall.end();
            simulation.sleep(ofSeconds(10));
            assertThat(cluster.running())
                    .hasSize(6)
                    .filteredOn(run -> run.member == blocked)
                    .hasSize(2);
        });
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void theOnlyCandidateRestartsABlockedSingletonWhenItsLoopRunsUnlessTheLimitIsOff(boolean isOff, boolean overrides) {
        Duration limit = isOff ? GossipNodeOptions.NEVER : ofSeconds(2);
        Duration opposite = isOff ? ofSeconds(2) : GossipNodeOptions.NEVER;
        GossipNodeOptions options = new GossipNodeOptions().setSingletonMaxBlockedTime(overrides ? opposite : limit);
        Simulation.run(1, simulation -> {
            SingletonCluster cluster = new SingletonCluster(simulation, 1, 1, options);
            Member only = cluster.members.get(0);
            cluster.deploy(only, singleton -> overrides ? singleton.setMaxBlockedTime(limit) : singleton);
            simulation.await(() -> !cluster.running().isEmpty());

            only.stallApplication().endAfter(ofSeconds(70));
            simulation.sleep(ofSeconds(72));

            assertThat(cluster.runs).hasSize(isOff ? 1 : 2);
            assertThat(cluster.running()).hasSize(1);
            assertThat(simulation.timeline().entries())
                    .filteredOn(entry -> entry.text().contains("setMaxBlockedTime"))
                    .hasSize(isOff ? 0 : 1);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"succeeds", "fails", "asks", "hangs"})
    void aStartThatOutlastsTheLeaseLeavesNothingRunning(String outcome) {
        Simulation.run(1, simulation -> {
            Member holder = new SingletonCluster(simulation, 3, 0).follower();
            SlowJob job = new SlowJob();
            simulation.await(holder.call(vertx -> {
                vertx.setPeriodic(100, id -> vertx.eventBus().publish("work", ""));
                vertx.eventBus().localConsumer("config", question -> vertx.setTimer(1_500, id -> question.reply("")));
                return vertx.deployVerticle(new ClusterSingleton(ConsistentData.of(vertx), "job", token -> job));
            }));
            simulation.await(() -> job.active.size() == 3);

            simulation.network().partition(List.of(holder.host()));
            simulation.sleep(ofSeconds(6));
            job.active.clear();
            simulation.sleep(ofSeconds(1));
            assertThat(job.active).as("from before the loss").isEmpty();

            simulation.await(holder.call(vertx -> Future.succeededFuture(job.resume.tryComplete(outcome))));
            simulation.sleep(ofMillis(outcome.equals("hangs") || outcome.equals("asks") ? 1_100 : 50));
            job.active.clear();
            simulation.sleep(ofSeconds(2));
            assertThat(job.active).as("from after the loss").isEmpty();
            assertThat(job.stops).isEqualTo(outcome.equals("succeeds") || outcome.equals("asks") ? 1 : 0);
            simulation.await(holder.stop());
        });
    }

    @Test
    void aStartThatFailsWithinTheLeaseIsNotStopped() {
        Simulation.run(1, simulation -> {
            Member holder = new SingletonCluster(simulation, 1, 0).leader();
            SlowJob job = new SlowJob();
            simulation.await(holder.call(vertx ->
                    vertx.deployVerticle(new ClusterSingleton(ConsistentData.of(vertx), "job", token -> job))));
            simulation.await(() -> job.active.contains("timer"));

            simulation.await(holder.call(vertx -> Future.succeededFuture(job.resume.tryComplete("fails"))));
            simulation.sleep(ofSeconds(15));

            assertThat(job.stops).isZero();
        });
    }

    /** Its start() begins work, waits to be told its outcome, and begins more work. */
    private static final class SlowJob implements Deployable {
        final Set<String> active = new HashSet<>();
        final Promise<String> resume = Promise.promise();
        int stops;

        @Override
        public Future<?> deploy(Context context) {
            work(context.owner());
            return Future.fromCompletionStage(resume.future().toCompletionStage(), context)
                    .compose(outcome -> work(context.owner()).compose(child -> switch (outcome) {
                        case "succeeds" -> Future.succeededFuture();
                        case "fails" -> Future.failedFuture("too late");
                        case "asks" ->
                            context.owner().eventBus().request("config", "").mapEmpty();
                        default -> Promise.promise().future();
                    }));
        }

        private Future<String> work(Vertx vertx) {
            vertx.setPeriodic(100, id -> active.add("timer"));
            vertx.eventBus().consumer("work", message -> active.add("consumer"));
            Deployable child = context -> Future.succeededFuture(vertx.setPeriodic(100, id -> active.add("child")));
            return vertx.deployVerticle(child);
        }

        @Override
        public Future<?> undeploy(Context context) {
            stops++;
            return Future.succeededFuture();
        }
    }

    /** Runs the singleton at the Raft leader or at a follower, with the other members as candidates. */
    private static Member runAt(Simulation simulation, SingletonCluster cluster, boolean isLeader) {
        Member holder = isLeader ? cluster.leader() : cluster.follower();
        cluster.deploy(holder);
        simulation.await(() -> !cluster.running().isEmpty());
        cluster.members.stream().filter(member -> member != holder).forEach(cluster::deploy);
        simulation.sleep(ofSeconds(2));
        return holder;
    }

    private static Future<GossipLock> lock(Member member) {
        return member.call(vertx -> SingletonCluster.data(member).compose(data -> data.lock("lock", ofHours(1))));
    }

    private static Future<Void> watchLock(Simulation simulation, Member member) {
        GossipLock lock = simulation.await(lock(member));
        return member.call(vertx -> lock.lost());
    }

    @Test
    void closingVertxStopsASingletonWithAChildAndLogsNoError() {
        for (long seed = 1; seed <= 5; seed++) {
            Simulation.run(seed, simulation -> {
                SingletonCluster cluster = new SingletonCluster(simulation, 1, 0);
                Member member = cluster.members.get(0);
                SingletonCluster.Run child = cluster.new Run(member, 0);
                Deployable job = context -> context.owner().deployVerticle(child);
                simulation.await(member.call(vertx ->
                        vertx.deployVerticle(new ClusterSingleton(ConsistentData.of(vertx), "job", token -> job))));
                simulation.sleep(Duration.ofSeconds(5));
                assertThat(cluster.running()).hasSize(1);

                simulation.await(member.stop());

                assertThat(child.isStopped).isTrue();
                assertThat(simulation.timeline().entries())
                        .noneMatch(entry -> entry.level().equals(Level.SEVERE));
            });
        }
    }
}
