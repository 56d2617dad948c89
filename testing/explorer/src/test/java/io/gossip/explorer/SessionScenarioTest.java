/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.run.Outcome;
import io.gossip.explorer.run.Runner;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests web sessions while members start and stop. */
@Tag("slow")
class SessionScenarioTest {
    private static Scenario cluster(int size, Seeds seeds) {
        return cluster(1, size, seeds);
    }

    private static Scenario cluster(long randomSeed, int size, Seeds seeds) {
        return Scenario.of(randomSeed, size, seeds).withoutConsistentData().startAll();
    }

    /** {@return the first process of a member} */
    private static Life life(Outcome outcome, int member) {
        return outcome.history().lives.stream()
                .filter(life -> life.member == member)
                .findFirst()
                .orElseThrow();
    }

    /** The checker excuses a loss if nobody was ready or if it was reported. */
    private static void assertNothingIsLost(Outcome outcome) {
        assertThat(outcome.exemptions()).as(outcome::toString).doesNotContain(Reason.NOBODY_STAYED);
        assertThat(outcome.history().lives).as(outcome::toString).noneMatch(life -> life.hasReportedLoss);
    }

    private static double startMillis(Life life) {
        return life.ready - life.started;
    }

    @Test
    void membersThatStartWhileTheOnlySeedIsDownAreNotExpectedToMeet() {
        Scenario scenario = cluster(2, Seeds.FIRST)
                .stop(2)
                .awaitEnd(2)
                .stop(1)
                .awaitEnd(1)
                .start(2)
                .start(3)
                .sleep(10_000);

        passes(scenario.stop(2).awaitEnd(2).sleep(40_000), Checker.DURABILITY);
    }

    @Test
    void membersThatStartedDuringALongDnsOutageMeetSoonAfterIt() {
        Scenario scenario = Scenario.of(1, 2, Seeds.NAME).withoutConsistentData();

        passes(scenario.failLookups(1, 70_000).startAll(), Checker.RECOVERY);
    }

    /** The wait for a seed node is only 200 ms once any ready member has responded, even one that is alone. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void aJoiningMemberContactsAllAddressesOfANameAtOnce(long randomSeed) {
        Outcome outcome = passes(cluster(randomSeed, 3, Seeds.NAME).sleep(5_000).start(4), Checker.JOIN);

        assertThat(startMillis(life(outcome, 4))).isLessThan(200);
    }

    @Test
    void membersThatNeverReachedTheOnlySeedBeforeItWasLostAreNotExpectedToMeet() {
        Scenario scenario = Scenario.of(1, 3, Seeds.FIRST)
                .withoutConsistentData()
                .start(1)
                .awaitReady(1)
                .isolate(1, 20_000);

        passes(scenario.start(2).start(3).sleep(10_000).powerOff(1).sleep(60_000), Checker.DURABILITY);
    }

    @Test
    void aRollingRestartKeepsAllSessions() {
        passes(cluster(3, Seeds.NAME).fill(1, 1_000).restart(1).restart(2).restart(3), Checker.JOIN);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void twoLeavingMembersWaitForThePausedOneThatStays(long randomSeed) {
        Outcome outcome = passes(
                cluster(randomSeed, 3, Seeds.ALL)
                        .sleep(5_000)
                        .pause(3, 2_500)
                        .fill(1, 2_000)
                        .stop(1)
                        .stop(2)
                        .sleep(10_000),
                Checker.DURABILITY);
        assertNothingIsLost(outcome);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aRollingRestartThatBeginsWithTheOnlySeedKeepsAllSessions(long randomSeed) {
        assertNothingIsLost(passes(
                cluster(randomSeed, 2, Seeds.FIRST).fill(1, 100).restart(1).restart(2), Checker.DURABILITY));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aRestartedSeedIsFoundAtOnceHoweverManyMembersHaveLeftBefore(long randomSeed) {
        Scenario scenario = cluster(randomSeed, 3, Seeds.FIRST).fill(1, 100);
        for (int i = 0; i < 20; i++) {
            scenario = scenario.stop(2).awaitEnd(2).startElsewhere(2).awaitReady(2);
        }
        scenario = scenario.sleep(10_000).restart(1).sleep(2_000).stop(1).awaitEnd(1);

        assertNothingIsLost(passes(scenario, Checker.DURABILITY));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aLeavingMemberWaitsForOneThatWasRecentlyDeclaredDead(long randomSeed) {
        assertNothingIsLost(passes(
                cluster(randomSeed, 2, Seeds.ALL)
                        .sleep(20_000)
                        .isolate(2, 23_000)
                        .sleep(20_000)
                        .fill(1, 100)
                        .stop(1)
                        .awaitEnd(1),
                Checker.DURABILITY));
    }

    @Test
    void aLeavingMemberHandsItsSessionsOverWhenALongPartitionHeals() {
        Life left = life(
                passes(
                        cluster(2, Seeds.ALL)
                                .sleep(20_000)
                                .isolate(2, 100_000)
                                .sleep(90_000)
                                .fill(1, 100)
                                .stop(1)
                                .awaitEnd(1),
                        Checker.DURABILITY),
                1);
        assertThat(left.ended - left.leaving).isBetween(9_000.0, 13_000.0);
        assertThat(left.hasReportedLoss).isFalse();
    }

    @Test
    void membersThatStartTogetherWaitForADistantSeedThatHasTheSessions() {
        Scenario scenario = Scenario.of(1, 3, Seeds.ALL)
                .withoutConsistentData()
                .start(3)
                .fill(3, 100)
                .delay(3, 200, 10_000)
                .start(1)
                .start(2);

        passes(scenario, Checker.JOIN);
    }

    @Test
    void aLeavingMemberDoesNotWaitForOneThatHasCrashed() {
        Life left = life(
                passes(
                        cluster(2, Seeds.ALL)
                                .fill(1, 100)
                                .sleep(5_000)
                                .kill(2)
                                .sleep(2_000)
                                .stop(1)
                                .awaitEnd(1),
                        Checker.LATENCY),
                1);
        assertThat(left.ended - left.leaving).isLessThan(3_000);
    }

    @ParameterizedTest
    @EnumSource(Seeds.class)
    void threeMembersThatStopTogetherEndQuicklyAndWarn(Seeds seeds) {
        Outcome outcome =
                passes(cluster(3, seeds).fill(1, 1_000).stop(1).stop(2).stop(3).sleep(15_000), Checker.LATENCY);
        for (int member = 1; member <= 3; member++) {
            Life left = life(outcome, member);
            assertThat(left.ended - left.leaving).isLessThan(3_000);
            assertThat(left.hasReportedLoss).isTrue();
        }
    }

    @Test
    void ofThreeMembersThatStopInTurnOnlyTheLastWarns() {
        Outcome outcome = passes(
                cluster(3, Seeds.ALL)
                        .fill(1, 1_000)
                        .stop(1)
                        .awaitEnd(1)
                        .stop(2)
                        .awaitEnd(2)
                        .stop(3)
                        .awaitEnd(3),
                Checker.LATENCY);
        assertThat(life(outcome, 3).ended - life(outcome, 1).leaving).isLessThan(3_000);
        assertThat(outcome.history().lives)
                .filteredOn(life -> life.hasReportedLoss)
                .containsExactly(life(outcome, 3));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aSlowSeedNameDoesNotHoldBackAnother(long randomSeed) {
        Outcome outcome = passes(
                cluster(randomSeed, 2, Seeds.TWO_NAMES)
                        .fill(1, 100)
                        .delayLookups(2, 10_000, 30_000)
                        .start(3)
                        .awaitReady(3),
                Checker.JOIN);
        assertThat(startMillis(life(outcome, 3))).isLessThan(6_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aMemberDoesNotStartAloneDuringItsFirstLookup(long randomSeed) {
        passes(
                cluster(randomSeed, 2, Seeds.NAME)
                        .fill(1, 100)
                        .delayLookups(1, 4_500, 30_000)
                        .start(3)
                        .awaitReady(3),
                Checker.JOIN);
    }

    @ParameterizedTest
    @EnumSource(Seeds.class)
    void onlyTheFirstOfThreeMembersWaitsAtItsStart(Seeds seeds) {
        Scenario scenario = Scenario.of(1, 3, seeds).withoutConsistentData();
        for (int member = 1; member <= 3; member++) {
            scenario = scenario.start(member).awaitReady(member);
        }
        Outcome outcome = passes(scenario.sleep(1_000), Checker.LATENCY);
        assertThat(startMillis(life(outcome, 1))).isLessThan(3_200);
        assertThat(startMillis(life(outcome, 2))).isLessThan(1_000);
        assertThat(startMillis(life(outcome, 3))).isLessThan(1_000);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1, 2", "2, 1", "2, 2"})
    void aShortPauseDuringAnotherMembersSlowJoinDelaysOperationsOnlyBriefly(long randomSeed, int paused) {
        Outcome outcome = passes(
                cluster(randomSeed, 2, Seeds.ALL)
                        .fill(1, 3_000)
                        .throttle(3, 50_000, 70_000)
                        .start(3)
                        .sleep(3_000)
                        .pause(paused, 1_000),
                Checker.LATENCY);
        assertThat(outcome.history().operations)
                .filteredOn(operation -> operation.kind.isOnSession() && operation.life.member != 3)
                .allMatch(operation -> operation.hasSucceeded() && operation.returned - operation.invoked <= 3_000);
    }

    @Test
    void aJoiningMemberThatFallsSilentIsReportedAsLagging() {
        passes(
                cluster(3, Seeds.NAME)
                        .sleep(5_000)
                        .fill(1, 1_000)
                        .throttle(4, 1_000_000, 1_000)
                        .start(4)
                        .sleep(300)
                        .isolate(2, 9_500),
                Checker.READ_YOUR_WRITES);
    }

    @Test
    void operationsFailInsteadOfWaitingForALongCatchUp() {
        Outcome outcome = passes(
                cluster(2, Seeds.ALL)
                        .with(Trait.NO_TOLERANCE)
                        .sleep(5_000)
                        .throttle(2, 150_000, 50_000)
                        .pause(2, 2_000)
                        .fill(1, 3_000),
                Checker.LATENCY);
        assertThat(outcome.history().operations)
                .anyMatch(operation -> operation.failure != null && operation.failure.contains("has not caught up"));
    }

    @Test
    void membersThatStartTogetherWaitForTheKeysOfALiveMember() {
        // The keys of the crashed members take many small datagrams, which delays those of member 3.
        Scenario scenario = cluster(2, 3, Seeds.ALL).fill(3, 50);
        for (int i = 0; i < 25; i++) {
            scenario = scenario.kill(1)
                    .kill(2)
                    .start(1)
                    .start(2)
                    .awaitReady(1)
                    .awaitReady(2)
                    .sleep(200);
        }
        passes(Runner.run(scenario, (member, options) -> options.setMaxDatagramBytes(1_200)), Checker.JOIN);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 4})
    void theEntriesOfALeavingMemberReachThoseThatItNeverMet(long randomSeed) {
        Scenario scenario = cluster(randomSeed, 2, Seeds.PLAIN_NODE)
                .sleep(5_000)
                .isolate(1, 40_000)
                .sleep(15_000);
        for (int member = 3; member <= 7; member++) {
            scenario = scenario.start(member);
        }

        passes(scenario.sleep(5_000).stop(2).sleep(15_000).stop(1).awaitEnd(1), Checker.DURABILITY);
    }
}
