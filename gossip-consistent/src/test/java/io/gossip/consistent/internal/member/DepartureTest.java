/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.lifecycle.Answer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DepartureTest {
    private static final long START_MILLIS = 70_000;

    @ParameterizedTest
    @CsvSource(textBlock = """
            successor,                                 0, RELEASED,        Proceed
            successor silent,                      25001, RELEASED,        Proceed
            session successor,                         0, CLOSING_SESSION, Wait
            session successor silent,                  0, GAVE_UP,         Fail
            replica successor quorum,                  0, HANDING_OVER,    Wait
            replica successor quorum,              25001, GAVE_UP,         Fail
            # Silent members may return.
            replica successor quorum silent,       25000, HANDING_OVER,    Wait
            replica successor quorum silent alone, 25000, HANDING_OVER,    Wait
            replica successor quorum silent alone, 25001, GAVE_UP,         Fail
            # Too many voters have ended.
            replica successor silent,                  0, GAVE_UP,         Fail
            replica successor alone,                   0, RELEASED,        Proceed
            # All members stop.
            replica quorum,                            0, HANDING_OVER,    Wait
            replica quorum silent,                     0, GAVE_UP,         Fail
            replica quorum alone seeds,                0, ASKING_SEEDS,    Wait
            replica quorum alone session,              0, CLOSING_SESSION, Wait
            replica quorum alone,                      0, RELEASED,        Proceed
            # With keep-vote, a voter waits only for a durable replacement.
            kept replica successor quorum staying led flushed spare,     0, HANDING_OVER,       Wait
            kept replica successor quorum staying led flushed spare, 25001, RELEASED,           Proceed
            kept replica successor quorum staying led flushed,           0, RELEASED,           Proceed
            kept replica successor quorum staying led flushed session,   0, CLOSING_SESSION,    Wait
            # The voters that stay get the leadership and all writes, also after a silence.
            kept replica successor quorum staying flushed,               0, PASSING_LEADERSHIP, Wait
            kept replica successor quorum staying silent alone,      25000, PASSING_LEADERSHIP, Wait
            kept replica successor quorum staying led,               25000, AWAITING_FLUSH,     Wait
            kept replica successor quorum staying led,               25001, GAVE_UP,            Fail
            kept replica successor quorum staying led spare,         25001, GAVE_UP,            Fail
            # All voters stop, beside a member without a directory or not.
            kept replica successor quorum,                               0, RELEASED,           Proceed
            kept replica quorum session,                                 0, CLOSING_SESSION,    Wait
            kept replica quorum session silent,                          0, GAVE_UP,            Fail
            kept replica successor session spare,                        0, RELEASED,           Proceed
            """)
    void decides(String facts, long waitedMillis, Departure.State state, String expected) {
        Departure departure = new Departure(START_MILLIS, false);

        Answer answer = departure.step(
                new Departure.Facts(
                        facts.contains("replica"),
                        facts.contains("session"),
                        facts.contains("alone"),
                        facts.contains("seeds"),
                        facts.contains("silent"),
                        facts.contains("successor"),
                        facts.contains("quorum"),
                        facts.contains("kept")
                                ? new Departure.Kept(
                                        facts.contains("spare"),
                                        facts.contains("staying"),
                                        facts.contains("led"),
                                        facts.contains("flushed"))
                                : null),
                START_MILLIS + waitedMillis);

        assertThat(departure.state()).isEqualTo(state);
        assertThat(answer.getClass().getSimpleName()).isEqualTo(expected);
    }

    @Test
    void closesEachSessionOnceAfterTheHandlersOfLostLocksHadTheirTime() {
        Departure departure = new Departure(0, true);

        assertThat(departure.startsClosing(7, 399)).isFalse();
        assertThat(departure.startsClosing(7, 400)).isTrue();
        assertThat(departure.startsClosing(7, 500)).isFalse();
        assertThat(departure.startsClosing(0, 500)).isFalse();
        assertThat(departure.startsClosing(8, 500)).isTrue();
    }
}
