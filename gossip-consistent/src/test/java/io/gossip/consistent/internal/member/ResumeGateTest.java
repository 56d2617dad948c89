/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.member.ResumeGate.State;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResumeGateTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # The seed nodes are asked first, however long that takes.
            ASKING,  alone,                        60000, ASKING
            ASKING,  asked,                            0, RESUMED
            ASKING,  asked alone,                   1199, ASKING
            ASKING,  asked alone,                   1200, RESUMED
            # Voters of another group get time for an election.
            ASKING,  asked otherVoters,             2999, ASKING
            ASKING,  asked otherVoters,             3000, RESUMED
            ASKING,  asked otherVoters otherLeader, 60000, ASKING
            ASKING,  asked rival,                  60000, PARKED
            # A member that has announced later commits gets time to become live.
            ASKING,  asked olderCopy,               2999, ASKING
            ASKING,  asked olderCopy led,           2999, ASKING
            ASKING,  asked olderCopy,               3000, RESUMED
            RESUMED, asked olderCopy led,           3000, OPEN
            # The stored group works.
            ASKING,  led,                              0, OPEN
            ASKING,  led otherLeader,                  0, ASKING
            ASKING,  led rival,                        0, PARKED
            RESUMED, asked otherLeader,            60000, RESUMED
            RESUMED, asked rival,                      0, PARKED
            RESUMED, led rival,                        0, OPEN
            # A rolling update stops the rival's members one by one.
            PARKED,  asked alone,                  60000, PARKED
            PARKED,  led otherLeader,                  0, PARKED
            PARKED,  led rival,                        0, PARKED
            PARKED,  led,                              0, OPEN
            OPEN,    rival,                            0, OPEN
            """)
    void decides(State state, String facts, long waitedMillis, State expected) {
        ResumeGate.Facts seen = new ResumeGate.Facts(
                facts.contains("rival"),
                facts.contains("led"),
                facts.contains("asked"),
                facts.contains("alone"),
                facts.contains("otherVoters"),
                facts.contains("otherLeader"),
                facts.contains("olderCopy"));

        assertThat(ResumeGate.next(state, seen, waitedMillis)).isEqualTo(expected);
    }
}
