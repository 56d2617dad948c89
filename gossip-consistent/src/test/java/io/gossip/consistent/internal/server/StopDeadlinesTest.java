/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopDeadlinesTest {
    /** Each character is a second: with a leader (L), without one (-), or paused (p). The stop is seen in the last one. */
    @ParameterizedTest
    @CsvSource({
        "LLLL, 20",
        "LL-L, 20",
        "LL-----, 15",
        "LL----L, 15",
        "LLppppL, 15",
        "LLppppLL, 14",
        "LLppppLLL, 20",
        "LLppppL---L, 11",
        "LLppppLLL---L, 16",
        "L------------------------------L, 2"
    })
    void aStopMayBeAsOldAsTheOutageBeforeIt(String seconds, long secondsLeft) {
        long now = Long.MAX_VALUE - SECONDS.toNanos(3);
        StopDeadlines deadlines = new StopDeadlines(now);
        for (int i = 0; i < seconds.length(); i++) {
            now += SECONDS.toNanos(1);
            if (seconds.charAt(i) != 'p') {
                deadlines.observe(seconds.charAt(i) == 'L', now);
            }
        }

        deadlines.stops("a", now);

        long due = now + SECONDS.toNanos(secondsLeft);
        assertThat(deadlines.isOverdue("a", due - 1)).isFalse();
        assertThat(deadlines.isOverdue("a", due)).isTrue();
        assertThat(deadlines.isOverdue("b", due)).isFalse();
    }
}
