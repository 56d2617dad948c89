/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import io.gossip.transport.QuorumRecovery;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The loss of several members at once, and the settings that are meant for it. The checkers excuse much here, so the tests ask for more. */
@Tag("slow")
class VoterLossScenarioTest {
    /** The member that stops is elected, and hands over to a leader that does not know that the blocked member is silent. */
    @Test
    void theGroupSurvivesAStopJustAfterTheLeaderWasBlocked() {
        passes(
                Scenario.of(1, 3, Seeds.PLAIN_NODE)
                        .with(Trait.NO_LIFE_LINE)
                        .with(Trait.NO_WAITS)
                        .with(Trait.AVAILABLE_RECOVERY)
                        .startAll()
                        .sleep(6_000)
                        .blockPeerPort(Scenario.LEADER, 60_000)
                        .sleep(66)
                        .stop(1)
                        .awaitEnd(1)
                        .sleep(5_000),
                Checker.QUORUM);
    }

    /** Of four members, three are voters. So with members 1 and 2, or 3 and 4, the quorum is lost. */
    private static List<Outcome> killEachHalf(Runner.Settings settings) {
        Scenario cluster = Scenario.of(1, 4, Seeds.ALL).startAll().sleep(10_000);
        return Stream.of(cluster.kill(1).kill(2), cluster.kill(3).kill(4))
                .map(scenario -> passes(Runner.run(scenario, settings), Checker.RECOVERY))
                .filter(outcome -> groups(outcome).size() > 1)
                .toList();
    }

    private static List<String> groups(Outcome outcome) {
        return outcome.history().operations.stream()
                .map(operation -> operation.group)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    private static History.Recovery recovery(Outcome outcome) {
        return Objects.requireNonNull(outcome.history().recovery);
    }

    private static void assertKeepsEarlyDataAndRaisesTokens(Outcome outcome) {
        List<Operation> counter =
                Objects.requireNonNull(outcome.history().byKey(kind -> true).get("counter-0"));
        long increments = counter.stream()
                .filter(operation -> operation.kind == Operation.Kind.COUNTER_INCREMENT)
                .count();
        assertThat(increments).isPositive();
        assertThat(counter.get(counter.size() - 1).result).isEqualTo(Long.toString(increments));
        assertThat(counter.get(counter.size() - 1).group).isNotNull();
        assertThat(outcome.history().holds.stream()
                        .filter(hold -> hold.name.equals("lock"))
                        .map(hold -> hold.token))
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void aLostQuorumFailsAllOperationsAndNamesTheRemedyUntilAnOperatorActs() {
        assertThat(killEachHalf((member, options) -> {})).isNotEmpty().allSatisfy(outcome -> {
            History.Recovery recovery = recovery(outcome);
            assertThat(recovery.operatorActed()).isLessThan(History.NEVER);
            assertThat(outcome.history().operations)
                    .filteredOn(operation -> operation.kind.isConsistent()
                            && operation.invoked > recovery.healed() + 5_000
                            && operation.returned < recovery.operatorActed())
                    .isNotEmpty()
                    .allSatisfy(operation -> assertThat(operation.failure)
                            .contains("docs/operations/recovery.md")
                            .doesNotContain("gossip group restart"));
            assertThat(recovery.trouble()).contains("quorum-recovery", "gossip group restart");
            assertKeepsEarlyDataAndRaisesTokens(outcome);
        });
    }

    @Test
    void aGroupThatPrefersAvailabilityRecoversByItself() {
        assertThat(killEachHalf((member, options) -> options.setQuorumRecovery(QuorumRecovery.AVAILABLE)))
                .isNotEmpty()
                .allSatisfy(outcome -> {
                    assertThat(recovery(outcome).trouble()).isNull();
                    assertKeepsEarlyDataAndRaisesTokens(outcome);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void aGroupInThreeZonesSurvivesTheLossOfEach(boolean isPartition) {
        Scenario scenario = Scenario.of(1, 6, Seeds.ALL).startAll().sleep(20_000);
        for (int first = 1; first < 6; first += 2) {
            scenario = isPartition
                    ? scenario.isolatePair(first, first + 1, 20_000).sleep(45_000)
                    : scenario.kill(first)
                            .kill(first + 1)
                            .sleep(20_000)
                            .startAll()
                            .sleep(20_000);
        }

        // Neighbouring addresses share a zone, so that choosing voters by address does not spread them by accident.
        Outcome outcome = passes(
                Runner.run(scenario, (member, options) -> options.setZone("zone-" + (member - 1) / 2)),
                Checker.LINEARIZABILITY);

        assertThat(groups(outcome)).hasSize(1);
        double[] successes = outcome.history().operations.stream()
                .filter(operation -> operation.kind.isConsistent() && operation.hasSucceeded())
                .mapToDouble(operation -> operation.returned)
                .sorted()
                .toArray();
        assertThat(IntStream.range(1, successes.length).mapToObj(index -> successes[index] - successes[index - 1]))
                .as("the milliseconds without a success")
                .allMatch(gap -> gap < 10_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoMembersThatCrashInTurnLoseNothing(boolean hasFixedIds) {
        Scenario scenario = Scenario.of(1, 2, Seeds.ALL).startAll().sleep(35_000);
        for (int member : List.of(1, 2, 2, 1)) {
            scenario = scenario.kill(member).sleep(1_000).start(member).sleep(35_000);
        }

        Outcome outcome = passes(
                Runner.run(scenario, (member, options) -> options.setNodeId(hasFixedIds ? "replica-" + member : null)),
                Checker.LINEARIZABILITY);

        assertThat(groups(outcome)).hasSize(5);
        assertThat(List.of(Checker.LINEARIZABILITY, Checker.SUCCESSION, Checker.RECOVERY))
                .allMatch(checker -> outcome.verdict(checker).exempt() == 0);
    }

    @Test
    void theGroupSurvivesALeaveAfterTheLossOfAMachine() {
        Scenario scenario = Scenario.of(1, 3, Seeds.ALL)
                .startAll()
                .sleep(10_000)
                .powerOff(3)
                .sleep(40_000);

        Outcome outcome = passes(scenario.stop(1).awaitEnd(1).sleep(40_000), Checker.AVAILABILITY);

        assertThat(groups(outcome)).hasSize(1);
    }

    @Test
    void theGroupSurvivesALeaveWhileThePeerPortOfAVoterIsBlocked() {
        Scenario scenario = Scenario.of(1, 3, Seeds.ALL)
                .startAll()
                .sleep(10_000)
                .blockPeerPort(3, 45_000)
                .sleep(25_000);

        Outcome outcome = passes(scenario.stop(1).awaitEnd(1).sleep(60_000), Checker.AVAILABILITY);
        assertThat(outcome.history().lives.get(0).ended
                        - outcome.history().lives.get(0).leaving)
                .isLessThan(3_000);

        assertThat(groups(outcome)).hasSize(1);
    }

    /** With these seeds, the voter that returns wins the election. */
    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void aVoterThatMissedTheBeginningOfAStopTakesTheVoteInTime(long randomSeed, boolean isPaused) {
        Scenario crashed =
                Scenario.of(randomSeed, 3, Seeds.ALL).startAll().sleep(9_800).powerOff(2);
        Scenario absent = isPaused ? crashed.pause(3, 20_000) : crashed.isolate(3, 20_000);

        Outcome outcome = passes(absent.sleep(500).stop(1).awaitEnd(1).sleep(5_000), Checker.QUORUM);

        assertThat(outcome.history().groups).hasSize(1);
    }

    /** With this seed, the voter that was cut off wins the last election. The kill applies only if the stop takes 30 s. */
    @Test
    void aVoterRemembersAStopWhileItIsCutOff() {
        Scenario stopping =
                Scenario.of(4, 3, Seeds.ALL).startAll().sleep(9_800).powerOff(2).stop(1);
        Scenario elected = stopping.sleep(10_000).isolate(3, 5_000).sleep(7_000).pause(1, 1_500);

        Outcome outcome = passes(Runner.run(elected.sleep(13_000).kill(1).sleep(5_000)), Checker.QUORUM);

        assertThat(outcome.history().groups).hasSize(1);
    }
}
