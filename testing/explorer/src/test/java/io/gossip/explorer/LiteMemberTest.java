/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.NameServer;
import io.gossip.transport.QuorumRecovery;
import io.gossip.transport.StartHold;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LiteMemberTest {
    private static final int RUNS = Integer.getInteger("gossip.runs", 1);

    enum End {
        STOP,
        KILL,
        POWER_OFF
    }

    private static Future<GossipLock> lock(Vertx vertx) {
        return ConsistentData.of(vertx).lock("job", ofSeconds(30));
    }

    @Test
    void hasEverythingButEventualMaps() {
        Fleet.run(1, fleet -> {
            fleet.start(3, 2);
            Member worker = fleet.workers.get(0);
            List<Long> tokens = new ArrayList<>();

            fleet.put(worker, "orders", "first");
            for (Member candidate : fleet.workers) {
                fleet.at(
                        candidate,
                        vertx -> vertx.deployVerticle(new ClusterSingleton(
                                ConsistentData.of(vertx),
                                "job",
                                token -> context -> Future.succeededFuture(tokens.add(token)))));
            }
            fleet.simulation.await(() -> !tokens.isEmpty());

            assertThat(fleet.size(fleet.data.get(0), "orders")).isOne();
            assertThat(fleet.failureAt(worker, vertx -> vertx.sharedData().getAsyncMap(Fleet.SESSIONS)))
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("lite-member");
            assertThat(fleet.problems(worker)).isEmpty();
        });
    }

    @Test
    void hasNoMapsAtAllWithoutConsistentData() {
        Fleet.run(1, fleet -> {
            fleet.options.setExpectedMembers(null);
            fleet.start(1, 1);

            assertThat(fleet.failureAt(
                            fleet.workers.get(0), vertx -> vertx.sharedData().getAsyncMap("cache")))
                    .isInstanceOf(UnsupportedOperationException.class);
            assertThat(fleet.problems(fleet.data.get(0))).isEmpty();
        });
    }

    @Test
    void itsListOfEventualMapsBlocksNobodyElse() {
        Fleet.run(1, fleet -> {
            fleet.start(3, 0);
            Member worker = fleet.addWorker();
            worker.manager().setEventualMaps(Set.of("orders"));
            fleet.simulation.await(worker.ready());

            fleet.put(fleet.data.get(0), "orders", "first");

            assertThat(fleet.failureAt(
                            worker,
                            vertx -> vertx.sharedData()
                                    .getAsyncMap(Fleet.SESSIONS)
                                    .compose(AsyncMap::size)))
                    .hasMessageContaining("setEventualMaps");
        });
    }

    @Test
    void neitherCountsForTheBootstrapNorFillsAVacancy() {
        Fleet.run(1, fleet -> {
            fleet.start(1, 3);
            assertThat(fleet.group(fleet.workers.get(0)).trouble()).contains("1 of 3 expected members");

            fleet.start(1, 0);

            assertThat(fleet.increment(fleet.workers.get(0))).isOne();
            assertThat(fleet.group(fleet.data.get(0)).voters()).containsExactlyInAnyOrder("data-1", "data-5");
        });
    }

    @Test
    void isNoMajorityForALossyRecovery() {
        Fleet.run(1, fleet -> {
            fleet.options.setQuorumRecovery(QuorumRecovery.AVAILABLE);
            fleet.start(3, 2);
            String group = fleet.group(fleet.data.get(0)).group();

            fleet.simulation
                    .network()
                    .partition(
                            List.of(fleet.data.get(1).host(), fleet.data.get(2).host()));
            fleet.simulation.sleep(ofSeconds(60));

            assertThat(fleet.group(fleet.data.get(0)).group()).isEqualTo(group);
            assertThat(fleet.group(fleet.workers.get(0)).group()).isEqualTo(group);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"OFF", "MEMBERS"})
    void startsWithoutADataMemberButIsReadyOnlyWithoutAHold(StartHold level) {
        Fleet.run(1, fleet -> {
            fleet.options.setStartHold(level);
            fleet.start(3, 0);
            fleet.simulation
                    .network()
                    .partition(fleet.data.stream().map(Member::host).toList());

            fleet.start(0, 1);

            assertThat(fleet.problems(fleet.workers.get(0)))
                    .contains(Kind.NO_DATA_MEMBERS)
                    .filteredOn(Kind::isDown)
                    .isEqualTo(level == StartHold.OFF ? List.of() : List.of(Kind.START_HELD));
        });
    }

    @Test
    void theLastDataMemberLeavesPromptlyAndWarnsOfBothLosses() {
        Fleet.run(1, fleet -> {
            fleet.start(3, 2);
            fleet.increment(fleet.workers.get(0));
            fleet.put(fleet.data.get(0), Fleet.SESSIONS, "user");

            for (Member member : fleet.data) {
                assertThat(fleet.simulation.runUntil(member.stop()::isComplete, ofSeconds(3)))
                        .isTrue();
            }

            assertThat(fleet.simulation.timeline().toString())
                    .containsOnlyOnce("map entries may be lost")
                    .containsOnlyOnce("consistent maps and counters may be lost");
        });
    }

    @Test
    void aDataMemberThatReachesOnlyWorkersIsAloneUntilItHasTheData() {
        Fleet.run(1, fleet -> {
            fleet.start(3, 1);
            fleet.put(fleet.data.get(0), Fleet.SESSIONS, "user");
            fleet.options.setSeedNodes(List.of(fleet.workers.get(0).host().gossipAddress()));
            Fault partition = fleet.simulation
                    .network()
                    .partition(fleet.data.stream().map(Member::host).toList());

            fleet.start(1, 0);
            assertThat(fleet.problems(fleet.data.get(3))).contains(Kind.ALONE);

            partition.end();
            fleet.simulation.await(() -> fleet.problems(fleet.data.get(3)).isEmpty());
            assertThat(fleet.size(fleet.data.get(3), Fleet.SESSIONS)).isOne();
        });
    }

    @Test
    void aDataMemberFindsTheSessionsThroughALiteSeedNode() {
        Fleet.run(1, fleet -> {
            fleet.start(3, 1);
            fleet.put(fleet.data.get(0), Fleet.SESSIONS, "user");
            fleet.options.setSeedNodes(List.of(fleet.workers.get(0).host().gossipAddress()));

            Member added = fleet.launch(fleet.newHost("data"));
            fleet.simulation.await(added.ready());

            assertThat(fleet.size(added, Fleet.SESSIONS)).isOne();
        });
    }

    /** The lease of the data members is too short for this lock, so they have to wait for the worker itself. */
    @ParameterizedTest
    @CsvSource({"STOP, true", "KILL, false", "POWER_OFF, false"})
    void itsLockEndsBeforeANewGroupFollowsOneThatHasEnded(End end, boolean moves) {
        for (int seed = 1; seed <= RUNS; seed++) {
            Fleet.run(seed, fleet -> {
                fleet.start(3, 0);
                Duration lease = fleet.options.getLockLease();
                fleet.options.setLockLease(ofSeconds(20));
                fleet.start(0, 1);
                fleet.options.setLockLease(lease);
                Member worker = fleet.workers.get(0);
                GossipLock held = fleet.at(worker, LiteMemberTest::lock);

                GossipLock next = fleet.at(restartAllDataMembers(fleet, end, moves), LiteMemberTest::lock);

                assertThat(held.lost().isComplete()).isTrue();
                assertThat(next.token()).isGreaterThan(held.token());
                assertThat(fleet.increment(worker)).isOne();
            });
        }
    }

    /** The seed name does not lead to the worker, so it has to find the new data members before they bootstrap a group. */
    @ParameterizedTest
    @EnumSource(names = {"KILL", "POWER_OFF"})
    void itsLockIsNotGrantedAgainWhenAllDataMembersCrashAndMove(End end) {
        for (int seed = 1; seed <= RUNS; seed++) {
            Fleet.run(seed, fleet -> {
                fleet.start(3, 1);
                Member worker = fleet.workers.get(0);
                GossipLock held = fleet.at(worker, LiteMemberTest::lock);

                Member restarted = restartAllDataMembers(fleet, end, true);

                assertThat(fleet.failureAt(restarted, LiteMemberTest::lock)).isInstanceOf(IllegalStateException.class);
                assertThat(held.lost().isComplete()).isTrue();
                assertThat(fleet.group(restarted).trouble()).contains("gossip group restart", "--allow-empty");
                assertThat(fleet.failureAt(
                                worker, vertx -> ConsistentData.of(vertx).restart(true)))
                        .hasMessageContaining("lite member");

                fleet.at(restarted, vertx -> ConsistentData.of(vertx).restart(true));
                assertThat(fleet.at(worker, LiteMemberTest::lock).token()).isGreaterThan(held.token());
            });
        }
    }

    /** By its generation, the seed node seems to have run for long enough that the worker must have found it. */
    @Test
    void itsLockIsNotGrantedAgainWhenTheSeedNodeHasASlowClock() {
        for (int seed = 1; seed <= RUNS; seed++) {
            Fleet.run(seed, fleet -> {
                fleet.options.setLockLease(ofSeconds(20));
                fleet.start(3, 1);
                fleet.at(fleet.workers.get(0), LiteMemberTest::lock);
                NameServer names = fleet.simulation.nameServer();
                endAllDataMembers(fleet, End.POWER_OFF);
                Host first = fleet.newHost("seed"); // sorts last, so another member proposes the group
                Fault cache = names.freeze(Fleet.SEED_NAME);
                names.put(Fleet.SEED_NAME, () -> List.of(first));
                names.delay(Fleet.SEED_NAME, ofMillis(300));
                fleet.options.setSeedNodes(List.of(first.gossipAddress()));

                Member restarted = fleet.launch(fleet.newHost("data"));
                fleet.launch(fleet.newHost("data"));
                first.jumpClock(ofSeconds(-5));
                fleet.launch(first);
                fleet.simulation.sleep(ofMillis(400));
                cache.end();

                fleet.simulation.await(restarted.ready());
                assertThat(fleet.failureAt(restarted, LiteMemberTest::lock)).isInstanceOf(IllegalStateException.class);
            });
        }
    }

    /** The worker contacts its twelve seed addresses in turn. The delays spread the restart over such a turn. */
    @ParameterizedTest
    @ValueSource(ints = {0, 400, 800, 1_200, 1_600, 2_000})
    void itsLockIsNotGrantedAgainAtLiteralSeedsWhileALookupHangs(int delayMillis) {
        Fleet.run(1, fleet -> {
            fleet.options.setLockLease(ofSeconds(20));
            fleet.start(3, 0);
            List<Host> spares =
                    Stream.generate(() -> fleet.newHost("data")).limit(9).toList();
            spares.forEach(spare -> fleet.options.addSeedNode(spare.gossipAddress()));
            fleet.start(0, 1);
            fleet.at(fleet.workers.get(0), LiteMemberTest::lock);
            fleet.simulation.nameServer().delay(Fleet.SEED_NAME, ofSeconds(60));
            endAllDataMembers(fleet, End.POWER_OFF);
            fleet.simulation.sleep(ofMillis(1_000 + delayMillis));

            List<Host> hosts = spares.subList(0, 3);
            fleet.options.setSeedNodes(hosts.stream().map(Host::gossipAddress).toList());
            Member restarted = hosts.stream().map(fleet::launch).toList().get(0);

            fleet.simulation.await(restarted.ready());
            assertThat(fleet.failureAt(restarted, LiteMemberTest::lock)).isInstanceOf(IllegalStateException.class);
        });
    }

    @Test
    void asASeedNodeItKeepsItsLockWhileItIsCutOff() {
        Fleet.run(1, fleet -> {
            fleet.options.setLockLease(ofSeconds(20));
            fleet.start(3, 1);
            Member worker = fleet.workers.get(0);
            GossipLock held = fleet.at(worker, LiteMemberTest::lock);
            fleet.options.addSeedNode(worker.host().gossipAddress());
            fleet.simulation.network().partition(List.of(worker.host()));

            Member restarted = restartAllDataMembers(fleet, End.KILL, false);
            fleet.simulation.sleep(ofSeconds(6));

            assertThat(held.lost().isComplete()).isFalse();
            assertThat(fleet.failureAt(
                            restarted, vertx -> ConsistentData.of(vertx).restart(true)))
                    .hasMessageContaining("lock-lease");
            assertThat(fleet.failureAt(restarted, LiteMemberTest::lock)).isInstanceOf(IllegalStateException.class);
        });
    }

    @Test
    void aRestoreWithoutVotersIsRefusedWithinItsLease() {
        Fleet.run(1, fleet -> {
            fleet.options.setConsistentDataDir("/data").setLockLease(ofSeconds(20));
            fleet.start(3, 1);
            fleet.increment(fleet.data.get(0)); // waits for the bootstrap
            Path backup = fleet.at(
                    fleet.data.get(0), vertx -> ConsistentData.of(vertx).backup());
            GossipLock held = fleet.at(fleet.workers.get(0), LiteMemberTest::lock);
            fleet.options.setConsistentDataDir("/empty");
            Member restarted = restartAllDataMembers(fleet, End.KILL, false);

            fleet.simulation.sleep(ofSeconds(10));
            assertThat(fleet.failureAt(
                            restarted, vertx -> ConsistentData.of(vertx).restore(backup)))
                    .hasMessageContaining("lock-lease");

            fleet.simulation.sleep(ofSeconds(12));
            assertThat(held.lost().isComplete()).isTrue();
            fleet.at(restarted, vertx -> ConsistentData.of(vertx).restore(backup));
        });
    }

    @Test
    void anEmptyRestartIsRefusedWithinItsLease() {
        Fleet.run(1, fleet -> {
            fleet.options.setLockLease(ofSeconds(20));
            fleet.start(3, 1);
            GossipLock held = fleet.at(fleet.workers.get(0), LiteMemberTest::lock);
            Member restarted = restartAllDataMembers(fleet, End.KILL, false);

            fleet.simulation.sleep(ofSeconds(10));
            assertThat(fleet.failureAt(
                            restarted, vertx -> ConsistentData.of(vertx).restart(true)))
                    .hasMessageContaining("lock-lease");

            fleet.simulation.sleep(ofSeconds(12));
            assertThat(held.lost().isComplete()).isTrue();
            fleet.at(restarted, vertx -> ConsistentData.of(vertx).restart(true));
        });
    }

    @ParameterizedTest
    @EnumSource
    void aDurableGroupResumesWithItsLock(End end) {
        for (int seed = 1; seed <= RUNS; seed++) {
            Fleet.runWithBothDefaults(seed, fleet -> {
                fleet.options.setConsistentDataDir("/data").setLockLease(ofSeconds(60));
                fleet.start(3, 1);
                Member worker = fleet.workers.get(0);
                GossipLock held = fleet.at(worker, LiteMemberTest::lock);
                fleet.increment(worker);

                Member restarted = restartAllDataMembers(fleet, end, false);

                assertThat(fleet.failureAt(restarted, LiteMemberTest::lock)).isInstanceOf(TimeoutException.class);
                assertThat(held.lost().isComplete()).isFalse();
                assertThat(fleet.increment(worker)).isEqualTo(2);
                held.release();
                assertThat(fleet.at(restarted, LiteMemberTest::lock).token()).isGreaterThan(held.token());
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDurableGroupWaitsForTheLeaseOfAWorkerThatIsCutOff(End end) {
        for (int seed = 1; seed <= RUNS; seed++) {
            Fleet.runWithBothDefaults(seed, fleet -> {
                fleet.options.setConsistentDataDir("/data").setLockLease(ofSeconds(20));
                fleet.start(3, 1);
                Member worker = fleet.workers.get(0);
                GossipLock held = fleet.at(worker, LiteMemberTest::lock);
                fleet.simulation.network().partition(List.of(worker.host()));

                Member restarted = restartAllDataMembers(fleet, end, false);
                assertThat(held.lost().isComplete()).isFalse();

                assertThat(fleet.at(restarted, LiteMemberTest::lock).token()).isGreaterThan(held.token());
                assertThat(held.lost().isComplete()).isTrue();
            });
        }
    }

    /** {@return one of the new processes, as soon as it has started} */
    private static Member restartAllDataMembers(Fleet fleet, End end, boolean moves) {
        endAllDataMembers(fleet, end);
        fleet.data.replaceAll(old -> fleet.launch(moves ? fleet.newHost("data") : old.host()));
        fleet.simulation.await(fleet.data.get(0).ready());
        return fleet.data.get(0);
    }

    private static void endAllDataMembers(Fleet fleet, End end) {
        fleet.simulation.sleep(ofMillis(fleet.simulation.random("moment").nextInt(6_000, 8_000)));
        for (Member member : fleet.data) {
            switch (end) {
                case STOP -> member.stop();
                case KILL -> member.kill();
                case POWER_OFF -> member.host().powerOff();
            }
        }
        fleet.data.forEach(member -> fleet.simulation.await(member.ended()));
    }
}
