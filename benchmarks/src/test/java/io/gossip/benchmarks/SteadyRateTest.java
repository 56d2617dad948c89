/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class SteadyRateTest {
    @Test
    void needsTwoWindows() {
        assertThat(isSteady(100, 100, 100)).isFalse();
        assertThat(isSteady(100, 100, 100, 100)).isTrue();
    }

    @Test
    void aSlowRoundDoesNotEndTheWarmUpOfASideThatStillGains() {
        assertThat(isSteady(50, 80, 100, 60)).isFalse();
        assertThat(isSteady(50, 80, 100, 60, 104, 90)).isTrue();
    }

    private static boolean isSteady(double... rates) {
        SteadyRate warmUp = new SteadyRate(2);
        Arrays.stream(rates).forEach(warmUp::add);
        return warmUp.isSteady();
    }
}
