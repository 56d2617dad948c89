/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossip.core.detection.DetectorSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the other members' inter-arrival times adjust the estimate for a member with few samples. */
class NewMemberEstimateTest {
    private static final long MILLI = 1_000_000;
    private static final int YOUNG = 0;

    private final PhiAccrualDetector detector = new PhiAccrualDetector(DetectorSettings.DEFAULT);

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "alone it has its own mean,              0,  700, 10, 1000, true,  900",
        "bad luck is evened out,                50,  700, 10, 1000, true,  767",
        "few others weigh little,                5,  700, 10, 1000, true,  850",
        "good luck stays,                       50,  700, 10,  400, true,  500",
        "where all are slow it is no bad luck,  50, 1500, 10, 1000, true,  900",
        "never below the announced interval,       50,  100, 10, 1000, true,  767",
        "a bad link keeps its own mean,         50,  700, 10, 3000, true, 2233",
        "the first samples keep their timeout,    50,  700,  8, 1000, true, 1000",
        "forty samples stand alone,       50,  700, 40, 1150, true, 1100",
        "not compared without an interval,     50,  700, 35,  600, false, 1150"
    })
    void meanGap(
            String what,
            int others,
            long usualMillis,
            int gaps,
            long gapMillis,
            boolean announcesInterval,
            double meanMillis) {
        detector.begin(YOUNG);
        for (int other = 1; other <= others; other++) {
            detector.begin(other);
            hear(other, 100, usualMillis);
        }
        detector.expect(YOUNG, announcesInterval ? 700 * MILLI : Long.MAX_VALUE);

        hear(YOUNG, gaps, gapMillis);

        assertThat(detector.detectionTimeoutNanos(YOUNG) / 8 / MILLI).as(what).isCloseTo(meanMillis, within(1.0));
    }

    private void hear(int member, int gaps, long gapMillis) {
        for (int sign = 0; sign <= gaps; sign++) {
            detector.compareMembers();
            detector.signOfLife(member, sign * gapMillis * MILLI);
        }
    }
}
