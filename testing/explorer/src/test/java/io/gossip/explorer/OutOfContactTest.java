/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Ports;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.ext.web.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Joins, reads after a pause and the lagging report, beside a member that serves although gossip does not show it. */
@Tag("slow")
class OutOfContactTest {
    private static List<Member> cluster(Simulation simulation, int size, GossipNodeOptions options) {
        List<Host> hosts = IntStream.range(0, size)
                .mapToObj(i -> simulation.addHost("m" + i))
                .toList();
        options.addSeedNode(hosts.get(0).gossipAddress());
        List<Member> members = hosts.stream().map(host -> host.start(options)).toList();
        simulation.sleep(ofSeconds(15));
        simulation.await(call(members.get(0), map -> map.put("session", "old")));
        return members;
    }

    private static <T extends @Nullable Object> Future<T> call(
            Member member, Function<AsyncMap<String, String>, Future<T>> operation) {
        return member.call(
                vertx -> vertx.sharedData().<String, String>getAsyncMap("map").compose(operation));
    }

    private static boolean sees(Member observer, Member other) {
        return observer.reachable().contains(other.manager().getNodeId());
    }

    private static List<String> lagging(Member writer) {
        return Ports.manager(requireNonNull(writer.node()))
                .orElseThrow()
                .summary()
                .laggingMembers();
    }

    private static void assertReportsAsLagging(Member writer, Member other) {
        assertThat(lagging(writer))
                .containsExactly(requireNonNull(other.node()).self().nodeId());
    }

    /** A block of gossip alone leaves the connection of the maps open. */
    @ParameterizedTest
    @CsvSource({"false, 20", "false, 90", "true, 20"})
    void aResumedMemberCatchesUpWithOneThatItTookForDead(boolean isOnlyGossip, int seconds) {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, new GossipNodeOptions());
            Member reader = members.get(1);
            Fault fault = isOnlyGossip
                    ? reader.host().block(Port.GOSSIP)
                    : simulation.network().partition(List.of(reader.host()));
            simulation.sleep(ofSeconds(seconds));
            assertThat(sees(reader, members.get(0))).isFalse();

            Fault pause = reader.pause();
            fault.end();
            simulation.network().delay(reader.host(), ofMillis(40));
            simulation.sleep(ofSeconds(3));
            simulation.await(call(members.get(0), map -> map.put("session", "new")));
            Future<String> read = call(reader, map -> map.get("session"));
            pause.end();

            assertThat(simulation.await(read))
                    .as(simulation.timeline()::toString)
                    .isEqualTo("new");
        });
    }

    @ParameterizedTest
    @CsvSource({"20, 1300", "90, 300"})
    void aLostMachineDelaysAResumedMemberByASecondAndTheMajorityOnlyForAMinute(int seconds, int limitMillis) {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, new GossipNodeOptions());
            members.get(2).host().powerOff();
            simulation.sleep(ofSeconds(seconds));
            Fault pause = members.get(1).pause();
            simulation.sleep(ofSeconds(2));

            Future<String> read = call(members.get(1), map -> map.get("session"));
            pause.end();

            assertThat(simulation.runUntil(read::succeeded, ofMillis(limitMillis)))
                    .isTrue();
        });
    }

    /** A known limit: the only seed node waits only 3 s to be found. */
    @Test
    void aClearAtASeedNodeThatHasNotBeenFoundYetLeavesTheEntriesOfOthers() {
        Simulation.run(1, simulation -> {
            GossipNodeOptions options = new GossipNodeOptions();
            Member former = cluster(simulation, 2, options).get(0);
            former.stop();
            simulation.sleep(ofMillis(5_500));
            Fault partition = simulation.network().partition(List.of(former.host()));
            Member seed = former.host()
                    .start(new GossipNodeOptions()
                            .setListenAddress(former.host().gossipAddress()));
            simulation.await(seed.ready());
            assertThat(seed.manager().getNodes()).hasSize(1);

            Future<Void> cleared = call(seed, AsyncMap::clear);
            partition.end();
            simulation.await(cleared);
            simulation.sleep(ofSeconds(5));

            Future<String> read = call(seed, map -> map.get("session"));
            assertThat(simulation.await(read)).isEqualTo("old");
        });
    }

    /** A known limit: a third member that reaches both does not report their conflict. */
    @Test
    void ofTwoMembersWithoutAConnectionTheLaterChangeOfAnAttributeWins() {
        Shop.run(Shop.Kind.EVENTUAL, shop -> {
            String id = shop.logIn(Shop.HOUR);
            Session earlier = shop.load(0, id).put("user", "earlier");
            Session later = shop.load(1, id).put("user", "later");
            shop.simulation
                    .network()
                    .partition(
                            List.of(shop.member(0).host()),
                            List.of(shop.member(2).host()))
                    .endAfter(ofSeconds(3));

            Future<Void> first = shop.flush(0, earlier);
            shop.sleep(10);
            shop.simulation.await(Future.all(first, shop.flush(1, later)));
            assertReportsAsLagging(shop.member(1), shop.member(0));
            shop.sleep(10_000);

            assertThat(shop.copies(id)).extracting(copy -> copy.get("user")).containsExactly("later", "later", "later");
        });
    }

    @Test
    void theSurvivorOfTwoServesBetweenFrequentPauses() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, new GossipNodeOptions());
            Member survivor = members.get(0);
            members.get(1).host().powerOff();
            simulation.sleep(ofSeconds(90));
            survivor.pause().endAfter(ofMillis(900));
            Future<String> read = call(survivor, map -> map.get("session"));

            while (!read.isComplete()) {
                simulation.sleep(ofMillis(1_400));
                survivor.pause().endAfter(ofMillis(900));
            }

            assertThat(simulation.await(read)).isEqualTo("old");
        });
    }

    @Test
    void resumedMembersSoonStopRoutingToAWorkerThatWasLostMeanwhile() {
        Scenario scenario = Scenario.of(1, 2, Seeds.NAME)
                .with(Trait.FULL_WORKLOAD)
                .withoutConsistentData()
                .startAll()
                .start(Scenario.FIRST_WORKER)
                .awaitReady(Scenario.FIRST_WORKER)
                .sleep(3_000)
                .stallNode(1, 40_000)
                .stallNode(2, 40_000)
                .sleep(1_000)
                .powerOff(Scenario.FIRST_WORKER);

        Expect.passes(scenario, Checker.AVAILABILITY);
    }

    @Test
    void aMemberThatCompletedItsJoinBehindAPartitionIsLaggingAsSoonAsItIsBack() {
        Simulation.run(1, simulation -> {
            GossipNodeOptions options = new GossipNodeOptions();
            Member writer = cluster(simulation, 1, options).get(0);
            Host host = simulation.addHost("joiner");
            writer.host().block(Port.PEER);
            host.block(Port.PEER);
            Member joiner = host.start(options);
            simulation.sleep(ofSeconds(1));
            Host neighbour = simulation.addHost("neighbour"); // a member that hears nobody stops its heartbeat
            Fault partition = simulation.network().partition(List.of(host, neighbour));
            neighbour.startNode(new GossipNodeOptions().addSeedNode(host.gossipAddress()));
            simulation.await(joiner.ready());
            simulation.await(() -> !sees(writer, joiner));

            // Its heartbeats arrive, but no request for its keys does.
            simulation.network().cut(writer.host(), host);
            simulation.network().cut(writer.host(), neighbour);
            partition.end();
            simulation.await(() -> sees(writer, joiner));
            simulation.sleep(ofMillis(200));

            assertReportsAsLagging(writer, joiner);
        });
    }

    @Test
    void aServingMemberWhoseKeysDoNotArriveIsLagging() {
        Simulation.run(1, simulation -> {
            GossipNodeOptions options = new GossipNodeOptions().setPhiThreshold(1_000);
            List<Member> members = cluster(simulation, 2, options);
            Member writer = members.get(1);
            Host host = simulation.addHost("joiner");
            Fault deaf = host.block(Port.GOSSIP);
            Member joiner = host.start(new GossipNodeOptions(options)
                    .addSeedNode(writer.host().gossipAddress())
                    .setStartHold(StartHold.OFF));
            simulation.await(joiner.ready());

            writer.host().block(Port.GOSSIP);
            deaf.end();
            simulation.await(() -> sees(joiner, writer));
            simulation.sleep(ofSeconds(3));

            assertThat(sees(writer, joiner)).isFalse();
            assertReportsAsLagging(writer, joiner);
        });
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aLiveMemberWithoutKeysIsLaggingUntilItHasResponded(boolean isRelayed) {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 2, new GossipNodeOptions());
            Member writer = members.get(0);
            Host host = simulation.addHost("deaf");
            Host neighbour = simulation.addHost("neighbour"); // a member that hears nobody stops its heartbeat
            List<Fault> cuts = new ArrayList<>();
            for (Member member : members) {
                cuts.add(simulation.network().cut(member.host(), host));
                cuts.add(simulation.network().cut(member.host(), neighbour));
            }
            GossipNodeOptions options = new GossipNodeOptions()
                    .addSeedNode(members.get(isRelayed ? 1 : 0).host().gossipAddress());
            Member deaf = host.start(options);
            neighbour.startNode(new GossipNodeOptions().addSeedNode(host.gossipAddress()));
            simulation.sleep(ofSeconds(20));
            assertThat(lagging(writer))
                    .as(simulation.timeline()::toString)
                    .contains(requireNonNull(deaf.node()).self().nodeId());

            cuts.forEach(Fault::end);
            simulation.sleep(ofSeconds(5));
            assertThat(lagging(writer)).isEmpty();
        });
    }

    @Test
    void membersThatJoinTogetherWaitForAServingOneThatIsSilentForTwoSeconds() {
        Simulation.run(1, simulation -> {
            GossipNodeOptions options = new GossipNodeOptions().setLifeLine(false);
            List<Member> serving = cluster(simulation, 2, options);
            serving.get(1).pause().endAfter(ofMillis(2_800));
            simulation.sleep(ofMillis(100));
            Member joiner = simulation.addHost("first").start(options);
            simulation.sleep(ofMillis(50));

            serving.get(0).host().block(Port.GOSSIP).endAfter(ofMillis(2_650)); // it never counts the second joiner
            simulation
                    .addHost("second")
                    .start(new GossipNodeOptions(options)
                            .addSeedNode(joiner.host().gossipAddress()));
            simulation.await(joiner.ready());

            assertThat(sees(joiner, serving.get(1))).isTrue();
        });
    }
}
