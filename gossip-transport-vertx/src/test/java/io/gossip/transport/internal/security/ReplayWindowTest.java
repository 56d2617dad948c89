/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplayWindowTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void acceptsEachCounterInTheWindowOnceAndNoOlderOne(long randomSeed) {
        Random random = new Random(randomSeed);
        long highest = 1_000;
        ReplayWindow window = new ReplayWindow(highest);
        Set<Long> seen = new HashSet<>(Set.of(highest));
        for (int i = 0; i < 10_000; i++) {
            long counter = highest + random.nextInt(140) - 100 + (random.nextInt(50) == 0 ? 1_000 : 0);
            boolean isNew = counter > highest - ReplayWindow.WIDTH && seen.add(counter);
            assertThat(window.markSeen(counter))
                    .as("%d after %d", counter, highest)
                    .isEqualTo(isNew);
            highest = Math.max(highest, counter);
        }
    }
}
