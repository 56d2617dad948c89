/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.lifecycle.Hold.Others;
import io.gossip.cluster.internal.lifecycle.Hold.State;
import io.gossip.common.internal.lifecycle.Answer;
import io.gossip.common.internal.status.Explanation;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.StartHold;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each word of a row is one fact. {@code silent} and {@code reached} stand for one seed node each, and can repeat. */
class HoldTest {
    private static final long DAY_MILLIS = 86_400_000;

    private static List<GossipAddress> addresses(List<String> words, String word) {
        return IntStream.rangeClosed(
                        1, (int) words.stream().filter(word::equals).count())
                .mapToObj(HoldTest::address)
                .toList();
    }

    private static GossipAddress address(int host) {
        return GossipAddress.of(new byte[] {10, 0, 0, (byte) host}, 7280);
    }

    private static Hold.Facts facts(StartHold level, String row) {
        List<String> words = List.of(row.split(" +", -1));
        Others others = words.contains("serving") ? Others.SERVING : Others.NONE;
        int reached = addresses(words, "reached").size();
        SeedSilence seeds = new SeedSilence(
                level,
                addresses(words, "silent"),
                addresses(words, words.contains("closed") ? "closed" : "silent"),
                addresses(words, "pending"),
                1 + reached,
                others == Others.NONE && reached == 0 && !words.contains("plain"),
                words.contains("expecting"),
                words.contains("resumed"),
                words.contains("outage") ? List.of("shop:7280") : List.of(),
                words.contains("unknown") ? List.of("shop:7280") : List.of(),
                !words.contains("returning"),
                addresses(words, "secret"),
                words.contains("rejected"));
        Others present = words.contains("aside") ? Others.ASIDE : others;
        Others gone = words.contains("crashed") ? Others.CRASHED : Others.GIVEN_UP;
        return new Hold.Facts(
                words.contains("crashed") || words.contains("restarted") ? gone : present,
                (others == Others.SERVING || words.contains("crashed")) && !words.contains("unlisted"),
                words.contains("entries") ? List.of(new NodeIdentity("old", 1, address(8))) : List.of(),
                words.contains("blocked") ? Optional.of("port") : Optional.empty(),
                !words.contains("voter"),
                words.contains("voter") ? List.of("old/1@10.0.0.9:7280") : List.of(),
                seeds,
                words.contains("closing"));
    }

    private static Hold held(String row) {
        Hold hold = new Hold(StartHold.MEMBERS, row.contains("lite"), 0);
        step(hold, row, 10_000);
        return hold;
    }

    private static State step(Hold hold, String row, long nowMillis) {
        hold.step(facts(StartHold.MEMBERS, row), nowMillis);
        return hold.state();
    }

    private static String waitOf(StartHold level, String row) {
        Hold hold = new Hold(level, row.contains("lite"), 0);
        for (long now = 0; now <= DAY_MILLIS; now += now < 60_000 ? 100 : 60_000) {
            Answer answer = hold.step(facts(level, row), now);
            assertThat(hold.problem().isEmpty()).isEqualTo(answer instanceof Answer.Proceed);
            if (hold.isServing()) {
                assertThat(hold.delaysStart()).isFalse();
                return Double.toString(now / 1000.0).replace(".0", "");
            }
            assertThat(hold.delaysStart()).isEqualTo(!row.contains("lite"));
        }
        return "ever";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # the member sees                            | off | members | seeds | strict
            nothing                                      | 0   | 0       | 0     | 0
            voter                                        | 10  | 10      | 10    | 10
            serving                                      | 0   | 0       | 0     | 0
            serving silent silent outage                 | 0   | 0       | 0     | 0
            serving entries                              | 0   | ever    | ever  | ever
            serving voter                                | 10  | ever    | ever  | ever
            aside                                        | 0   | 0       | 0     | 0
            aside voter                                  | 10  | ever    | ever  | ever
            aside silent                                 | 0   | 30.1    | 30.1  | ever
            aside silent voter                           | 10  | ever    | ever  | ever
            aside silent silent                          | 0   | ever    | ever  | ever
            silent                                       | 0   | 30      | 30    | ever
            silent rejected                              | 0   | ever    | ever  | ever
            silent rejected reached reached              | 0   | ever    | ever  | ever
            silent rejected serving                      | 0   | 0       | 0     | 0
            silent reached                               | 0   | 0       | 0     | ever
            silent silent                                | 0   | ever    | ever  | ever
            silent silent reached                        | 0   | ever    | ever  | ever
            silent silent reached reached                | 0   | 0       | ever  | ever
            pending reached                              | 0   | ever    | ever  | ever
            unknown                                      | 0   | 30      | ever  | ever
            unknown reached                              | 0   | 0       | 0     | 0
            unknown serving                              | 0   | ever    | ever  | ever
            unknown aside reached                        | 0   | ever    | ever  | ever
            unknown serving returning                    | 0   | 0       | 0     | 0
            outage                                       | 0   | ever    | ever  | ever
            outage reached                               | 0   | 0       | ever  | ever
            outage silent reached                        | 0   | ever    | ever  | ever
            silent secret                                | 0   | ever    | ever  | ever
            silent secret reached reached reached        | 0   | ever    | ever  | ever
            silent secret serving                        | 0   | 0       | 0     | 0
            silent secret serving unlisted               | 0   | ever    | ever  | ever
            silent silent crashed voter                  | 0   | 0       | 0     | ever
            silent secret crashed                        | 0   | 0       | 0     | ever
            silent silent restarted                      | 0   | 0       | 0     | 0
            closed closed                                | 0   | 0       | 0     | 0
            expecting                                    | 0   | 0       | 0     | 0
            expecting plain                              | 0   | 0       | 0     | 0
            expecting unknown                            | 0   | 30      | ever  | ever
            expecting closed                             | 0   | ever    | ever  | ever
            expecting silent                             | 0   | ever    | ever  | ever
            expecting silent plain                       | 0   | ever    | ever  | ever
            expecting closed resumed                     | 0   | 0       | 0     | 0
            expecting silent resumed                     | 0   | 0       | 30    | ever
            expecting secret resumed                     | 0   | ever    | ever  | ever
            silent silent resumed                        | 0   | 0       | ever  | ever
            silent pending resumed                       | 0   | ever    | ever  | ever
            outage resumed                               | 0   | ever    | ever  | ever
            lite                                         | 0   | ever    | ever  | ever
            lite serving silent silent secret            | 0   | 0       | 0     | 0
            """)
    void waitsForSoManySeconds(String row, String off, String members, String seeds, String strict) {
        assertThat(StartHold.values())
                .extracting(level -> waitOf(level, row))
                .containsExactly(off, members, seeds, strict);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # the member sees | the observation names     | the advice names     | the way out
            silent silent     | 10.0.0.1:7280, 10.0.0.2   | remove them          | start-hold=off
            silent            | 10.0.0.1:7280             | network              | 30 s
            silent expecting  | 10.0.0.1:7280             | publishNotReadyAddresses | start-hold=off
            closed expecting  | 10.0.0.1:7280             | publishNotReadyAddresses | start-hold=off
            silent secret     | 7280] use another secret  | secret-file          | start-hold=off
            expecting closed  | 10.0.0.1:7280             | without waiting      | start-hold=off
            expecting silent  | 10.0.0.1:7280             | last of the listed   | start-hold=off
            expecting secret  | 10.0.0.1:7280             | another cluster      | start-hold=off
            silent rejected   | cluster id                | cluster-id           | start-hold=off
            pending           | 10.0.0.1:7280             | network              | start-hold=off
            outage            | shop:7280                 | DNS                  | start-hold=off
            unknown           | shop:7280                 | publishNotReady      | 30 s
            unknown serving   | shop:7280                 | correct seed         | start-hold=off
            serving entries   | 10.0.0.8:7280             | peer-port            | start-hold=off
            serving voter     | 10.0.0.9:7280             | gossip group restart | start-hold=off
            serving voter     | 10.0.0.9:7280             | admin-addr           | start-hold=off
            lite silent       | 10.0.0.1:7280             | data member          | start-hold=off
            """)
    void saysWhatItWaitsForAndHowToGetOut(String row, String observation, String advice, String wayOut) {
        Explanation reason = Explanation.parse(held(row).problem().orElseThrow().message());

        assertThat(reason.observation()).contains(observation);
        assertThat(reason.advice()).contains(advice, wayOut);
    }

    @ParameterizedTest
    @CsvSource({"serving entries", "serving voter", "silent secret serving unlisted"})
    void aPortThatStaysBlockedFailsTheStartWhateverElseHoldsIt(String row) {
        Hold hold = held(row);
        Hold.Facts blocked = facts(StartHold.MEMBERS, row + " blocked");

        assertThat(hold.step(blocked, 34_900)).isInstanceOf(Answer.Wait.class);
        step(hold, row, 35_000);
        assertThat(hold.step(blocked, 59_900)).isInstanceOf(Answer.Wait.class);
        assertThat(hold.step(blocked, 60_000)).isEqualTo(new Answer.Fail("port"));
    }

    @Test
    void countsTheThirtySecondsFromTheLastSignOfACluster() {
        Hold hold = held("silent silent");
        step(hold, "outage", 100_000);

        assertThat(step(hold, "unknown", 129_999)).isEqualTo(State.HELD_FOR_SEEDS);
        assertThat(step(hold, "unknown", 130_000)).isEqualTo(State.SERVING);
    }

    @Test
    void afterAPartitionItWaitsForTheKeysTheEntriesAndANewRollCall() {
        Hold hold = held("silent silent");

        assertThat(step(hold, "reached reached", 11_999)).isEqualTo(State.HELD_FOR_SEEDS);
        assertThat(step(hold, "serving entries", 12_000)).isEqualTo(State.HELD_FOR_ENTRIES);
        assertThat(step(hold, "serving", 12_100)).isEqualTo(State.HELD_FOR_VOTERS);
        assertThat(step(hold, "serving", 12_200)).isEqualTo(State.SERVING);
    }

    @Test
    void aMemberThatHasBeenReadyIsNeverHeld() {
        assertThat(step(held("serving"), "silent silent secret voter", 20_000)).isEqualTo(State.SERVING);
    }

    @Test
    void aMemberThatClosesWhileItIsHeldNeverBecomesReady() {
        Hold hold = held("silent silent");

        assertThat(hold.step(facts(StartHold.MEMBERS, "closing"), 20_000)).isInstanceOf(Answer.Fail.class);
        assertThat(step(hold, "serving", 30_000)).isEqualTo(State.CLOSED);
    }
}
