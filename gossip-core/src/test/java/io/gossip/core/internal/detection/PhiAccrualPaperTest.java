/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.detection;

import static io.gossip.core.internal.detection.SingleMemberFixtures.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossip.core.detection.DetectorSettings;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests the properties that Hayashibara, Défago, Yared and Katayama, <i>The φ Accrual Failure Detector</i> (SRDS 2004),
 * require in §3.2 and §4. Phi accrues while a process is silent, is bounded while heartbeats arrive, and adapts to the
 * network. The threshold alone trades speed against false positives.
 */
class PhiAccrualPaperTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private long nowNanos = -5 * SECOND;

    @Test
    void accruesWithoutBoundAfterACrash() {
        PhiAccrualDetector detector = fed(20, SECOND);
        double before = detector.phi(MEMBER, nowNanos);
        for (int doubling = 0; doubling < 20; doubling++) {
            double later = detector.phi(MEMBER, nowNanos + (SECOND << doubling));
            assertThat(later).isGreaterThan(before);
            before = later;
        }
        assertThat(before).isGreaterThan(100_000);
    }

    @Test
    void staysBoundedWhileHeartbeatsCome() {
        PhiAccrualDetector detector = fed(2, SECOND);
        for (int i = 0; i < 3_000; i++) {
            assertThat(detector.phi(MEMBER, nowNanos + SECOND)).isLessThanOrEqualTo(1);
            nowNanos += SECOND;
            detector.signOfLife(MEMBER, nowNanos);
            assertThat(detector.phi(MEMBER, nowNanos)).isZero();
        }
    }

    @Test
    void adaptsToTheNetwork() {
        double fast = fed(1_000, SECOND / 10).phi(MEMBER, nowNanos + SECOND);
        double slow = fed(1_000, 4 * SECOND).phi(MEMBER, nowNanos + SECOND);
        assertThat(fast / slow).isCloseTo(4.02 / 0.1245, within(0.1));
    }

    @Test
    void forgetsHowTheNetworkWasOneAndAHalfWindowsAgo() {
        PhiAccrualDetector detector = fed(1_000, 4 * SECOND);
        feed(detector, 1_500, SECOND);
        assertThat(detector.detectionTimeoutNanos(MEMBER))
                .isEqualTo(fed(1_001, SECOND).detectionTimeoutNanos(MEMBER));
    }

    @Test
    void detectsLaterWithAHigherThreshold() {
        double low = fed(10, SECOND, 4.0).detectionTimeoutNanos(MEMBER);
        double high = fed(10, SECOND, 12.0).detectionTimeoutNanos(MEMBER);
        assertThat(high).isCloseTo(3 * low, within(1.0));
    }

    private PhiAccrualDetector fed(int signs, long gapNanos) {
        return fed(signs, gapNanos, 8.0);
    }

    private PhiAccrualDetector fed(int signs, long gapNanos, double threshold) {
        var settings = new DetectorSettings(threshold, 1_000, Duration.ofSeconds(10), Duration.ofSeconds(5));
        var detector = SingleMemberFixtures.detector(settings);
        feed(detector, signs, gapNanos);
        return detector;
    }

    private void feed(PhiAccrualDetector detector, int signs, long gapNanos) {
        for (int i = 0; i < signs; i++) {
            nowNanos += gapNanos;
            detector.signOfLife(MEMBER, nowNanos);
        }
    }
}
