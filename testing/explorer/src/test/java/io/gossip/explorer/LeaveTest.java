/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a stopping member waits for, and whom it does not. */
@Tag("slow")
class LeaveTest {
    private static List<Member> cluster(Simulation simulation, int size, GossipNodeOptions options) {
        List<Host> hosts = IntStream.range(0, size)
                .mapToObj(i -> simulation.addHost("m" + i))
                .toList();
        options.setSeedNodes(hosts.stream().map(Host::gossipAddress).toList());
        List<Member> members = hosts.stream().map(host -> host.start(options)).toList();
        members.forEach(member -> simulation.await(member.ready()));
        simulation.sleep(ofSeconds(10));
        return members;
    }

    /** {@return voters whose counter is 1} */
    private static List<Member> voters(Simulation simulation, int size) {
        List<Member> members = cluster(simulation, size, new GossipNodeOptions().setExpectedMembers(size));
        simulation.await(increment(members.get(0)));
        return members;
    }

    private static Future<Long> increment(Member member) {
        return member.call(vertx -> vertx.sharedData().getCounter("invoice").compose(Counter::incrementAndGet));
    }

    private static Future<Void> logIn(Member member) {
        return logIn(member, "alice");
    }

    private static Future<Void> logIn(Member member, String user) {
        return member.call(vertx ->
                vertx.sharedData().getAsyncMap("vertx-web.sessions").compose(map -> map.put(user, "logged in")));
    }

    private static Future<Integer> sessions(Member member) {
        return member.call(
                vertx -> vertx.sharedData().getAsyncMap("vertx-web.sessions").compose(AsyncMap::size));
    }

    private static Fault isolate(Simulation simulation, Member member) {
        return simulation.network().partition(List.of(member.host()));
    }

    private static Duration timeToStop(Simulation simulation, List<Member> members) {
        long startNanos = simulation.nowNanos();
        simulation.await(Future.all(members.stream().map(Member::stop).toList()));
        return Duration.ofNanos(simulation.nowNanos() - startNanos);
    }

    @ParameterizedTest(name = "silent for {0} s before the stop")
    @ValueSource(ints = {0, 20, 59})
    void aVoterWaitsForASilentOneThatReturns(int seconds) {
        Simulation.run(1, simulation -> {
            List<Member> members = voters(simulation, 2);
            isolate(simulation, members.get(1)).endAfter(ofSeconds(seconds + 12));
            simulation.sleep(ofSeconds(seconds));

            simulation.await(members.get(0).stop());

            assertThat(simulation.await(increment(members.get(1)))).isEqualTo(2);
            assertThat(simulation.timeline().toString())
                    .containsOnlyOnce("delays its stop")
                    .doesNotContain("leaves although");
        });
    }

    @Test
    void aPauseDoesNotUseUpTheWaitOfAVoter() {
        Simulation.run(1, simulation -> {
            List<Member> members = voters(simulation, 2);
            isolate(simulation, members.get(1)).endAfter(ofSeconds(35));
            Future<Void> stopped = members.get(0).stop();
            simulation.sleep(ofSeconds(2));

            members.get(0).pause().endAfter(ofSeconds(30));
            simulation.await(stopped);

            assertThat(simulation.await(increment(members.get(1)))).isEqualTo(2);
        });
    }

    @ParameterizedTest(name = "only the node is closed: {0}")
    @ValueSource(booleans = {true, false})
    void aVoterWithSessionsGivesUpWithinThirtySecondsAndWarns(boolean closesNode) {
        Simulation.run(1, simulation -> {
            List<Member> members = voters(simulation, 2);
            Member leaving = members.get(0);
            simulation.await(logIn(leaving));
            members.get(1).host().powerOff();
            long startNanos = simulation.nowNanos();

            simulation.await(
                    closesNode
                            ? leaving.call(vertx -> Objects.requireNonNull(
                                            leaving.manager().node())
                                    .close())
                            : leaving.stop());

            assertThat(Duration.ofNanos(simulation.nowNanos() - startNanos)).isBetween(ofSeconds(25), ofSeconds(30));
            assertThat(simulation.timeline().toString())
                    .contains("consistent maps and counters may be lost", "map entries may be lost");
        });
    }

    @ParameterizedTest(name = "the crash is confirmed: {0}")
    @ValueSource(booleans = {true, false})
    void aVoterDoesNotWaitForAQuorumThatHasCrashedOrWasLostLongAgo(boolean isConfirmed) {
        Simulation.run(1, simulation -> {
            List<Member> members = voters(simulation, 3);
            if (isConfirmed) { // the last copy of a session waits for lost machines
                simulation.await(logIn(members.get(0)));
            }
            members.subList(1, 3)
                    .forEach(
                            isConfirmed ? Member::kill : member -> member.host().powerOff());
            simulation.sleep(ofSeconds(isConfirmed ? 4 : 90));

            assertThat(timeToStop(simulation, members.subList(0, 1))).isLessThan(ofSeconds(2));
        });
    }

    @ParameterizedTest
    @CsvSource({"false, 2", "true, 5"})
    void membersThatAllStopDoNotWaitForEachOther(boolean isPeerPortBlocked, int limitSeconds) {
        Simulation.run(1, simulation -> {
            List<Member> members = voters(simulation, 3);
            simulation.await(logIn(members.get(0)));
            if (isPeerPortBlocked) {
                members.forEach(member -> member.host().block(Port.PEER));
            }

            assertThat(timeToStop(simulation, members)).isLessThan(ofSeconds(limitSeconds));
        });
    }

    @ParameterizedTest(name = "{0} were killed just before")
    @CsvSource({"0, 2", "1, 5", "2, 5"})
    void membersThatStopInTurnEndQuickly(int killed, int limitSeconds) {
        Simulation.run(1, simulation -> {
            List<Member> members = voters(simulation, 3);
            simulation.await(logIn(members.get(0)));
            members.subList(0, killed).forEach(Member::kill);

            for (Member member : members.subList(killed, 3)) {
                assertThat(timeToStop(simulation, List.of(member))).isLessThan(ofSeconds(limitSeconds));
            }
        });
    }

    @ParameterizedTest(name = "silent for {0} s before the stop")
    @ValueSource(ints = {36, 59})
    void theMapsUseTheirWholeLimitForASilentMember(int seconds) {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, new GossipNodeOptions());
            isolate(simulation, members.get(1)).endAfter(ofSeconds(seconds + 18));
            simulation.sleep(ofSeconds(seconds));
            simulation.await(logIn(members.get(0)));

            simulation.await(members.get(0).stop());

            assertThat(simulation.await(sessions(members.get(1)))).isOne();
            assertThat(simulation.timeline().toString()).containsOnlyOnce("delays its stop");
        });
    }

    @Test
    void leavingFailsWhenNoOtherMemberHasTheWrites() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, new GossipNodeOptions().setPhiThreshold(1_000));
            Member leaving = members.get(0);
            simulation.await(sessions(leaving)); // with a lease, the write begins at once
            members.get(1).pause();
            Future<Void> write = logIn(leaving);
            simulation.sleep(ofMillis(10));

            Future<Void> left = leaving.call(vertx -> Future.future(leaving.manager()::leave));
            simulation.await(left::isComplete);

            assertThat(left.cause()).isInstanceOf(TimeoutException.class);
            assertThat(write.cause()).isInstanceOf(TimeoutException.class);
        });
    }

    @Test
    void aRestartedSeedAndALeavingMemberKeepTheSessionsOfBoth() {
        Simulation.run(1, simulation -> {
            Host seedHost = simulation.addHost("seed");
            GossipNodeOptions options = new GossipNodeOptions().addSeedNode(seedHost.gossipAddress());
            Member seed = seedHost.start(options);
            Member other = simulation.addHost("other").start(options);
            simulation.sleep(ofSeconds(10));
            simulation.await(seed.stop());
            simulation.await(logIn(other, "bob"));
            Fault partition = simulation.network().partition(List.of(seedHost));
            Member restarted = seedHost.start(new GossipNodeOptions().setListenAddress(seedHost.gossipAddress()));
            simulation.await(restarted.ready());
            simulation.await(logIn(restarted));
            assertThat(simulation.await(sessions(restarted))).isOne();

            partition.end();
            simulation.await(other.stop());

            assertThat(simulation.await(sessions(restarted))).isEqualTo(2);
        });
    }

    @ParameterizedTest(name = "with a counter: {0}")
    @ValueSource(booleans = {true, false})
    void theLastCopyWaitsForItsOnlySeedAndMeetsItsSuccessorThere(boolean hasCounter) {
        Simulation.run(20031, simulation -> {
            Host seed = simulation.addHost("seed");
            simulation.await(seed.startNode(new GossipNodeOptions().setListenAddress(seed.gossipAddress()))
                    .ready());
            GossipNodeOptions options =
                    new GossipNodeOptions().addSeedNode(seed.gossipAddress()).setExpectedMembers(2);
            Member last = lastOfTwo(simulation, options);
            simulation.await(hasCounter ? increment(last).<Void>mapEmpty() : logIn(last));
            isolate(simulation, last).endAfter(ofSeconds(32));
            Member successor = simulation.addHost("successor").start(options);
            simulation.sleep(ofSeconds(20));

            simulation.await(last.stop());

            simulation.await(successor.ready());
            if (hasCounter) {
                assertThat(simulation.await(increment(successor))).isEqualTo(2);
            } else {
                assertThat(simulation.await(sessions(successor))).isOne();
            }
        });
    }

    private static Member lastOfTwo(Simulation simulation, GossipNodeOptions options) {
        Member first = simulation.addHost("first").start(options);
        Member last = simulation.addHost("last").start(options);
        simulation.sleep(ofSeconds(10));
        simulation.await(first.stop());
        return last;
    }

    @ParameterizedTest(name = "its host is down: {0}")
    @CsvSource({"false, 0, 2", "true, 25, 30"})
    void theLastCopyWaitsForAnUnusedSeedOnlyIfItsHostIsSilent(boolean isDown, int minSeconds, int maxSeconds) {
        Simulation.run(1, simulation -> {
            Host unused = simulation.addHost("unused");
            if (isDown) {
                unused.powerOff();
            }
            Member only = simulation.addHost("only").start(new GossipNodeOptions().addSeedNode(unused.gossipAddress()));
            simulation.await(only.ready());
            simulation.await(logIn(only));

            assertThat(timeToStop(simulation, List.of(only))).isBetween(ofSeconds(minSeconds), ofSeconds(maxSeconds));
        });
    }

    @Test
    void theLastCopyDoesNotWaitForASeedThatHasLeftWithItsHost() {
        Simulation.run(1, simulation -> {
            List<Member> members = voters(simulation, 2);
            simulation.await(logIn(members.get(0)));
            simulation.await(members.get(1).stop());
            members.get(1).host().powerOff();

            assertThat(timeToStop(simulation, members.subList(0, 1))).isLessThan(ofSeconds(2));
        });
    }

    @ParameterizedTest(name = "the heir uses consistent data: {0}")
    @ValueSource(booleans = {true, false})
    void theLastVoterServesWhileItWaitsForAnHeir(boolean canVote) {
        Fleet.runWithBothDefaults(40293, fleet -> {
            Simulation simulation = fleet.simulation;
            fleet.options.setExpectedMembers(2);
            fleet.start(2, 1);
            Member last = fleet.data.get(0);
            fleet.increment(last);
            simulation.await(logIn(last));
            simulation.await(fleet.data.get(1).stop());
            Host host = fleet.newHost("heir");
            simulation.network().delay(host, ofMillis(20));
            Member heir = host.start(new GossipNodeOptions(fleet.options).setExpectedMembers(canVote ? 2 : null));
            simulation.await(() -> last.manager().getNodes().size() == 3);
            if (!canVote) {
                simulation.await(heir.ready());
            }
            heir.pause().endAfter(ofSeconds(15));

            Future<Void> stopped = last.stop();
            simulation.sleep(ofSeconds(5));

            assertThat(fleet.increment(fleet.workers.get(0))).isEqualTo(2);
            simulation.await(stopped);
            simulation.await(heir.ready());
            assertThat(simulation.await(sessions(heir))).isOne();
            if (canVote) {
                assertThat(fleet.increment(heir)).isEqualTo(3);
            }
        });
    }

    /** Two members have a session, and leave. The third lacks it, and returns 3 s later. */
    private static void assertTheThirdInherits(Simulation simulation, BiFunction<Member, Member, Future<?>> leave) {
        List<Member> members = cluster(simulation, 3, new GossipNodeOptions());
        Fault partition = isolate(simulation, members.get(2));
        simulation.sleep(ofSeconds(20));
        simulation.await(logIn(members.get(0)));
        simulation.sleep(ofSeconds(1));
        partition.endAfter(ofSeconds(3));

        simulation.await(leave.apply(members.get(0), members.get(1)));

        assertThat(simulation.await(sessions(members.get(2)))).isOne();
    }

    @Test
    void twoLeavingMembersDoNotHandOverToEachOther() {
        Simulation.run(
                1,
                simulation -> assertTheThirdInherits(simulation, (first, second) -> {
                    simulation.network().delay(first.host(), ofMillis(30));
                    return Future.all(first.stop(), second.stop());
                }));
    }
}
