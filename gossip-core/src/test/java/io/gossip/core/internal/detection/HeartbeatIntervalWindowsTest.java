/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.detection;

import static io.gossip.core.internal.detection.SingleMemberFixtures.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HeartbeatIntervalWindowsTest {
    private static final long LONGEST = TimeUnit.MINUTES.toNanos(30);

    @ParameterizedTest
    @MethodSource("io.gossip.core.RandomSeeds#seeds")
    void agreesWithAWindowThatKeepsEveryGap(long randomSeed) {
        Random random = new Random(randomSeed);
        int capacity = 1 + random.nextInt(random.nextBoolean() ? 10 : 1_500);
        var windows = SingleMemberFixtures.window(capacity);
        Deque<Long> naive = new ArrayDeque<>();
        boolean anyLeft = false;
        for (int i = 0; i < 4 * capacity; i++) {
            long gap = gap(random);
            windows.record(MEMBER, gap);
            naive.add(gap);
            if (naive.size() > capacity) {
                naive.remove();
                anyLeft = true;
            }
            assertThat(windows.size(MEMBER)).isEqualTo(naive.size());
            if (i % 7 == 0 || !anyLeft) {
                double exact = naive.stream().mapToLong(Long::longValue).sum();
                // The oldest half may reach back half a window further than the naive one.
                double bound = anyLeft ? LONGEST * (capacity + 1.0) / 8 : 0;
                assertThat(windows.sumNanos(MEMBER)).isCloseTo(exact, within(bound + exact * 1e-12));
            }
        }
    }

    // Mostly typical samples, some short ones, and rarely a long one.
    private static long gap(Random random) {
        return switch (random.nextInt(10)) {
            case 0 -> random.nextLong(LONGEST + 1);
            case 1, 2 -> random.nextLong(20);
            default -> 90_000_000 + random.nextLong(20_000_000);
        };
    }

    @Test
    void meanOfTypicalSamplesIsWithinHalfAPercent() {
        Random random = new Random(7);
        var windows = SingleMemberFixtures.window(1_000);
        Deque<Long> naive = new ArrayDeque<>(Collections.nCopies(1_000, 0L));
        long exactSum = 0;
        double greatest = 0;
        for (int i = 0; i < 100_000; i++) {
            long gap = 90_000_000 + random.nextLong(20_000_000);
            windows.record(MEMBER, gap);
            naive.add(gap);
            exactSum += gap - naive.remove();
            greatest = Math.max(greatest, Math.abs(windows.sumNanos(MEMBER) / exactSum - 1));
        }
        assertThat(greatest).isLessThan(0.005);
    }

    @Test
    void forgetsWhollyAfterOneAndAHalfWindows() {
        for (int capacity = 1; capacity < 20; capacity++) {
            for (int before = 0; before < 3 * capacity; before++) {
                var windows = SingleMemberFixtures.window(capacity);
                record(windows, before, LONGEST);
                record(windows, capacity + (capacity + 1) / 2, 1_000);
                assertThat(windows.sumNanos(MEMBER)).isCloseTo(capacity * 1_000.0, within(0.001));
            }
        }
    }

    @Test
    void anotherSizeKeepsTheMeanAndAsManyGapsAsFit() {
        HeartbeatIntervalWindows windows = SingleMemberFixtures.window(5);
        record(windows, 4, 3_000);
        windows.resize(3);
        assertThat(windows.size(MEMBER)).isEqualTo(3);
        assertThat(windows.sumNanos(MEMBER)).isEqualTo(3 * 3_000.0);
        windows.resize(100_000);
        assertThat(windows.size(MEMBER)).isEqualTo(3);
        assertThat(windows.sumNanos(MEMBER)).isEqualTo(3 * 3_000.0);
        record(windows, 1, 7_000);
        assertThat(windows.sumNanos(MEMBER)).isEqualTo(3 * 3_000.0 + 7_000);
    }

    @Test
    void stretchingMakesGapsLongerUpToALengthAndNoneShorter() {
        HeartbeatIntervalWindows windows = SingleMemberFixtures.window(3);
        record(windows, 2, 1_000);
        windows.stretch(3, 10_000);
        assertThat(windows.sumNanos(MEMBER)).isEqualTo(2 * 3_000.0);
        windows.stretch(30, 10_000);
        assertThat(windows.sumNanos(MEMBER)).isEqualTo(2 * 10_000.0);
        windows.stretch(2, 5_000);
        assertThat(windows.sumNanos(MEMBER)).isEqualTo(2 * 10_000.0);
        assertThat(windows.size(MEMBER)).isEqualTo(2);
    }

    private static void record(HeartbeatIntervalWindows windows, int gaps, long nanos) {
        for (int i = 0; i < gaps; i++) {
            windows.record(MEMBER, nanos);
        }
    }
}
