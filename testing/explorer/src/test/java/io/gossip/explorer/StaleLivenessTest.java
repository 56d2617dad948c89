/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.RandomScenario;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that has missed the end of another one, in a pause or behind a partition, does not take it for live. */
@Tag("slow")
class StaleLivenessTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aResumedMemberSoonFindsTheMachineThatWasLostMeanwhile(boolean hasLifeLine) {
        Simulation.run(1, simulation -> {
            List<Member> members = start(simulation, 5, hasLifeLine);
            NodeIdentity lost = node(members.get(3)).self();
            members.get(1).pause().endAfter(ofSeconds(30));
            simulation.sleep(ofSeconds(3));
            members.get(3).host().powerOff();
            simulation.sleep(ofMillis(27_000 + 2_500));

            assertThat(live(simulation, members.get(1))).hasSize(4).doesNotContain(lost);
        });
    }

    /** The restarted member has the lower generation, and is declared dead in a partition before its predecessor is. */
    @Test
    void anUndetectedCrashDoesNotProveTheEndOfASuccessorWhoseClockWasSetBack() {
        passes(Runner.run(RandomScenario.of(460_568_955_452_013L, true)), Checker.CERTAIN_ENDS);
    }

    /** A member of each side acknowledges the join, and neither counts more members than the newcomer has met. */
    @Test
    void aMemberThatStartsAsAPartitionHealsWaitsForBothSides() {
        passes(Runner.run(RandomScenario.of(460_568_955_452_361L, true)), Checker.READ_YOUR_WRITES);
    }

    @Test
    void aResumedMemberWithoutALifeLineSendsNoRequestsToALostWorker() {
        passes(
                Scenario.of(1, 3, Seeds.NAME)
                        .with(Trait.NO_LIFE_LINE)
                        .startAll()
                        .start(901)
                        .sleep(5_000)
                        .pause(2, 30_000)
                        .powerOff(901)
                        .sleep(40_000),
                Checker.AVAILABILITY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aYoungMemberSendsNoRequestsToTheWorkersThatWereLostDuringItsPause(boolean hasDefaults) {
        Scenario cluster = Scenario.of(2, 5, Seeds.FIRST);
        passes(
                (hasDefaults ? cluster : cluster.with(Trait.NO_TOLERANCE))
                        .startAll()
                        .start(901)
                        .start(902)
                        .start(903)
                        .sleep(6_000)
                        .kill(2)
                        .startElsewhere(2)
                        .awaitReady(2)
                        .sleep(5_000)
                        .pause(2, 98_000)
                        .sleep(11_000)
                        .powerOff(901)
                        .powerOff(903)
                        .sleep(100_000),
                Checker.AVAILABILITY);
    }

    @Test
    void theLastHeartbeatsOfAMemberThatEndedYoungAttractNoRequestsAfterAPartition() {
        Scenario scenario = Scenario.of(7, 3, Seeds.ALL)
                .withoutConsistentData()
                .startAll()
                .start(4)
                .awaitReady(4)
                .sleep(2_000)
                .isolate(1, 60_000)
                .sleep(2_000)
                .isolate(2, 58_300)
                .split(4, 58_000)
                .sleep(1_000)
                .isolate(3, 57_600)
                .powerOff(4)
                .start(5)
                .sleep(70_000);

        History history = passes(scenario, Checker.AVAILABILITY).history();

        assertThat(history.operations)
                .filteredOn(request ->
                        request.life.equals(history.lives.get(4)) && request.kind == Operation.Kind.KEYED_REQUEST)
                .isNotEmpty()
                .noneMatch(request -> history.lives.get(3).nodeId.equals(request.owner));
    }

    @Test
    void membersThatResumeOneAfterTheOtherStayLive() {
        Simulation.run(1, simulation -> {
            List<Member> members = start(simulation, 4, true);
            members.subList(0, 3).forEach(member -> member.pause().endAfter(ofSeconds(30)));
            members.get(3).pause();
            simulation.sleep(ofSeconds(33));

            assertThat(live(simulation, members.get(1))).hasSize(4);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void aMemberThatEndedBehindAPartitionIsNotRevivedByItsLastHeartbeats(int gapSeconds) {
        Simulation.run(1, simulation -> {
            List<Member> members = start(simulation, 8, true);
            NodeIdentity lost = node(members.get(7)).self();
            // Each of three sides ends up with another last heartbeat.
            Fault first = simulation
                    .network()
                    .partition(members.subList(0, 4).stream().map(Member::host).toList());
            simulation.sleep(ofSeconds(15));
            Fault second = simulation
                    .network()
                    .partition(List.of(members.get(6).host(), members.get(7).host()));
            simulation.sleep(ofSeconds(15));
            members.get(7).host().powerOff();
            simulation.sleep(ofSeconds(40));
            first.end();
            second.endAfter(ofSeconds(gapSeconds));

            List<Member> running = members.subList(0, 7);
            for (int round = 0; round < 15; round++) {
                simulation.sleep(ofSeconds(1));
                running.forEach(member -> assertThat(live(simulation, member)).doesNotContain(lost));
            }
            running.forEach(member -> assertThat(live(simulation, member)).hasSize(7));
        });
    }

    @Test
    void aNewMemberDoesNotTakeTheLastHeartbeatsOfAnEndedOneForSignsOfLife() {
        Simulation.run(1, simulation -> {
            List<Member> members = start(simulation, 5, true);
            NodeIdentity lost = node(members.get(4)).self();
            GossipNodeOptions options = new GossipNodeOptions();
            // Each survivor ends up with another last heartbeat.
            List<Fault> partitions = new ArrayList<>();
            for (Member survivor : members.subList(0, 4)) {
                options.addSeedNode(survivor.host().gossipAddress());
                partitions.add(simulation.network().partition(List.of(survivor.host())));
                simulation.sleep(ofSeconds(5));
            }
            members.get(4).host().powerOff();
            simulation.sleep(ofSeconds(30));

            Member joiner = simulation.addHost("joiner").startNode(options);
            for (Fault partition : partitions) {
                partition.end();
                simulation.sleep(ofSeconds(2));
                assertThat(live(simulation, joiner)).doesNotContain(lost);
            }
            simulation.sleep(ofSeconds(3));
            assertThat(live(simulation, joiner)).hasSize(5).doesNotContain(lost);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aMemberThatCameAndWentDuringThePauseOfASeedNodeIsNotLiveForLaterOnes(int seed) {
        Simulation.run(seed, simulation -> {
            List<Member> members = start(simulation, 3, false);
            Host paused = members.get(0).host();
            Host brief = simulation.addHost("brief");
            Fault pause = members.get(0).pause();
            simulation.network().cut(paused, brief);
            Member lost = brief.startNode(seededBy(members.get(1).host()));
            simulation.sleep(ofSeconds(5));
            NodeIdentity identity = node(lost).self();
            brief.powerOff();
            simulation.sleep(ofSeconds(2));
            pause.end();
            simulation.sleep(ofSeconds(60));

            Member joiner = simulation.addHost("joiner").startNode(seededBy(paused));
            simulation.sleep(ofSeconds(3));

            assertThat(live(simulation, joiner)).doesNotContain(identity).hasSize(4);
        });
    }

    /** Its heartbeats look like the last ones of an earlier run, because its predecessor has the greater generation. */
    @ParameterizedTest
    @EnumSource
    void aMemberWhoseClockWasSetBackIsLiveAsSoonAsTheOthersAfterAPartition(ProtocolChoice protocol) {
        Simulation.run(1, simulation -> {
            Host seed = simulation.addHost("seed");
            Host skewed = simulation.addHost("skewed");
            GossipNodeOptions options = seededBy(seed).setProtocolVersion(protocol);
            NodeIdentity ordinary = node(started(simulation, seed, options)).self();
            Member observer = started(simulation, simulation.addHost("observer"), options);
            Fault jump = skewed.jumpClock(ofHours(1));
            simulation.await(started(simulation, skewed, options).stop());
            jump.end();
            NodeIdentity setBack = node(started(simulation, skewed, options)).self();
            Fault partition = simulation.network().partition(List.of(observer.host()));
            simulation.sleep(ofSeconds(30));
            assertThat(live(simulation, observer)).hasSize(1);

            partition.end();
            simulation.sleep(ofSeconds(2));

            assertThat(live(simulation, observer)).containsOnly(node(observer).self(), ordinary, setBack);
        });
    }

    private static Member started(Simulation simulation, Host host, GossipNodeOptions options) {
        Member member = host.startNode(options);
        simulation.sleep(ofSeconds(15));
        return member;
    }

    private static GossipNodeOptions seededBy(Host seed) {
        return new GossipNodeOptions().setLifeLine(false).addSeedNode(seed.gossipAddress());
    }

    private static List<Member> start(Simulation simulation, int size, boolean hasLifeLine) {
        List<Host> hosts = IntStream.range(0, size)
                .mapToObj(number -> simulation.addHost("m" + number))
                .toList();
        GossipNodeOptions options = new GossipNodeOptions()
                .setLifeLine(hasLifeLine)
                .addSeedNode(hosts.get(0).gossipAddress());
        List<Member> members =
                hosts.stream().map(host -> host.startNode(options)).toList();
        simulation.sleep(ofSeconds(30));
        return members;
    }

    private static GossipNode node(Member member) {
        return Objects.requireNonNull(member.node());
    }

    private static List<NodeIdentity> live(Simulation simulation, Member observer) {
        return simulation.await(observer.call(vertx -> node(observer).liveNodes()));
    }
}
