/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.lifecycle.ExitHandover;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Lock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members whose process exits. A simulated process has no shutdown hooks, so these tests start the handover themselves. */
@Tag("slow")
class ExitHandoverTest {
    private static final String WAITING_WRITES = "exits while writes to maps or sessions still wait";

    private static List<Member> start(Fleet fleet, int size) {
        fleet.start(size, 0);
        fleet.increment(fleet.data.get(0));
        fleet.put(fleet.data.get(0), Fleet.SESSIONS, "alice");
        return fleet.data;
    }

    private static void drain(Fleet fleet, List<Member> members, int limitSeconds) {
        List<CompletableFuture<Void>> hooks = members.stream()
                .map(member -> ExitHandover.of(Objects.requireNonNull(member.node()))
                        .orElseThrow()
                        .run())
                .toList();
        assertThat(fleet.simulation.runUntil(
                        () -> hooks.stream().allMatch(CompletableFuture::isDone), ofSeconds(limitSeconds)))
                .as("the hooks have ended")
                .isTrue();
    }

    @ParameterizedTest(name = "{0} at a time")
    @ValueSource(ints = {1, 2, 4})
    void scalingDownToOneKeepsTheQuorumWithoutTheApplicationsLoops(int step) {
        Fleet.run(step, fleet -> {
            List<Member> members = start(fleet, 5);
            for (int i = 0; i < 4; i += step) {
                List<Member> exiting = members.subList(i, i + step);
                exiting.forEach(Member::stallApplication);
                drain(fleet, exiting, 4);
                exiting.forEach(Member::kill);
            }

            Member last = members.get(4);
            assertThat(fleet.increment(last)).isEqualTo(2);
            assertThat(fleet.size(last, Fleet.SESSIONS)).isOne();
            assertThat(fleet.simulation.timeline().toString()).doesNotContain("may be lost", WAITING_WRITES);
            drain(fleet, List.of(last), 1);
        });
    }

    @Test
    void theOnlyDataMemberDoesNotWaitForASilentWorker() {
        Fleet.run(1, fleet -> {
            fleet.options.setExpectedMembers(1);
            fleet.start(1, 1);
            fleet.workers.get(0).pause();

            drain(fleet, fleet.data, 1);
        });
    }

    @Test
    void aCloseBesideTheHookKeepsTheData() {
        Fleet.run(1, fleet -> {
            fleet.options.setConsistentDataDir("/data").setKeepVote(false);
            List<Member> members = start(fleet, 3);
            for (Member member : members.subList(0, 2)) {
                Future<?> closed = member.stop();
                drain(fleet, List.of(member), 2);
                fleet.simulation.await(closed);
            }

            assertThat(fleet.increment(members.get(2))).isEqualTo(2);
            assertThat(fleet.size(members.get(2), Fleet.SESSIONS)).isOne();
            assertThat(fleet.simulation.timeline().toString()).doesNotContain("may be lost");
        });
    }

    @Test
    void aMemberThatVanishesAfterItsHandoverIsNotMissed() {
        Fleet.run(1, fleet -> {
            List<Member> members = start(fleet, 4);
            drain(fleet, members.subList(0, 1), 2);
            members.get(0).host().powerOff();
            fleet.simulation.sleep(ofSeconds(30));

            assertThat(fleet.problems(members.get(1))).isEmpty();
            drain(fleet, members.subList(1, 4), 2);
        });
    }

    @ParameterizedTest(name = "{0} of three")
    @ValueSource(ints = {1, 3})
    void drainingMembersKeepTheirLocksConsumersAndWrites(int count) {
        Fleet.run(1, fleet -> {
            List<Member> members = start(fleet, 3);
            Member exiting = members.get(0);
            Member other = members.get(2);
            Lock lock = fleet.at(exiting, vertx -> vertx.sharedData().getLock("job"));
            List<Member> receivers = new ArrayList<>();
            members.forEach(member -> fleet.at(
                    member,
                    vertx -> vertx.eventBus()
                            .consumer("news", message -> receivers.add(member))
                            .completion()));

            drain(fleet, members.subList(0, count), 2);

            fleet.at(other, vertx -> Future.succeededFuture(vertx.eventBus().publish("news", "")));
            assertThat(fleet.failureAt(other, vertx -> vertx.sharedData().getLockWithTimeout("job", 20_000)))
                    .isInstanceOf(TimeoutException.class);
            assertThat(receivers).containsExactlyInAnyOrderElementsOf(members);
            assertThat(fleet.group(exiting).isVoter()).isEqualTo(count == 3);
            lock.release();
            fleet.at(exiting, vertx -> vertx.sharedData().getLock("job"));
            fleet.put(exiting, Fleet.SESSIONS, "bob");
            assertThat(fleet.simulation.runUntil(exiting.stop()::isComplete, ofSeconds(2)))
                    .isTrue();
            assertThat(fleet.size(other, Fleet.SESSIONS)).isEqualTo(2);
        });
    }

    @Test
    void aDrainingMemberKeepsItsSingletonAndGetsNoOther() {
        Fleet.run(1, fleet -> {
            List<Member> members = start(fleet, 3);
            List<Member> holders = new ArrayList<>();
            for (Member member : members) {
                fleet.at(
                        member,
                        vertx -> vertx.deployVerticle(new ClusterSingleton(
                                ConsistentData.of(vertx),
                                "job",
                                token -> context -> Future.succeededFuture(holders.add(member)))));
                fleet.simulation.await(() -> !holders.isEmpty());
            }

            drain(fleet, List.of(members.get(0), members.get(2)), 3);
            fleet.simulation.sleep(ofSeconds(20));
            assertThat(holders).containsExactly(members.get(0));
            members.get(0).kill();

            fleet.simulation.await(() -> holders.size() == 2);
            assertThat(holders).endsWith(members.get(1));
        });
    }

    @Test
    void theExitWaitsUntilAnHeirHasTheEntries() {
        Fleet.run(1, fleet -> {
            fleet.options.setExpectedMembers(null);
            fleet.start(2, 0);
            Member exiting = fleet.data.get(0);
            fleet.simulation.network().partition(List.of(exiting.host())).endAfter(ofSeconds(30));
            fleet.simulation.sleep(ofSeconds(20));
            fleet.put(exiting, Fleet.SESSIONS, "alice");

            drain(fleet, List.of(exiting), 25);

            assertThat(fleet.size(fleet.data.get(1), Fleet.SESSIONS)).isOne();
            fleet.put(exiting, Fleet.SESSIONS, "bob");
        });
    }

    @ParameterizedTest(name = "it leaves instead of exiting: {0}")
    @ValueSource(booleans = {true, false})
    void writesThatWaitForAMajorityDoNotFailTheHandover(boolean leaves) {
        Fleet.run(1, fleet -> {
            fleet.options.setExpectedMembers(null);
            fleet.start(5, 0);
            Member leaving = fleet.data.get(0);
            Member heir = fleet.data.get(1);
            fleet.put(leaving, Fleet.SESSIONS, "alice");
            Fault partition = fleet.simulation.network().partition(List.of(leaving.host(), heir.host()));
            fleet.simulation.sleep(ofSeconds(2));
            List<Future<Void>> writes = new ArrayList<>();
            fleet.at(
                    leaving,
                    vertx -> vertx.sharedData()
                            .getAsyncMap(Fleet.SESSIONS)
                            .map(map -> vertx.setPeriodic(500, tick -> writes.add(map.put("bob", "")))));
            fleet.simulation.sleep(ofSeconds(1));

            if (leaves) {
                fleet.at(leaving, vertx -> Future.future(leaving.manager()::leave));
            } else {
                drain(fleet, List.of(leaving), 10);
            }
            leaving.kill();

            assertThat(fleet.simulation.timeline().toString()).doesNotContain("may be lost");
            assertThat(writes).isNotEmpty().noneMatch(Future::succeeded);
            assertThat(fleet.simulation.timeline().toString().contains(WAITING_WRITES))
                    .as("the log reports the writes whose futures cannot")
                    .isEqualTo(!leaves);
            partition.end();
            assertThat(fleet.size(heir, Fleet.SESSIONS)).isOne();
        });
    }

    @Test
    void aMemberThatIsCutOffGivesUpAndWarns() {
        Fleet.run(1, fleet -> {
            Member exiting = start(fleet, 3).get(0);
            fleet.simulation.network().partition(List.of(exiting.host()));

            drain(fleet, List.of(exiting), 27);

            assertThat(fleet.simulation.timeline().toString())
                    .containsOnlyOnce("exits with its Raft vote")
                    .containsOnlyOnce("map entries may be lost");
        });
    }
}
