/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.heartbeat;

import static io.gossip.core.internal.heartbeat.MonitoredMember.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the validation rules in combination, with forgeries and bad networks, for running and for dead members. */
class HeartbeatValidatorScenarioTest {
    private static final long GREATEST = -1L;

    @ParameterizedTest
    @MethodSource("io.gossip.core.RandomSeeds#seeds")
    void neverSilencesAHealthyMemberByAForgedGreatestHeartbeat(long randomSeed) {
        Random random = new Random(randomSeed);
        MonitoredMember member = MonitoredMember.heardUpTo(300, 3);
        for (long h = 303; h < 3_000; h += 3) {
            for (int forged = random.nextInt(5); forged > 0; forged--) {
                member.relayed(GREATEST - random.nextInt(3));
            }
            member.relayed(h);
            assertThat(member.validator.accepted(MEMBER)).isEqualTo(h);
            member.nextSecond();
        }
        assertThat(member.secondsDead).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 10, 100, 900, 1_000, 2_000, 1L << 32, Long.MAX_VALUE, -2, -1})
    void directHeartbeatsRefuteAnyForgeryBeforeTimeout(long forgedRise) {
        MonitoredMember member = MonitoredMember.heardUpTo(300, 3);
        member.direct(300 + forgedRise < 300 && forgedRise > 0 ? GREATEST : 300 + forgedRise);
        for (long h = 303; h < 400; h += 3) {
            member.direct(h);
            member.nextSecond();
        }
        assertThat(member.validator.accepted(MEMBER)).isEqualTo(399);
        assertThat(member.secondsDead).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 10, 100, 900, 1_000})
    void relayedHeartbeatsRefuteSmallForgery(long forgedRise) {
        MonitoredMember member = MonitoredMember.heardUpTo(300, 3);
        member.relayed(300 + forgedRise);
        for (long h = 303; h < 600; h += 3) {
            member.relayed(h);
            member.relayed(300 + forgedRise); // a peer that accepted the forgery keeps relaying it
            member.nextSecond();
        }
        assertThat(member.validator.accepted(MEMBER)).isEqualTo(597);
        assertThat(member.live).isTrue();
        assertThat(member.secondsDead).isLessThanOrEqualTo(5);
    }

    @Test
    void relayedHeartbeatsRefuteRepeatedForgeries() {
        MonitoredMember member = MonitoredMember.heardUpTo(3_000, 3);
        member.relayed(3_500);
        member.relayed(3_999);
        for (long h = 3_003; h < 3_300; h += 3) {
            if (h == 3_030) {
                member.relayed(3_998);
            }
            member.relayed(h);
            member.nextSecond();
        }
        assertThat(member.validator.accepted(MEMBER)).isEqualTo(3_297);
        assertThat(member.live).isTrue();
    }

    @ParameterizedTest
    @MethodSource("io.gossip.core.RandomSeeds#seeds")
    void recoversSoonAfterRandomForgerStops(long randomSeed) {
        Random random = new Random(randomSeed);
        MonitoredMember member = MonitoredMember.heardUpTo(3_000, 3);
        long h = 3_000;
        for (int second = 0; second < 60; second++, h += 3) {
            for (int forged = random.nextInt(4); forged > 0; forged--) {
                long forgery = random.nextBoolean() ? h + random.nextInt(2_000) - 500 : random.nextLong();
                if (random.nextInt(4) == 0) {
                    member.direct(forgery); // even with a forged source address
                } else {
                    member.relayed(forgery);
                }
            }
            member.relayed(h);
            member.nextSecond();
        }
        for (int second = 0; second < 60; second++, h += 3) {
            member.relayed(h);
            member.relayed(h - random.nextInt(6));
            if (second % 10 == 0) {
                member.direct(h);
            }
            member.nextSecond();
        }
        assertThat(member.validator.accepted(MEMBER)).isEqualTo(h - 3);
        assertThat(member.live).isTrue();
    }

    @ParameterizedTest
    @MethodSource("io.gossip.core.RandomSeeds#seeds")
    void keepsADeadMemberDeadAlthoughLaggingPeersRepeatItsOldHeartbeats(long randomSeed) {
        Random random = new Random(randomSeed);
        MonitoredMember member = MonitoredMember.heardUpTo(5_000, 10);
        for (int second = 0; second < 600; second++) {
            for (int peer = 0; peer < 6; peer++) {
                // Most lag by seconds. Some return from a partition and lag by minutes, until they learn from this
                // node.
                int lag = second < 5 ? random.nextInt(100) : random.nextInt(4_000);
                member.relayed(random.nextInt(10) == 0 ? 5_000 - lag : 5_000);
            }
            member.nextSecond();
        }
        assertThat(member.arrivals).isLessThanOrEqualTo(1);
        assertThat(member.live).isFalse();
        assertThat(member.secondsDead).isGreaterThan(580);
    }

    @Test
    void delayedDatagramsCountAsAtMostOneArrival() {
        MonitoredMember member = MonitoredMember.heardUpTo(500, 10);
        for (long late = 460; late < 500; late += 10) {
            member.direct(late);
            member.relayed(late);
        }
        for (int second = 0; second < 30; second++) {
            member.direct(499);
            member.relayed(499);
            member.relayed(500);
            member.nextSecond();
        }
        assertThat(member.arrivals).isLessThanOrEqualTo(1);
        assertThat(member.live).isFalse();
    }

    @ParameterizedTest
    @MethodSource("io.gossip.core.RandomSeeds#seeds")
    void acceptsGreatestOfReorderedHeartbeats(long randomSeed) {
        Random random = new Random(randomSeed);
        MonitoredMember member = MonitoredMember.heardUpTo(300, 3);
        for (long h = 303; h < 3_000; h += 3) {
            member.relayed(h);
            for (int late = 0; late < 4; late++) {
                long old = h - random.nextInt(300);
                if (random.nextInt(4) == 0) {
                    member.direct(old);
                } else {
                    member.relayed(old);
                }
                assertThat(member.validator.accepted(MEMBER)).isEqualTo(h);
            }
            member.nextSecond();
        }
        assertThat(member.secondsDead).isZero();
    }

    @Test
    void followsAMemberThatRestartsWithinItsGeneration() {
        MonitoredMember member = MonitoredMember.heardUpTo(5_000, 10);
        for (long h = 10; h < 200; h += 10) {
            member.direct(h);
            member.relayed(5_000);
            member.nextSecond();
        }
        assertThat(member.validator.accepted(MEMBER)).isEqualTo(190);
        assertThat(member.secondsDead).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsAFloodedMemberLive(boolean direct) {
        MonitoredMember member = MonitoredMember.heardUpTo(500, 10);
        for (long h = 60_000; h < 60_000 * 120L; h += 60_000) {
            if (direct) {
                member.direct(h);
            } else {
                member.relayed(h);
            }
            member.nextSecond();
        }
        assertThat(member.secondsDead).isZero();
        assertThat(member.validator.accepted(MEMBER)).isEqualTo(60_000 * 119L);
    }

    @ParameterizedTest
    @ValueSource(longs = {10, 1_000, 60_000})
    void welcomesAMemberBackAfterALongPartition(long heartbeatsPerSecond) {
        MonitoredMember member = MonitoredMember.heardUpTo(500, 10);
        for (int second = 0; second < 3_600; second++) {
            member.nextSecond();
        }
        assertThat(member.live).isFalse();
        long h = 500 + 3_600 * heartbeatsPerSecond;
        for (int second = 0; second < 5; second++, h += heartbeatsPerSecond) {
            member.relayed(h);
            member.nextSecond();
        }
        assertThat(member.live).isTrue();
        assertThat(member.validator.accepted(MEMBER)).isEqualTo(h - heartbeatsPerSecond);
    }
}
