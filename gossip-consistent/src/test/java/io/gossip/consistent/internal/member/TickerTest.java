/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossip.transport.internal.timer.TimerHandle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class TickerTest {
    @Test
    void keepsTickingWhenTheCheckForIdlenessThrows() {
        Queue<Runnable> timers = new ArrayDeque<>();
        List<Long> ticks = new ArrayList<>();
        Ticker ticker = new Ticker(
                (millis, task) -> {
                    timers.add(task);
                    return TimerHandle.NONE;
                },
                () -> 0,
                () -> {
                    throw new IllegalStateException();
                },
                ticks::add,
                () -> {});

        assertThatIllegalStateException().isThrownBy(ticker::start);
        timers.remove().run();

        assertThat(ticks).containsExactly(0L, 1L);
    }
}
