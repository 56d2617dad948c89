/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.history.History;
import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the Raft group when members crash or discover each other. */
@Tag("slow")
class GroupScenarioTest {
    private static Scenario cluster(int size, Seeds seeds) {
        return Scenario.of(1, size, seeds).startAll().sleep(10_000);
    }

    private static List<Outcome> passesWithSeveralSeeds(Scenario scenario, Checker checker) {
        return LongStream.rangeClosed(1, 3)
                .mapToObj(seed -> passes(scenario.withRandomSeed(seed), checker))
                .toList();
    }

    @Test
    void aRollingRestartFailsNoOperation() {
        Outcome outcome = passes(cluster(3, Seeds.NAME).restart(1).restart(2).restart(3), Checker.AVAILABILITY);

        assertThat(outcome.verdict(Checker.AVAILABILITY).forgiven()).isEmpty();
    }

    @Test
    void aVoterThatMissedTheBootstrapHelpsToElectTheNextLeader() {
        Scenario scenario = Scenario.of(1, 3, Seeds.TWO_NAMES)
                .start(1)
                .start(2)
                .start(3)
                .sleep(32)
                .split(2, 12_000)
                .sleep(8_000)
                .suspend(1, 40_000);

        Outcome outcome = passes(scenario, Checker.AVAILABILITY);

        assertThat(outcome.history().groups.values())
                .singleElement()
                .satisfies(
                        group -> assertThat(group.votersAt(5_000).committed()).hasSize(3));
    }

    @Test
    void theLastVoterHandsTheGroupToASeedNodeThatItDoesNotKnowYet() {
        Scenario scenario = cluster(2, Seeds.FIRST).restart(1).stop(2).awaitEnd(2);

        passesWithSeveralSeeds(scenario, Checker.LINEARIZABILITY)
                .forEach(outcome -> assertThat(outcome.history().groups).hasSize(1));
    }

    @Test
    void aMemberThatStartedWithoutItsSeedNodeCannotTakeTheGroup() {
        Scenario scenario = cluster(2, Seeds.FIRST).stop(1).awaitEnd(1).start(3).awaitReady(3);

        Outcome outcome = passes(scenario.stop(2).awaitEnd(2).start(1).sleep(10_000), Checker.LINEARIZABILITY);

        assertThat(outcome.toString()).contains("m2#1 WARNING This member leaves although consistent maps");
    }

    @Test
    void membersThatStartBehindAPartitionBootstrapNoRival() {
        Scenario scenario = cluster(3, Seeds.NAME)
                .withRandomSeed(7700901)
                .isolatePair(4, 5, 90_000)
                .start(4)
                .start(5)
                .sleep(90_000);

        assertThat(passes(scenario, Checker.LINEARIZABILITY).history().groups).hasSize(1);
    }

    @Test
    void oneOfThreeMembersMayCrash() {
        passes(cluster(3, Seeds.ALL).powerOff(1).sleep(15_000), Checker.QUORUM);
    }

    @Test
    void oneOfTwoMembersMayCrashAndRestartAtItsAddress() {
        Outcome outcome =
                passes(cluster(2, Seeds.ALL).sleep(30_000).kill(1).sleep(2_000).start(1), Checker.LINEARIZABILITY);

        assertThat(outcome.history().operations.stream()
                        .map(operation -> operation.group)
                        .filter(Objects::nonNull)
                        .distinct())
                .hasSize(2);
    }

    private static Scenario redeploymentWhileAVoterHangs() {
        return cluster(2, Seeds.FIRST)
                .kill(1)
                .start(1)
                .sleep(10_000) // the group recovers once
                .pause(2, 30_000)
                .kill(1)
                .start(1)
                .start(3)
                .sleep(45_000);
    }

    @Test
    void aMemberOfAnEarlierDeploymentLeavesTheWorkingGroupAlone() {
        passesWithSeveralSeeds(redeploymentWhileAVoterHangs().restart(2), Checker.LINEARIZABILITY)
                .forEach(outcome -> assertThat(outcome.history().recovery)
                        .extracting(History.Recovery::operatorActed)
                        .isEqualTo(History.NEVER));
    }

    @Test
    void anOperatorMakesAMemberOfAnEarlierDeploymentJoinTheWorkingGroup() {
        passes(redeploymentWhileAVoterHangs(), Checker.RECOVERY);
    }

    @Test
    void theBootstrapDoesNotWaitForRestartedMembersThatAPlainSeedNodeRemembers() {
        passesWithSeveralSeeds(
                cluster(3, Seeds.PLAIN_NODE)
                        .kill(1)
                        .kill(2)
                        .kill(3)
                        .sleep(5_000)
                        .startAll(),
                Checker.RECOVERY);
    }

    @ParameterizedTest
    @CsvSource({"KILL, false", "KILL, true", "POWER_OFF, false", "POWER_OFF, true"})
    void aCrashRightAfterACompletedStartKeepsTheQuorum(Action crash, boolean movesElsewhere) {
        for (int member = 1; member <= 3; member++) { // one of them leads
            Scenario running = cluster(3, Seeds.NAME);
            Scenario crashed = crash == Action.KILL ? running.kill(member) : running.powerOff(member);
            Scenario started = movesElsewhere ? crashed.startElsewhere(member) : crashed.start(member);

            Outcome outcome =
                    passes(started.awaitReady(member).kill(member % 3 + 1).sleep(11_000), Checker.QUORUM);

            assertThat(outcome.toString()).doesNotContain("MISSING_VOTER", "START_HELD");
        }
    }

    private static List<Double> startMillis(Outcome outcome) {
        return outcome.history().lives.stream()
                .map(life -> life.ready - life.started)
                .toList();
    }

    @Test
    void membersThatStartOneByOneAfterTheOnlySeedNodeAreReadyWithinASecond() {
        Scenario scenario = Scenario.of(1, 3, Seeds.FIRST);
        for (int member = 1; member <= 4; member++) {
            scenario = scenario.start(member).awaitReady(member).sleep(5_000);
        }

        List<Double> starts = startMillis(passes(scenario, Checker.AVAILABILITY));

        assertThat(starts.get(0)).as("the seed node waits to be found").isBetween(3_000.0, 3_100.0);
        assertThat(starts.subList(1, 4)).allMatch(millis -> millis < 1_000);
    }

    @Test
    void aStartReportsAVoterThatTheGroupDoesNotReplaceInTime() {
        Outcome outcome = passes(
                cluster(3, Seeds.ALL).blockPeerPort(3, 25_000).kill(3).start(3).awaitReady(3), Checker.RECOVERY);

        assertThat(outcome.toString()).contains("START_HELD: ", "START_HELD is resolved");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartedOnlySeedNodeBootstrapsNoSecondGroupWithANewMember(boolean losesPower) {
        Scenario running = cluster(2, Seeds.FIRST).start(3).awaitReady(3).sleep(6_000);
        Scenario crashed = losesPower ? running.powerOff(1) : running.kill(1).sleep(3_000);

        passesWithSeveralSeeds(crashed.start(1).start(4).sleep(5_000), Checker.LINEARIZABILITY)
                .forEach(outcome -> assertThat(outcome.toString()).doesNotContain("two groups"));
    }

    @Test
    void seedNodesThatRestartTogetherBootstrapNoSecondGroupBesideASurvivor() {
        Scenario scenario = cluster(3, Seeds.ALL).start(4).awaitReady(4).sleep(6_000);
        for (int seed = 1; seed <= 3; seed++) {
            scenario = scenario.stop(seed).awaitEnd(seed).sleep(2_000);
        }

        passesWithSeveralSeeds(scenario.start(1).start(2).start(3).sleep(5_000), Checker.LINEARIZABILITY)
                .forEach(outcome -> assertThat(outcome.toString()).doesNotContain("two groups"));
    }

    @Test
    void aStartWithoutAQuorumDoesNotWait() {
        Outcome outcome = passes(
                cluster(3, Seeds.NAME).kill(2).kill(3).sleep(3_000).start(2).awaitReady(2), Checker.RECOVERY);

        assertThat(startMillis(outcome).get(3)).isLessThan(1_000);
    }

    @Test
    void aCrashRightAfterACompletedStartAtALiteralSeedKeepsTheQuorum() {
        passesWithSeveralSeeds(
                cluster(3, Seeds.ALL)
                        .kill(3)
                        .start(3)
                        .awaitReady(3)
                        .sleep(100)
                        .kill(2)
                        .sleep(15_000),
                Checker.QUORUM);
    }
}
