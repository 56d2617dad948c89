/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.study;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.wire.ProtocolVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ScaleStudyTest {
    @Test
    void modelledClusterMatchesRealTrafficAndPropagationTime() {
        ScaleStudy study = new ScaleStudy(() -> 0);

        ScaleRow real = study.measure(60, 20, ProtocolVersion.V2);
        ScaleRow modelled = study.measureModelled(60, 20, 8);

        assertThat(modelled.bytesPerSecond() / real.bytesPerSecond()).isBetween(0.9, 1.1);
        assertThat(modelled.spreadSeconds() / real.spreadSeconds()).isBetween(0.5, 2.0);
        assertThat(modelled.falseDeaths()).isZero();
    }

    // Sums over several clusters, because the time at which the last heartbeat before a crash has spread is random.
    @Test
    @Tag("long")
    void modelledClusterMatchesRealDetectionTime() {
        ScaleStudy study = new ScaleStudy(() -> 0);
        double realSeconds = 0;
        double modelledSeconds = 0;

        for (int members = 58; members <= 62; members++) {
            realSeconds += study.measure(members, 20, ProtocolVersion.V2).detectedSeconds();
            modelledSeconds += study.measureModelled(members, 20, 8).detectedSeconds();
        }

        assertThat(modelledSeconds / realSeconds).isBetween(0.8, 1.2);
    }

    @Test
    void enginesJoinAClusterWhoseIdentitiesFillSeveralDatagrams() {
        ScaleRow row = new ScaleStudy(() -> 0).measureModelled(1_000, 200, 2);

        assertThat(row.joinedSeconds()).isLessThan(5);
        assertThat(row.digestBytes()).isBetween(2_000, 2_500);
        assertThat(row.spreadSeconds()).isLessThan(0.05);
        assertThat(row.detectedByAllSeconds()).isLessThan(10);
        assertThat(row.falseDeaths()).isZero();
    }

    @Test
    void measuresAClusterFromJoinToDeath() {
        ScaleRow row = new ScaleStudy(() -> 0).measure(12, 20, ProtocolVersion.V0);

        assertThat(row.digestBytes()).isBetween(12 * 60, 12 * 62 + 8);
        assertThat(row.partial()).isFalse();
        assertThat(row.bytesPerSecond()).isBetween(6 * 12 * 55.0, 8 * 12 * 65.0);
        assertThat(row.joinedSeconds()).isBetween(1.0, 15.0);
        assertThat(row.spreadSeconds()).isBetween(0.001, 8.0);
        assertThat(row.detectedSeconds()).isBetween(1.0, 39.0);
        assertThat(row.detectedByAllSeconds()).isGreaterThanOrEqualTo(row.detectedSeconds());
        assertThat(row.falseDeaths()).isZero();
        assertThat(row.markdown()).startsWith("| 12 | 20 B | V0 | ");
        assertThat(row.json()).startsWith("{\"members\":12,").contains("\"false_deaths\":0,");
    }
}
