/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.spi.cluster.NodeListener;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each member enters itself in a consistent map, and removes the others from it in {@code nodeLeft}, as gateways and registries do. */
@Tag("slow")
class CleanUpTest {
    enum Role {
        LEADER,
        FOLLOWER,
        LITE
    }

    private record Registry(AsyncMap<String, String> entries) implements NodeListener {
        @Override
        public void nodeAdded(String nodeId) {}

        @Override
        public void nodeLeft(String nodeId) {
            entries.get(nodeId).onSuccess(entry -> entries.remove(nodeId));
        }
    }

    private static AsyncMap<String, String> registry(Vertx vertx) {
        return ConsistentData.of(vertx).map("registry");
    }

    private static List<Member> all(Fleet fleet) {
        return Stream.concat(fleet.data.stream(), fleet.workers.stream()).toList();
    }

    private static void start(Fleet fleet, int dataMembers, int liteMembers) {
        fleet.options.setExpectedMembers(dataMembers);
        fleet.start(dataMembers, liteMembers);
        for (Member member : all(fleet)) {
            fleet.at(member, vertx -> {
                member.manager().nodeListener(new Registry(registry(vertx)));
                return registry(vertx).put(member.manager().getNodeId(), member.toString());
            });
        }
        fleet.simulation.sleep(ofSeconds(15)); // the sessions end, so that no call reveals an outage
    }

    private static Member find(Fleet fleet, Role role) {
        String leader = fleet.group(fleet.data.get(0)).leader();
        return role == Role.LITE
                ? fleet.workers.get(0)
                : fleet.data.stream()
                        .filter(member -> member.host().toString().equals(leader) == (role == Role.LEADER))
                        .findFirst()
                        .orElseThrow();
    }

    private static Fault isolate(Fleet fleet, Member member) {
        return fleet.simulation.network().partition(List.of(member.host()));
    }

    /** {@return an operation, a moment after its start} */
    private static Future<Long> increment(Fleet fleet, Member member) {
        Future<Long> result =
                member.call(vertx -> ConsistentData.of(vertx).counter("invoice").incrementAndGet());
        fleet.simulation.sleep(ofMillis(1));
        return result;
    }

    private static void assertRegistered(Fleet fleet, Member reader, Member except) {
        List<String> registered = fleet.at(reader, vertx -> registry(vertx).values());
        assertThat(registered)
                .containsAll(all(fleet).stream()
                        .filter(member -> !member.equals(except))
                        .map(Member::toString)
                        .toList());
    }

    private static void cutOff(Role role, int seconds) {
        Fleet.run(seconds, fleet -> {
            start(fleet, 3, role == Role.LITE ? 1 : 0);
            Member victim = find(fleet, role);
            isolate(fleet, victim).endAfter(ofSeconds(seconds));
            fleet.simulation.sleep(ofSeconds(seconds + 10));
            fleet.increment(victim);
            assertRegistered(fleet, victim, victim);
        });
    }

    @ParameterizedTest
    @CsvSource({"LEADER, 90", "FOLLOWER, 80", "LITE, 80"})
    void theHealthyMembersKeepTheirEntries(Role role, int seconds) {
        cutOff(role, seconds);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void theHealthyMembersKeepTheirEntriesWheneverTheOutageEnds(Role role) {
        for (int seconds = 60; seconds <= 140; seconds++) {
            cutOff(role, seconds);
        }
    }

    @Test
    void onlyOperationsThatBeginAfterNodeLeftFail() {
        Fleet.run(1, fleet -> {
            start(fleet, 3, 0);
            Member victim = find(fleet, Role.FOLLOWER);
            isolate(fleet, victim).endAfter(ofSeconds(75));
            fleet.simulation.sleep(ofSeconds(58));
            Future<Long> twoSteps = victim.call(vertx -> registry(vertx)
                    .size()
                    .compose(size -> ConsistentData.of(vertx).counter("invoice").incrementAndGet()));
            fleet.simulation.await(() -> victim.manager().getNodes().size() < 3);

            Future<?> listing = victim.call(vertx -> registry(vertx).keys());
            assertThat(increment(fleet, victim).cause()).isExactlyInstanceOf(IllegalStateException.class);
            assertThat(listing.failed()).isTrue();
            assertThat(fleet.simulation.await(twoSteps)).isEqualTo(1);

            isolate(fleet, victim).endAfter(ofSeconds(55));
            fleet.simulation.sleep(ofSeconds(54));
            assertThat(fleet.increment(victim)).as("in the next outage").isEqualTo(2);
        });
    }

    @Test
    void operationsWaitAgainWhileARecoveredGroupAwaitsItsSecondVoter() {
        Fleet.run(1, fleet -> {
            start(fleet, 2, 0);
            Member survivor = fleet.data.get(0);
            Host lost = fleet.data.get(1).host();
            String group = fleet.group(survivor).group();
            lost.powerOff();
            fleet.simulation.sleep(ofSeconds(80));
            assertThat(increment(fleet, survivor).cause()).isExactlyInstanceOf(IllegalStateException.class);

            lost.block(Port.PEER);
            fleet.launch(lost);
            fleet.simulation.sleep(ofSeconds(3));

            assertThat(fleet.group(survivor).group()).isNotEqualTo(group);
            Future<Long> waiting = increment(fleet, survivor);
            assertThat(waiting.isComplete()).isFalse();
            assertThat(fleet.simulation.await(waiting)).isEqualTo(1);
        });
    }

    @Test
    void withoutADelayOperationsStillWaitInTheFirst45Seconds() {
        Fleet.run(1, fleet -> {
            fleet.options.setNodeLeftDelay(ofSeconds(0));
            start(fleet, 3, 0);
            Member victim = find(fleet, Role.LEADER);
            isolate(fleet, victim).endAfter(ofSeconds(50));
            fleet.simulation.sleep(ofSeconds(45));
            Future<Long> early = increment(fleet, victim);
            fleet.simulation.sleep(ofSeconds(3));
            Future<Long> late = increment(fleet, victim);

            assertThat(fleet.simulation.await(early)).isEqualTo(1);
            assertThat(late.failed()).isTrue();
        });
    }

    @Test
    void withoutAnOperationTimeoutAnOperationKeepsItsFiveSeconds() {
        Fleet.run(1, fleet -> {
            fleet.options.setOperationTimeout(ofSeconds(0));
            start(fleet, 3, 0);
            Member victim = find(fleet, Role.FOLLOWER);
            isolate(fleet, victim).endAfter(ofSeconds(71));
            fleet.simulation.sleep(ofSeconds(70));

            assertThat(fleet.increment(victim)).isEqualTo(1);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theMajorityCleansUpAfterALostMachine(boolean lacksLeader) {
        Fleet.run(1, fleet -> {
            start(fleet, 3, 0);
            Member lost = find(fleet, Role.LEADER);
            lost.host().powerOff();
            fleet.data.remove(lost);
            fleet.simulation.sleep(ofSeconds(60));
            Member follower = find(fleet, Role.FOLLOWER);
            Member leader = find(fleet, Role.LEADER);
            // Only the follower cleans up.
            leader.manager()
                    .nodeListener(new Registry(
                            fleet.at(leader, vertx -> vertx.sharedData().getLocalAsyncMap("unused"))));
            if (lacksLeader) {
                assertThat(follower.manager().getNodes()).hasSize(3);
                Fault pause = leader.pause();
                fleet.simulation.await(() -> follower.manager().getNodes().size() == 2);
                pause.endAfter(ofSeconds(1));
            }
            fleet.simulation.sleep(ofSeconds(15));

            assertThat(fleet.size(follower, "registry")).isEqualTo(2);
            assertRegistered(fleet, follower, lost);
        });
    }

    @Test
    void anOperationWaitsForAStaggeredDurableRestart() {
        Fleet.run(1, fleet -> {
            fleet.options.setConsistentDataDir("/data");
            start(fleet, 3, 0);
            fleet.increment(fleet.data.get(0));
            fleet.data.forEach(member -> member.host().powerOff());
            Member first = restart(fleet, 0);
            fleet.simulation.sleep(ofSeconds(90));
            Future<Long> waiting = increment(fleet, first);
            restart(fleet, 1);

            assertThat(fleet.simulation.await(waiting)).isEqualTo(2);
        });
    }

    /** A confirmed crash causes {@code nodeLeft} too, but that member is not merely silent. */
    @ParameterizedTest
    @CsvSource({"false, 30", "true, 30", "true, 70"})
    void anOperationWaitsForTheRestartOfOneOfTwoMembers(boolean isConfirmed, int seconds) {
        Fleet.run(1, fleet -> {
            start(fleet, 2, 0);
            fleet.increment(fleet.data.get(0));
            fleet.simulation.sleep(ofSeconds(15));
            if (isConfirmed) {
                fleet.data.get(1).kill();
            } else {
                fleet.data.get(1).host().powerOff();
            }
            fleet.simulation.sleep(ofSeconds(seconds));
            Future<Long> waiting = increment(fleet, fleet.data.get(0));
            restart(fleet, 1);

            assertThat(fleet.simulation.await(waiting)).isEqualTo(2);
        });
    }

    private static Member restart(Fleet fleet, int index) {
        fleet.data.set(index, fleet.launch(fleet.data.get(index).host()));
        return fleet.data.get(index);
    }
}
