/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import static io.gossip.consistent.internal.node.LocalBootstrapTurnTimer.TURN_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalBootstrapTurnTimerTest {
    private final LocalBootstrapTurnTimer turn = new LocalBootstrapTurnTimer();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 9})
    void waitsOneTurnForEachLiveMemberOnALowerPort(int ahead) {
        assertThat(millisUntilItsTurn(ahead)).isEqualTo(ahead * TURN_MILLIS);
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "1, 2", "1, 0"})
    void waitsAgainWhenAMemberOnALowerPortJoinsOrLeaves(int before, int after) {
        for (long i = 1; i < TURN_MILLIS; i++) {
            turn.step(before, 1);
        }

        assertThat(millisUntilItsTurn(after)).isEqualTo(after * TURN_MILLIS);
    }

    private long millisUntilItsTurn(int ahead) {
        long millis = 0;
        for (; turn.mustWait(ahead) && millis < 100 * TURN_MILLIS; millis++) {
            turn.step(ahead, 1);
        }
        return millis;
    }
}
