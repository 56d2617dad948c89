/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import static io.gossip.consistent.internal.node.LocalBootstrapTurnTimer.TURN_STEPS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalBootstrapTurnTimerTest {
    private final LocalBootstrapTurnTimer turn = new LocalBootstrapTurnTimer();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 9})
    void waitsOneTurnForEachLiveMemberOnALowerPort(int ahead) {
        assertThat(stepsUntilItsTurn(ahead)).isEqualTo(ahead * TURN_STEPS);
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "1, 2", "1, 0"})
    void waitsAgainWhenAMemberOnALowerPortJoinsOrLeaves(int before, int after) {
        for (int i = 1; i < TURN_STEPS; i++) {
            turn.step(before);
        }

        assertThat(stepsUntilItsTurn(after)).isEqualTo(after * TURN_STEPS);
    }

    private int stepsUntilItsTurn(int ahead) {
        int steps = 0;
        for (; turn.mustWait(ahead) && steps < 100 * TURN_STEPS; steps++) {
            turn.step(ahead);
        }
        return steps;
    }
}
