/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Connection;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.group.GroupStatus;
import io.vertx.core.shareddata.Counter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows for how long two silent voters of three hold a new member, what the end of that wait can lose, and the ways out. */
@Tag("slow")
class LostVotersTest {
    private static final String SESSIONS = "vertx-web.sessions";

    /** The peers report the age of a loss only after about 90 s. */
    @ParameterizedTest
    @CsvSource({"10, 35, 37", "100, 0, 5"})
    void vanishedVotersHoldANewMemberForALimitedTime(int secondsBefore, double min, double max) {
        run(null, cluster -> {
            cluster.vanish(0);
            cluster.sleep(40);
            cluster.vanish(1);
            cluster.sleep(secondsBefore);

            Member added = cluster.start();

            assertThat(cluster.secondsUntilReady(added)).isBetween(min, max);
            assertThat(cluster.session(added, "before")).isEqualTo("user");
            cluster.assertNoQuorumAt(added);
        });
    }

    @Test
    void eachVoterGetsItsOwnTime() {
        run(null, cluster -> {
            cluster.vanish(0);
            cluster.sleep(100);
            Fault outage = cluster.cutOff(1);
            cluster.sleep(10);
            Member added = cluster.start();

            assertThat(cluster.becomesReady(added, 20)).isFalse();
            outage.end();

            assertThat(cluster.secondsUntilReady(added)).isLessThan(10);
            assertThat(cluster.increment(added)).isEqualTo(2);
        });
    }

    /** Two live members then announce a vote, but are no quorum. */
    @Test
    void aLossDuringTheReplacementOfAVoterHoldsNobodyForEver() {
        run(null, cluster -> {
            List<Member> followers = cluster.members.stream()
                    .filter(member -> !cluster.leads(member))
                    .toList();
            followers.get(0).host().powerOff();
            cluster.sleep(10);
            Member heir = cluster.start();
            cluster.simulation.await(
                    () -> cluster.simulation.timeline().toString().contains("m3#1 INFO Locks"));
            cluster.simulation.sleep(ofMillis(10));
            followers.get(1).host().powerOff();
            cluster.sleep(5);
            assertThat(cluster.status(heir).isVoter()).isTrue();

            Member added = cluster.start();

            assertThat(cluster.secondsUntilReady(added)).isBetween(35.0, 40.0);
            cluster.assertNoQuorumAt(added);
        });
    }

    @ParameterizedTest
    @CsvSource({"/data, /data, false", "/data, , false", ", /data, true"})
    void theDirectoriesOfTheVotersDecideAndNotThatOfTheNewMember(
            @Nullable String ofVoters, @Nullable String own, boolean starts) {
        run(ofVoters, cluster -> {
            cluster.options.setConsistentDataDir(own);
            Member spare = cluster.start();
            cluster.secondsUntilReady(spare);
            cluster.stop(spare); // as in any update, a member is known to have gone
            cluster.vanish(0);
            cluster.vanish(1);
            cluster.sleep(100);

            assertThat(cluster.becomesReady(cluster.start(), 90)).isEqualTo(starts);
        });
    }

    @Test
    void votersThatReturnWithinTheLimitHoldAnUpdateWhichLosesNothing() {
        run(null, cluster -> {
            cluster.cutOff(0, 1).endAfter(ofSeconds(30));
            cluster.sleep(1);

            assertThat(cluster.secondsUntilReady(cluster.start())).isGreaterThanOrEqualTo(29);
            cluster.stop(cluster.member(2));
            cluster.replace(1);
            Member last = cluster.replace(0);

            assertThat(cluster.increment(last)).isEqualTo(2);
        });
    }

    /** The price of the limit. */
    @Test
    void anUpdateThatReplacesVotersBehindAPartitionLosesTheirDataButCreatesNoSecondGroup() {
        run(null, cluster -> {
            Fault partition = cluster.cutOff(0, 1);
            cluster.sleep(45);
            assertThat(cluster.increment(cluster.member(0))).isEqualTo(2);
            cluster.putSession(cluster.member(0), "behind");

            Member first = cluster.replace(2);
            cluster.start();
            cluster.sleep(130); // a majority of expected-members, for longer than any wait of a bootstrap
            cluster.assertNoQuorumAt(first);
            assertThat(cluster.increment(cluster.member(0))).isEqualTo(3);
            cluster.stop(cluster.member(1));
            Member last = cluster.replace(0);
            partition.end();
            cluster.sleep(30);

            cluster.assertNoQuorumAt(last);
            assertThat(cluster.simulation.timeline().toString()).contains("maps and counters may be lost");
            assertThat(cluster.session(last, "before")).isEqualTo("user");
            assertThat(cluster.session(last, "behind")).isNull();
            cluster.simulation.await(last.call(vertx -> ConsistentData.of(vertx).restart(true)));
            assertThat(cluster.increment(last)).isEqualTo(1);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingIsLostIfTheVotersReturnBeforeTheUpdateReachesThem(boolean firewallRejects) {
        run(null, cluster -> {
            List<Fault> faults = firewallRejects ? cluster.rejectAt(0, 1) : List.of(cluster.cutOff(0, 1));
            cluster.sleep(10);
            Member first = cluster.replace(2);
            cluster.secondsUntilReady(cluster.start());
            cluster.sleep(130);
            cluster.assertNoQuorumAt(first);
            assertThat(cluster.increment(cluster.member(0))).isEqualTo(2);

            faults.forEach(Fault::end);
            cluster.sleep(30);
            cluster.stop(cluster.member(1));
            Member last = cluster.replace(0);

            assertThat(cluster.increment(last)).isEqualTo(3);
            assertThat(cluster.status(last).group()).isEqualTo(cluster.group);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothWaysOutThatTheLogNamesWorkWithDefaultSettings(boolean keepsData) {
        run(null, cluster -> {
            cluster.vanish(0);
            cluster.vanish(1);
            Member added = cluster.start();
            cluster.secondsUntilReady(added);
            assertThat(cluster.simulation.timeline().toString())
                    .contains("call ConsistentData.restart at a surviving voter", "stop all members")
                    .doesNotContain("gossip group restart --url URL --node ID' makes");

            Member user = added;
            if (keepsData) {
                cluster.simulation.await(
                        cluster.member(2).call(vertx -> ConsistentData.of(vertx).restart(false)));
            } else {
                cluster.stop(cluster.member(2));
                cluster.stop(added);
                user = cluster.start();
                cluster.start();
                cluster.secondsUntilReady(user);
            }

            assertThat(cluster.increment(user)).isEqualTo(keepsData ? 2 : 1);
        });
    }

    private static void run(@Nullable String directory, Consumer<Cluster> body) {
        Simulation.run(Long.getLong("gossip.seed", 1), simulation -> body.accept(new Cluster(simulation, directory)));
    }

    /** Each member has a new host, and the seed name lists those that run. It begins with three voters, a session and a counter at 1. */
    private static final class Cluster {
        final Simulation simulation;
        final GossipNodeOptions options =
                new GossipNodeOptions().setExpectedMembers(3).addSeedNode("members.test:7280");
        final @Nullable String group;
        private final List<Host> hosts;
        final List<Member> members = new ArrayList<>();

        Cluster(Simulation simulation, @Nullable String directory) {
            this.simulation = simulation;
            options.setConsistentDataDir(directory);
            hosts = IntStream.range(0, 7)
                    .mapToObj(i -> simulation.addHost("m" + i))
                    .toList();
            simulation
                    .nameServer()
                    .put(
                            "members.test",
                            () -> members.stream()
                                    .filter(member -> !member.hasEnded())
                                    .map(Member::host)
                                    .toList());
            IntStream.range(0, 3).forEach(i -> start());
            sleep(8);
            putSession(member(0), "before");
            assertThat(increment(member(0))).isEqualTo(1);
            sleep(2);
            group = status(member(0)).group();
        }

        Member start() {
            Member member = hosts.get(members.size()).start(new GossipNodeOptions(options));
            members.add(member);
            return member;
        }

        Member member(int index) {
            return members.get(index);
        }

        void stop(Member member) {
            simulation.await(member.stop());
        }

        /** Stops a member when a new one is ready, and returns that one. */
        Member replace(int index) {
            Member added = start();
            secondsUntilReady(added);
            stop(member(index));
            return added;
        }

        void vanish(int index) {
            hosts.get(index).powerOff();
        }

        Fault cutOff(int... side) {
            return simulation
                    .network()
                    .partition(IntStream.of(side).mapToObj(hosts::get).toList());
        }

        /** Puts a firewall around two hosts, which rejects new traffic in both directions, and drops that of open connections. */
        List<Fault> rejectAt(int first, int second) {
            List<Host> side = List.of(hosts.get(first), hosts.get(second));
            List<Fault> faults = new ArrayList<>();
            for (Host inside : side) {
                for (Host outside :
                        hosts.stream().filter(host -> !side.contains(host)).toList()) {
                    for (Port port : Port.values()) {
                        faults.add(inside.reject(outside, port));
                        faults.add(outside.reject(inside, port));
                        simulation
                                .network()
                                .connections(inside, outside, port)
                                .forEach(open -> open.drop(Connection.Direction.BOTH));
                        simulation
                                .network()
                                .connections(outside, inside, port)
                                .forEach(open -> open.drop(Connection.Direction.BOTH));
                    }
                }
            }
            return faults;
        }

        GroupStatus status(Member member) {
            return GroupAdmin.status(simulation, member);
        }

        boolean leads(Member member) {
            return Objects.requireNonNull(member.node())
                    .self()
                    .nodeId()
                    .equals(status(member).leader());
        }

        void assertNoQuorumAt(Member member) {
            assertThat(status(member).group()).isEqualTo(group);
            assertThat(status(member).trouble()).contains("has no quorum");
        }

        long increment(Member member) {
            return simulation.await(member.call(
                    vertx -> vertx.sharedData().getCounter("counter").compose(Counter::incrementAndGet)));
        }

        void putSession(Member member, String id) {
            simulation.await(member.call(
                    vertx -> vertx.sharedData().getAsyncMap(SESSIONS).compose(map -> map.put(id, "user"))));
        }

        @Nullable
        Object session(Member member, String id) {
            return simulation.await(member.call(
                    vertx -> vertx.sharedData().getAsyncMap(SESSIONS).compose(map -> map.get(id))));
        }

        void sleep(int seconds) {
            simulation.sleep(ofSeconds(seconds));
        }

        boolean becomesReady(Member member, int seconds) {
            return simulation.runUntil(member.ready()::succeeded, ofSeconds(seconds));
        }

        double secondsUntilReady(Member member) {
            long startNanos = simulation.nowNanos();
            assertThat(becomesReady(member, 120))
                    .as(() -> simulation.timeline().toString())
                    .isTrue();
            return (simulation.nowNanos() - startNanos) / 1e9;
        }
    }
}
