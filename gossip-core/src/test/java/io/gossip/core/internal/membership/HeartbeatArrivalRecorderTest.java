/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.detection.Hearing;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests how a burst of digests, as in a mass join, affects a member's mean inter-arrival time. */
class HeartbeatArrivalRecorderTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final int FANOUT = 3;

    private MemberLifecycleRegistry members = registry(DetectorRule.SELF_DOUBTING);
    private int member;
    private long nowNanos = 5 * SECOND;

    @Test
    void burstDoesNotMakeUsualRateLookSilent() {
        Hearing hearing = hearBy(DetectorRule.SELF_DOUBTING);
        rounds(hearing, 3, 300);
        rounds(hearing, 2, 1);
        assertThat(phi(nowNanos + 5 * SECOND)).isLessThan(4);
    }

    @Test
    void burstMakesUsualRateLookSilentInReferenceMode() {
        Hearing hearing = hearBy(DetectorRule.REFERENCE);
        rounds(hearing, 3, 300);
        rounds(hearing, 2, 1);
        assertThat(phi(nowNanos + 5 * SECOND)).isGreaterThan(80);
    }

    @Test
    void recordsFirstSampleDuringBurst() {
        Hearing hearing = hearBy(DetectorRule.SELF_DOUBTING);
        for (int digest = 0; digest < 100; digest++) {
            hearing.heard(nowNanos);
        }
        HeartbeatArrivalRecorder.heard(members, member, nowNanos);
        HeartbeatArrivalRecorder.heard(members, member, nowNanos + 1_000_000);
        assertThat(phi(nowNanos + 1_000_000)).isZero();
        assertThat(members.detector.samples(member)).isEqualTo(1);
    }

    @Test
    void recordsLongSamplesDuringLastingBurst() {
        Hearing hearing = hearBy(DetectorRule.SELF_DOUBTING);
        for (int round = 0; round < 2_000; round++) {
            hearing.roundBegan(nowNanos, 10);
            for (int digest = 1; digest <= 100; digest++) {
                hearing.heard(nowNanos + digest * SECOND / 101);
            }
            nowNanos += SECOND;
            HeartbeatArrivalRecorder.heard(members, member, nowNanos);
        }
        assertThat(members.detector.detectionTimeoutNanos(member) / SECOND).isCloseTo(8, within(0.3));
    }

    private Hearing hearBy(DetectorRule rule) {
        members = registry(rule);
        member = members.admit(identity("a"), TrackedMember.Origin.VERIFIED, 1, 0)
                .slot();
        return members.hearing();
    }

    private static MemberLifecycleRegistry registry(DetectorRule rule) {
        GossipConfig config = GossipConfig.builder(identity("self"), "c")
                .gossipInterval(Duration.ofNanos(SECOND))
                .fanout(FANOUT)
                .detector(DetectorSettings.DEFAULT.with(rule))
                .build();
        return new MemberLifecycleRegistry(config, new EffectBuffer(new EngineCounters()));
    }

    private double phi(long atNanos) {
        return members.detector.phi(member, members.hearing().listenedNanos(atNanos));
    }

    private static NodeIdentity identity(String nodeId) {
        return new NodeIdentity(nodeId, 1, GossipAddress.parse("127.0.0.1:1"));
    }

    /** Runs rounds with a number of digests each, all of which carry a new heartbeat of the member. */
    private void rounds(Hearing hearing, int count, int digests) {
        for (int round = 0; round < count; round++) {
            hearing.roundBegan(nowNanos, 10);
            for (int digest = 1; digest <= digests; digest++) {
                long atNanos = nowNanos + digest * SECOND / (digests + 1);
                hearing.heard(atNanos);
                HeartbeatArrivalRecorder.heard(members, member, atNanos);
            }
            nowNanos += SECOND;
        }
    }
}
