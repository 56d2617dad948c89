/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.lifecycle.RunningClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunningClockTest {
    private final RunningClock clock = new RunningClock(100, -1_000);

    @ParameterizedTest
    @CsvSource({"0, 0", "40, 40", "250, 250", "251, 250", "60000, 250"})
    void standsStillWhileATickIsOverdue(long elapsedMillis, long runningMillis) {
        assertThat(clock.millisAt(elapsedMillis - 1_000)).isEqualTo(runningMillis);
        assertThat(clock.millis()).isZero();
        assertThat(clock.tick(elapsedMillis - 1_000)).isEqualTo(runningMillis);
        assertThat(clock.advance(elapsedMillis - 900)).isEqualTo(100);
    }

    @Test
    void countsARestUntilTheNextTick() {
        clock.rest(500);

        assertThat(clock.tick(-500)).isEqualTo(500);
        assertThat(clock.tick(0)).isEqualTo(750);
    }

    @ParameterizedTest
    @CsvSource({"-990, 250", "-600, 550", "9000, 650"})
    void neverGoesBackWhenARestEnds(long wokenMillis, long afterPauseMillis) {
        clock.rest(500);
        long before = clock.millisAt(wokenMillis);

        clock.wake(wokenMillis);

        assertThat(clock.millisAt(wokenMillis)).isEqualTo(before);
        assertThat(clock.tick(60_000)).isEqualTo(afterPauseMillis);
    }
}
