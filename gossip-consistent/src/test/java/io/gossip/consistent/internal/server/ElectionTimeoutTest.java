/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ElectionTimeoutTest {
    private long seconds;
    private int term;
    private final ElectionTimeout timeout = new ElectionTimeout(() -> TimeUnit.SECONDS.toNanos(seconds));

    private long loseLeader(int silentSeconds, String nextSender) {
        timeout.observe(new ElectionTimeout.Leader("leader", ++term, false));
        timeout.observe(null);
        seconds += silentSeconds;
        timeout.heardFrom(nextSender);
        return timeout.extendedMillis();
    }

    @Test
    void doublesAfterTheFirstFalseAlarmAndHalvesEachQuietMinute() {
        assertThat(LongStream.range(0, 4).map(i -> loseLeader(1, "leader")))
                .containsExactly(0L, 2_000L, 4_000L, 4_000L);

        seconds += 60;
        assertThat(timeout.extendedMillis()).isEqualTo(2_000);
        seconds += 60;
        assertThat(timeout.extendedMillis()).isZero();
    }

    @Test
    void crashesLongOutagesAndHandoversDoNotCount() {
        for (int i = 0; i < 3; i++) {
            assertThat(loseLeader(1, "its successor")).isZero();
            assertThat(loseLeader(8, "leader")).isZero();
            timeout.handingOver(term + 1);
            assertThat(loseLeader(1, "leader")).isZero();
        }
    }
}
