/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.heartbeat;

import static io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict.ADOPTED_JUMP;
import static io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict.DISOWNED;
import static io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict.FIRST;
import static io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict.HELD;
import static io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict.OLD;
import static io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict.OUTVOTED;
import static io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict.REFUTED;
import static io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict.RISE;
import static io.gossip.core.internal.heartbeat.MonitoredMember.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Tests each rule alone. {@link HeartbeatValidatorScenarioTest} tests them together. */
class HeartbeatValidatorTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long GREATEST = -1L;
    private static final double SILENT = 4.0;
    private static final double TALKING = 0.5;

    private final HeartbeatValidator validator = MonitoredMember.validator(8.0);
    private long nowNanos = 77;

    @Test
    void behavesLikeChitchatWithoutForgeries() {
        assertThat(validator.accepted(MEMBER)).isZero();
        assertThat(relayed(0, Double.NaN)).isEqualTo(OLD);
        assertThat(relayed(5, Double.NaN)).isEqualTo(FIRST);
        assertThat(relayed(5, Double.NaN)).isEqualTo(OLD);
        assertThat(relayed(6, Double.NaN)).isEqualTo(RISE);
        assertThat(relayed(0, TALKING)).isEqualTo(OLD);
        assertThat(relayed(7, TALKING)).isEqualTo(RISE);
        assertThat(validator.accepted(MEMBER)).isEqualTo(7);
    }

    @Test
    void countsOnlyProgressAsArrival() {
        assertThat(Verdict.values())
                .filteredOn(Verdict::isSignOfLife)
                .containsExactlyInAnyOrder(RISE, ADOPTED_JUMP, REFUTED);
    }

    @Test
    void acceptsRelayedIncreaseUpToAllowance() {
        validator.start(MEMBER, 10);
        assertThat(relayed(1_011, TALKING)).isEqualTo(HELD);
        assertThat(relayed(1_010, TALKING)).isEqualTo(RISE);
        nowNanos += 5 * SECOND;
        assertThat(relayed(1_010 + 6_001, TALKING)).isEqualTo(HELD);
        assertThat(relayed(1_010 + 6_000, TALKING)).isEqualTo(RISE);
    }

    @Test
    void growsTheAllowanceWithTimeWithoutOverflow() {
        assertThat(HeartbeatValidator.allowance(1_000, -1)).isEqualTo(1_000);
        assertThat(HeartbeatValidator.allowance(1_000, 1)).isEqualTo(2_000);
        assertThat(HeartbeatValidator.allowance(1_000, SECOND)).isEqualTo(2_000);
        assertThat(HeartbeatValidator.allowance(1_000_000, Long.MAX_VALUE)).isGreaterThan(9_000_000_000_000_000L);
    }

    @Test
    void acceptsAnyDirectIncrease() {
        validator.start(MEMBER, 10);
        assertThat(direct(GREATEST - 1, TALKING)).isEqualTo(RISE);
        assertThat(relayed(GREATEST, TALKING)).isEqualTo(RISE);
        assertThat(relayed(1, TALKING)).isEqualTo(OLD);
    }

    @Test
    void adoptsAJumpThatRoseTwiceWhileTheMemberIsSilent() {
        validator.start(MEMBER, 10);
        assertThat(relayed(50_000, TALKING)).isEqualTo(HELD);
        assertThat(relayed(50_003, TALKING)).isEqualTo(HELD);
        assertThat(relayed(50_004, TALKING)).isEqualTo(HELD);
        assertThat(relayed(50_004, SILENT)).isEqualTo(HELD);
        assertThat(relayed(50_005, SILENT)).isEqualTo(ADOPTED_JUMP);
        assertThat(validator.accepted(MEMBER)).isEqualTo(50_005);
    }

    @Test
    void dropsClaimWhenAcceptedHeartbeatRises() {
        validator.start(MEMBER, 10);
        relayed(50_000, SILENT);
        relayed(50_001, SILENT);
        assertThat(relayed(11, SILENT)).isEqualTo(RISE);
        assertThat(relayed(50_002, SILENT)).isEqualTo(HELD);
        assertThat(relayed(50_003, SILENT)).isEqualTo(HELD);
        assertThat(relayed(50_004, SILENT)).isEqualTo(ADOPTED_JUMP);
    }

    @Test
    void isNotBlockedByAGreaterForgedClaim() {
        validator.start(MEMBER, 10);
        relayed(GREATEST, SILENT);
        Verdict verdict = HELD;
        for (int i = 0; i < 12 && verdict == HELD; i++) {
            verdict = relayed(50_000 + i, SILENT);
            if (verdict == HELD) {
                assertThat(relayed(GREATEST, SILENT)).isEqualTo(HELD);
            }
        }
        assertThat(verdict).isEqualTo(ADOPTED_JUMP);
        assertThat(validator.accepted(MEMBER)).isLessThan(50_020);
    }

    @Test
    void oneDirectHeartbeatAboveFloorRefutesLeap() {
        validator.start(MEMBER, 10);
        assertThat(relayed(900, TALKING)).isEqualTo(RISE);
        assertThat(direct(11, TALKING)).isEqualTo(OLD);
        assertThat(direct(12, 1.0)).isEqualTo(REFUTED);
        assertThat(validator.accepted(MEMBER)).isEqualTo(12);
    }

    @Test
    void twoRisingDirectHeartbeatsBelowFloorRefute() {
        validator.start(MEMBER, 1_000);
        relayed(1_001, TALKING);
        assertThat(direct(3, 1.0)).isEqualTo(OLD);
        assertThat(direct(2, 1.0)).isEqualTo(OLD);
        assertThat(direct(4, 1.0)).isEqualTo(REFUTED);
    }

    @Test
    void fourRelayedIncreasesAboveFloorRefuteLeap() {
        validator.start(MEMBER, 10);
        relayed(900, TALKING);
        assertThat(relayed(11, 3.9)).isEqualTo(OLD);
        for (int heartbeat = 12; heartbeat < 16; heartbeat++) {
            assertThat(relayed(heartbeat, SILENT)).isEqualTo(OLD);
        }
        assertThat(relayed(15, SILENT)).isEqualTo(OLD);
        assertThat(relayed(16, SILENT)).isEqualTo(REFUTED);
    }

    @Test
    void needsFourTimesTheEvidenceAtOrBelowFloor() {
        validator.start(MEMBER, 1_000);
        relayed(1_001, TALKING);
        for (int heartbeat = 1; heartbeat <= 16; heartbeat++) {
            assertThat(relayed(heartbeat, Double.NaN)).isEqualTo(OLD);
        }
        assertThat(relayed(17, Double.NaN)).isEqualTo(OUTVOTED);
    }

    @Test
    void resetsEvidenceWhenAcceptedHeartbeatRises() {
        validator.start(MEMBER, 10);
        relayed(900, TALKING);
        for (int heartbeat = 11; heartbeat < 15; heartbeat++) {
            relayed(heartbeat, SILENT);
        }
        assertThat(relayed(901, SILENT)).isEqualTo(RISE);
        assertThat(relayed(15, SILENT)).isEqualTo(OLD);
        assertThat(relayed(16, SILENT)).isEqualTo(OLD);
    }

    @Test
    void rejectsRefutedValueFromRelays() {
        validator.start(MEMBER, 10);
        relayed(900, TALKING);
        direct(11, SILENT);
        assertThat(relayed(900, TALKING)).isEqualTo(DISOWNED);
        assertThat(relayed(12, TALKING)).isEqualTo(RISE);
        assertThat(relayed(900, SILENT)).isEqualTo(DISOWNED);
        assertThat(direct(900, TALKING)).isEqualTo(RISE);
    }

    @Test
    void valuesBelowUsualIncreaseAreWeakEvidence() {
        beat(10, 40);
        assertThat(relayed(430, TALKING)).isEqualTo(RISE);
        for (int heartbeat = 401; heartbeat < 417; heartbeat++) {
            assertThat(relayed(heartbeat, SILENT)).isEqualTo(OLD);
        }
        assertThat(relayed(417, SILENT)).isEqualTo(REFUTED);
    }

    @Test
    void valuesBelowLeapAreStrongEvidence() {
        beat(10, 40);
        assertThat(relayed(600, TALKING)).isEqualTo(RISE);
        for (int heartbeat = 401; heartbeat < 405; heartbeat++) {
            assertThat(relayed(heartbeat, SILENT)).isEqualTo(OLD);
        }
        assertThat(relayed(405, SILENT)).isEqualTo(REFUTED);
    }

    @Test
    void reorderedDatagramDoesNotRefuteUsualIncrease() {
        beat(10, 40);
        assertThat(relayed(410, TALKING)).isEqualTo(RISE);
        assertThat(direct(405, 1.5)).isEqualTo(OLD);
        assertThat(direct(409, 2.0)).isEqualTo(OLD);
        assertThat(relayed(410, 2.0)).isEqualTo(OLD);
        assertThat(relayed(420, 2.0)).isEqualTo(RISE);
    }

    @Test
    void followsARestartBelowTheFloorOfAUsualRise() {
        beat(10, 40);
        assertThat(relayed(410, TALKING)).isEqualTo(RISE);
        assertThat(direct(3, 1.5)).isEqualTo(OLD);
        assertThat(direct(13, 2.5)).isEqualTo(REFUTED);
    }

    @Test
    void leapDependsOnElapsedTimeAndHalfTheThreshold() {
        assertThat(HeartbeatValidator.isLeap(40, 10, 0, 4)).isFalse();
        assertThat(HeartbeatValidator.isLeap(41, 10, 0, 4)).isTrue();
        assertThat(HeartbeatValidator.isLeap(70, 10, 3, 4)).isFalse();
        assertThat(HeartbeatValidator.isLeap(71, 10, 3, 4)).isTrue();
        assertThat(HeartbeatValidator.isLeap(41, 10, Double.NaN, 4)).isTrue();
        assertThat(HeartbeatValidator.isLeap(GREATEST, 10, 3, 4)).isTrue();
    }

    @Test
    void learnsNoRateFromSingleLeap() {
        beat(10, 40);
        assertThat(relayed(1_000, TALKING)).isEqualTo(RISE);
        assertThat(relayed(1_100, TALKING)).isEqualTo(RISE);
        assertThat(direct(1_050, 1.5)).isEqualTo(REFUTED);
    }

    @Test
    void relayedRefutationDoesNotReviveDeadMember() {
        validator.start(MEMBER, 10);
        relayed(900, TALKING);
        for (int heartbeat = 11; heartbeat < 15; heartbeat++) {
            assertThat(relayed(heartbeat, Double.NaN)).isEqualTo(OLD);
        }
        assertThat(relayed(15, Double.NaN)).isEqualTo(OUTVOTED);
        assertThat(OUTVOTED.isSignOfLife()).isFalse();
        assertThat(validator.accepted(MEMBER)).isEqualTo(15);
        assertThat(relayed(16, Double.NaN)).isEqualTo(RISE);
    }

    @Test
    void comparesUnsigned() {
        validator.start(MEMBER, Long.MAX_VALUE);
        assertThat(relayed(Long.MIN_VALUE, TALKING)).isEqualTo(RISE);
        assertThat(relayed(Long.MAX_VALUE, TALKING)).isEqualTo(OLD);
        validator.start(MEMBER, GREATEST - 1);
        assertThat(relayed(GREATEST, TALKING)).isEqualTo(RISE);
        assertThat(relayed(1, TALKING)).isEqualTo(OLD);
    }

    /** Sends a number of equal increases, one mean inter-arrival time apart. */
    private void beat(int rise, int times) {
        for (int i = 1; i <= times; i++) {
            relayed((long) i * rise, 1);
            nowNanos += SECOND;
        }
    }

    private Verdict relayed(long heartbeat, double phi) {
        return validator.observe(MEMBER, heartbeat, false, phi, nowNanos);
    }

    private Verdict direct(long heartbeat, double phi) {
        return validator.observe(MEMBER, heartbeat, true, phi, nowNanos);
    }

    @Test
    void fastPathAgreesWithFullValidation() {
        RandomGenerator random = new SplittableRandom(7);
        HeartbeatValidator validated = new HeartbeatValidator(8);
        HeartbeatValidator quick = new HeartbeatValidator(8);
        int plain = 0;
        for (long step = 0; step < 20_000; step++) {
            if (step % 50 == 0) {
                validated.start(0, 10_000);
                quick.start(0, 10_000);
            }
            long heartbeat = validated.accepted(0) + random.nextInt(-20, random.nextInt(8) == 0 ? 3_000 : 40);
            boolean direct = random.nextInt(5) == 0;
            double phi = random.nextDouble(6);
            long nowNanos = TimeUnit.MILLISECONDS.toNanos(300 * step);
            Verdict expected = validated.observe(0, heartbeat, direct, phi, nowNanos);
            if (quick.tryAcceptSmallRise(0, heartbeat, nowNanos)) {
                plain++;
                assertThat(expected).isEqualTo(RISE);
            } else {
                assertThat(quick.observe(0, heartbeat, direct, phi, nowNanos)).isEqualTo(expected);
            }
            assertThat(quick.accepted(0)).isEqualTo(validated.accepted(0));
        }
        assertThat(plain).isGreaterThan(5_000);
    }

    private static HeartbeatValidator resumedAt900(long nowNanos) {
        HeartbeatValidator heartbeats = new HeartbeatValidator(8);
        heartbeats.start(0, 100);
        heartbeats.observe(0, 400, false, 1, 0);
        heartbeats.resume(0, 900, nowNanos);
        return heartbeats;
    }

    @Test
    void afterResumeRestartRefutesButLateDatagramDoesNot() {
        HeartbeatValidator heartbeats = resumedAt900(0);

        assertThat(heartbeats.observe(0, 850, true, 2, 1)).isEqualTo(Verdict.OLD);
        assertThat(heartbeats.observe(0, 200, true, 2, 2)).isEqualTo(Verdict.OLD);
        assertThat(heartbeats.observe(0, 210, true, 2, 3)).isEqualTo(Verdict.REFUTED);
    }

    @Test
    void timeBeforeResumeEarnsNoAllowance() {
        long nowNanos = TimeUnit.MINUTES.toNanos(5);

        assertThat(resumedAt900(nowNanos).observe(0, 200_000, false, 1, nowNanos))
                .isEqualTo(Verdict.HELD);
    }
}
