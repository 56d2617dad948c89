/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.lifecycle.Answer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandoverTest {
    private static final long START_MILLIS = 70_000;

    private final Handover handover = new Handover(START_MILLIS, START_MILLIS);

    private Answer step(String facts, long waitedMillis) {
        Answer refusal = facts.contains("impossible") ? new Answer.Fail("too large") : new Answer.Wait("no heir");
        return handover.step(
                new Handover.Facts(
                        facts.contains("confirmed") ? Answer.PROCEED : refusal,
                        0,
                        facts.contains("entries"),
                        facts.contains("candidate"),
                        facts.contains("seeds"),
                        facts.contains("paused")),
                START_MILLIS + waitedMillis);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            entries candidate confirmed,      0, DONE,        Proceed
            entries candidate confirmed,  25001, DONE,        Proceed
            entries candidate impossible,     0, FAILED,      Fail
            entries candidate,             5000, OPEN,        Wait
            entries candidate,             5001, SEALED,      Wait
            entries candidate paused,      5001, OPEN,        Wait
            entries candidate,            25000, SEALED,      Wait
            entries candidate,            25001, FAILED,      Fail
            entries candidate paused,     25001, FAILED,      Fail
            entries seeds,                    0, OPEN,        Wait
            entries seeds,                25001, LAST_MEMBER, Proceed
            entries,                          0, LAST_MEMBER, Proceed
            candidate paused,                 0, OPEN,        Wait
            candidate paused,             25001, DONE,        Proceed
            paused,                           0, DONE,        Proceed
            """)
    void decides(String facts, long waitedMillis, Handover.State state, String answer) {
        assertThat(step(facts, waitedMillis).getClass().getSimpleName()).isEqualTo(answer);
        assertThat(handover.state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # vote, last transfer, now
            10000,     0, 25000, SEALED
            10000,     0, 25001, FAILED
            25000,     0, 28000, SEALED
            25000,     0, 28001, FAILED
            25000, 30000, 33000, SEALED
            25000, 30000, 33001, FAILED
            25000, 50000, 50001, FAILED
            """)
    void sharesItsLimitWithTheVoteUnlessEntriesAreMoving(
            long voteMillis, long transferMillis, long nowMillis, Handover.State state) {
        Handover afterVote = new Handover(0, voteMillis);

        afterVote.step(
                new Handover.Facts(new Answer.Wait("no heir"), transferMillis, true, true, false, false), nowMillis);

        assertThat(afterVote.state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"0, 8000", "6000, 8000", "25000, 26000"})
    void limitsItsWaitForACatchUp(long voteMillis, long untilMillis) {
        Handover afterVote = new Handover(0, voteMillis);

        assertThat(afterVote.awaitsCatchUp(untilMillis)).isTrue();
        assertThat(afterVote.awaitsCatchUp(untilMillis + 1)).isFalse();
    }

    @Test
    void staysSealedAfterAPauseAndFailsWithTheReasonOfItsWait() {
        step("entries candidate", 6_000);
        step("entries candidate paused", 7_000);

        assertThat(handover.state()).isEqualTo(Handover.State.SEALED);
        assertThat(step("entries candidate", 26_000)).isEqualTo(new Answer.Fail("no heir"));
    }
}
