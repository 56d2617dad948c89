/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.lifecycle.Hold.Isolation;
import io.gossip.cluster.internal.lifecycle.Hold.Others;
import io.gossip.cluster.internal.lifecycle.Hold.State;
import io.gossip.cluster.internal.lifecycle.SeedSilence.Cluster;
import io.gossip.common.internal.lifecycle.Answer;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class HoldTest {
    private static Hold.Facts facts(Others others, boolean hasEntries, boolean hasVoters, Cluster cluster) {
        return new Hold.Facts(
                others,
                others != Others.NONE,
                hasEntries,
                hasVoters,
                new SeedSilence(cluster, "silence", false),
                false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # level | others  | entries | voters | cluster  | at s | state            | delays the start
            OFF     | SERVING | true    | false  | UNLIKELY | 9    | STARTING         | true
            OFF     | SERVING | true    | false  | UNLIKELY | 10   | SERVING          | false
            OFF     | NONE    | true    | true   | LIKELY   | 0    | SERVING          | false
            MEMBERS | SERVING | true    | true   | LIKELY   | 0    | SERVING          | false
            MEMBERS | SERVING | false   | true   | UNLIKELY | 0    | HELD_FOR_ENTRIES | false
            MEMBERS | SERVING | true    | false  | UNLIKELY | 299  | HELD_FOR_VOTERS  | false
            MEMBERS | SERVING | true    | false  | UNLIKELY | 300  | SERVING          | false
            MEMBERS | OVERDUE | true    | false  | UNLIKELY | 10   | SERVING          | false
            MEMBERS | OVERDUE | false   | true   | UNLIKELY | 29   | HELD_FOR_ENTRIES | false
            MEMBERS | OVERDUE | false   | true   | UNLIKELY | 30   | SERVING          | false
            MEMBERS | NONE    | true    | false  | UNLIKELY | 10   | SERVING          | false
            MEMBERS | NONE    | true    | true   | LIKELY   | 0    | SERVING_IN_DOUBT | false
            SEEDS   | NONE    | true    | true   | UNLIKELY | 0    | SERVING          | false
            SEEDS   | NONE    | true    | true   | POSSIBLE | 29   | HELD_FOR_SEEDS   | false
            SEEDS   | NONE    | true    | true   | POSSIBLE | 30   | SERVING_IN_DOUBT | false
            SEEDS   | NONE    | true    | true   | LIKELY   | 299  | HELD_FOR_SEEDS   | false
            SEEDS   | NONE    | true    | true   | LIKELY   | 300  | SERVING_IN_DOUBT | false
            SEEDS   | CRASHED | true    | false  | LIKELY   | 0    | SERVING_IN_DOUBT | false
            STRICT  | NONE    | true    | true   | UNLIKELY | 0    | SERVING          | false
            STRICT  | CRASHED | true    | true   | POSSIBLE | 9999 | HELD_FOR_SEEDS   | true
            STRICT  | OVERDUE | true    | false  | UNLIKELY | 9999 | HELD_FOR_VOTERS  | true
            """)
    void holdsAsTheLevelAndTheFactsRequire(
            StartHold level,
            Others others,
            boolean entries,
            boolean voters,
            Cluster cluster,
            long seconds,
            State state,
            boolean delays) {
        Hold hold = new Hold(level, Isolation.IGNORED, 0);
        hold.step(facts(others, entries, voters, cluster), 0);

        Answer answer = hold.step(facts(others, entries, voters, cluster), seconds * 1_000);

        assertThat(hold.state()).isEqualTo(state);
        assertThat(hold.delaysStart()).isEqualTo(delays);
        assertThat(answer).isInstanceOf(hold.isServing() ? Answer.Proceed.class : Answer.Wait.class);
        assertThat(hold.problem().filter(problem -> problem.kind().isDown()).isEmpty())
                .isEqualTo(hold.isServing());
    }

    private static Hold.Facts otherSecret(Others others, Cluster cluster) {
        return new Hold.Facts(
                others, others != Others.NONE, true, true, new SeedSilence(cluster, "another secret", true), false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # level | setting | lite  | others  | cluster  | after five minutes
            SEEDS   | true    | false | NONE    | LIKELY   | HELD_FOR_SEEDS
            SEEDS   | true    | false | NONE    | UNLIKELY | HELD_FOR_SEEDS
            SEEDS   | true    | false | SERVING | LIKELY   | SERVING
            SEEDS   | true    | false | CRASHED | LIKELY   | SERVING
            SEEDS   | false   | false | NONE    | LIKELY   | SERVING_IN_DOUBT
            SEEDS   | false   | false | NONE    | UNLIKELY | SERVING
            MEMBERS | true    | false | NONE    | LIKELY   | SERVING
            SEEDS   | true    | true  | NONE    | UNLIKELY | HELD_FOR_DATA_MEMBER
            STRICT  | true    | true  | NONE    | LIKELY   | HELD_FOR_DATA_MEMBER
            SEEDS   | true    | true  | SERVING | LIKELY   | SERVING
            SEEDS   | false   | true  | NONE    | LIKELY   | SERVING
            MEMBERS | true    | true  | NONE    | LIKELY   | SERVING
            """)
    void anotherSecretHoldsAsTheSettingsRequire(
            StartHold level, boolean setting, boolean lite, Others others, Cluster cluster, State state) {
        GossipNodeOptions options = new GossipNodeOptions()
                .setStartHold(level)
                .setHoldIsolated(setting)
                .setLiteMember(lite);
        Hold hold = new Hold(lite ? StartHold.OFF : level, Isolation.of(options), 0);

        hold.step(otherSecret(others, cluster), 0);
        hold.step(otherSecret(others, cluster), Hold.LIMIT_MILLIS);

        assertThat(hold.state()).isEqualTo(state);
        assertThat(hold.delaysStart()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"SERVING, UNLIKELY, 300", "NONE, LIKELY, 300", "NONE, POSSIBLE, 30", "NONE, UNLIKELY, 2"})
    void theLimitsBeginAgainAfterAWrongSecret(Others others, Cluster cluster, long seconds) {
        Hold hold = new Hold(StartHold.SEEDS, Isolation.AWAITS_SECRET, 0);
        hold.step(otherSecret(Others.NONE, Cluster.LIKELY), 600_000);
        Hold.Facts facts = facts(others, false, true, cluster);
        long endMillis = 600_000 + seconds * 1_000;

        assertThat(hold.step(facts, endMillis - 1)).isInstanceOf(Answer.Wait.class);
        assertThat(hold.step(facts, endMillis)).isEqualTo(Answer.PROCEED);
        assertThat(hold.step(otherSecret(Others.NONE, Cluster.LIKELY), endMillis + 1))
                .isEqualTo(Answer.PROCEED);
    }

    @ParameterizedTest
    @EnumSource
    void membersThatAreNoSeedNodesCountOnlyWithoutAnotherSecret(Others others) {
        Hold hold = new Hold(StartHold.SEEDS, Isolation.AWAITS_SECRET, 0);
        SeedSilence mismatch = new SeedSilence(Cluster.UNLIKELY, "another secret", true);

        hold.step(new Hold.Facts(others, false, true, true, mismatch, false), Hold.LIMIT_MILLIS);
        assertThat(hold.awaitsSecret()).isTrue();

        hold.step(new Hold.Facts(others, false, true, true, SeedSilence.NONE, false), 2 * Hold.LIMIT_MILLIS);
        assertThat(hold.isServing()).isTrue();
    }

    @Test
    void afterAPartitionItWaitsForKeysThenEntriesThenANewRollCall() {
        Hold hold = new Hold(StartHold.SEEDS, Isolation.IGNORED, 0);
        hold.step(facts(Others.NONE, true, true, Cluster.LIKELY), 0);

        hold.step(facts(Others.NONE, true, true, Cluster.UNLIKELY), 1_000);
        assertThat(hold.state()).isEqualTo(State.HELD_FOR_SEEDS);
        hold.step(facts(Others.SERVING, false, true, Cluster.UNLIKELY), 2_000);
        assertThat(hold.state()).isEqualTo(State.HELD_FOR_ENTRIES);
        hold.step(facts(Others.SERVING, true, true, Cluster.UNLIKELY), 3_000);
        assertThat(hold.state()).isEqualTo(State.HELD_FOR_VOTERS);
        hold.step(facts(Others.SERVING, true, true, Cluster.UNLIKELY), 4_000);
        assertThat(hold.state()).isEqualTo(State.SERVING);
    }

    @Test
    void aFailingLookupEndsALongHoldOnlyAfterThirtySeconds() {
        Hold hold = new Hold(StartHold.SEEDS, Isolation.IGNORED, 0);
        hold.step(facts(Others.NONE, true, true, Cluster.LIKELY), 100_000);
        assertThat(hold.problem().orElseThrow().message()).endsWith("five minutes");
        hold.step(facts(Others.NONE, true, true, Cluster.POSSIBLE), 101_000);
        assertThat(hold.problem().orElseThrow().message()).endsWith("30 s");

        assertThat(hold.step(facts(Others.NONE, true, true, Cluster.POSSIBLE), 129_000))
                .isInstanceOf(Answer.Wait.class);
        assertThat(hold.step(facts(Others.NONE, true, true, Cluster.POSSIBLE), 130_000))
                .isEqualTo(Answer.PROCEED);
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatHasBeenReadyIsNeverHeld(Others others) {
        Hold hold = new Hold(StartHold.STRICT, Isolation.IGNORED, 0);
        hold.step(facts(Others.SERVING, true, true, Cluster.UNLIKELY), 0);

        assertThat(hold.step(facts(others, false, false, Cluster.LIKELY), 1)).isEqualTo(Answer.PROCEED);
        assertThat(hold.problem()).isEmpty();
    }

    @Test
    void aMemberThatClosesDoesNotBecomeReady() {
        Hold hold = new Hold(StartHold.MEMBERS, Isolation.IGNORED, 0);

        assertThat(hold.step(new Hold.Facts(Others.SERVING, true, true, true, SeedSilence.NONE, true), 0))
                .isInstanceOf(Answer.Fail.class);
        assertThat(hold.isServing()).isFalse();
    }

    /** Each digit is an address. */
    @ParameterizedTest
    @CsvSource({
        "'', 123, true, UNLIKELY",
        "1, 123, false, UNLIKELY",
        "1, 123, true, POSSIBLE",
        "12, '', false, POSSIBLE",
        "12, 13 24, false, POSSIBLE",
        "12, 123, false, LIKELY"
    })
    void twoSilentAddressesOfOneNameWeighMost(String silent, String names, boolean countsOne, Cluster cluster) {
        List<List<GossipAddress>> answers =
                Arrays.stream(names.split(" ", -1)).map(HoldTest::addresses).toList();

        assertThat(SeedSilence.of(addresses(silent), answers, countsOne).cluster())
                .isEqualTo(cluster);
    }

    private static List<GossipAddress> addresses(String digits) {
        return digits.chars()
                .mapToObj(digit -> GossipAddress.parse("127.0.0.1:" + digit))
                .toList();
    }
}
