/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.heartbeat;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.internal.detection.PhiAccrualDetector;
import io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict;
import java.util.concurrent.TimeUnit;

/**
 * The validator and the detector of one member, connected as in the engine, with liveness evaluated once per second.
 */
final class MonitoredMember {
    /** The member's slot. It is not 0, so that code which ignores the slot fails. */
    static final int MEMBER = 3;

    static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    final HeartbeatValidator validator = validator(DetectorSettings.DEFAULT.phiThreshold());
    private final PhiAccrualDetector detector = new PhiAccrualDetector(DetectorSettings.DEFAULT);
    private long nowNanos;
    int arrivals;
    int secondsDead;
    boolean live;

    MonitoredMember() {
        detector.begin(MEMBER);
    }

    static HeartbeatValidator validator(double phiThreshold) {
        HeartbeatValidator validator = new HeartbeatValidator(phiThreshold);
        validator.start(MEMBER, 0);
        return validator;
    }

    Verdict relayed(long heartbeat) {
        return observe(heartbeat, false);
    }

    Verdict direct(long heartbeat) {
        return observe(heartbeat, true);
    }

    /** Ends the second: evaluates liveness as a round does. */
    void nextSecond() {
        nowNanos += SECOND;
        live = detector.isLive(MEMBER, nowNanos);
        if (!live) {
            detector.forgetIntervals(MEMBER);
            secondsDead++;
        }
    }

    /** Returns a member whose heartbeat has arrived once per second, up to the given value. */
    static MonitoredMember heardUpTo(long heartbeat, long step) {
        var member = new MonitoredMember();
        for (long h = step; h <= heartbeat; h += step) {
            member.relayed(h);
            member.nextSecond();
        }
        member.arrivals = 0;
        member.secondsDead = 0;
        return member;
    }

    private Verdict observe(long heartbeat, boolean direct) {
        Verdict verdict = validator.observe(MEMBER, heartbeat, direct, detector.phi(MEMBER, nowNanos), nowNanos);
        if (verdict.isSignOfLife()) {
            detector.signOfLife(MEMBER, nowNanos);
            arrivals++;
        }
        return verdict;
    }
}
