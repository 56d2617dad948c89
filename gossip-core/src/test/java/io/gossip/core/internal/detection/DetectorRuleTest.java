/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.detection;

import static io.gossip.core.internal.detection.SingleMemberFixtures.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.detection.DetectorSettings;
import org.junit.jupiter.api.Test;

class DetectorRuleTest {
    @Test
    void parsesModeNames() {
        assertThat(DetectorRule.of("reference")).isEqualTo(DetectorRule.REFERENCE);
        assertThat(DetectorRule.of("self-doubting")).isEqualTo(DetectorRule.SELF_DOUBTING);
        assertThatThrownBy(() -> DetectorRule.of("REFERENCE"))
                .hasMessage("the detector mode must be reference or self-doubting, was 'REFERENCE'");
    }

    @Test
    void irregularArrivalEndsSilenceWithoutSample() {
        PhiAccrualDetector detector = SingleMemberFixtures.detector(DetectorSettings.DEFAULT);
        detector.signOutOfRhythm(MEMBER, 5);
        assertThat(detector.silenceNanos(MEMBER, 7)).isEqualTo(2);
        detector.signOfLife(MEMBER, 10);
        detector.signOutOfRhythm(MEMBER, 20);
        assertThat(detector.samples(MEMBER)).isEqualTo(1);
        assertThat(detector.silenceNanos(MEMBER, 21)).isEqualTo(1);
    }
}
