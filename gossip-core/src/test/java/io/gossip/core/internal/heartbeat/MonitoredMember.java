/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.heartbeat;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.detection.PhiAccrualDetector;
import io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict;
import java.util.concurrent.TimeUnit;

/** Ledger and detector of one member wired as the engine wires them, with liveness evaluated once a second. */
final class MonitoredMember {
    /** Its slot: not the first, so that nobody who forgets to ask for it is right. */
    static final int MEMBER = 3;

    static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    final HeartbeatValidator ledger = ledger(DetectorSettings.DEFAULT.phiThreshold());
    private final PhiAccrualDetector detector = new PhiAccrualDetector(DetectorSettings.DEFAULT);
    private long nowNanos;
    int signsOfLife;
    int secondsDead;
    boolean live;

    MonitoredMember() {
        detector.begin(MEMBER);
    }

    static HeartbeatValidator ledger(double phiThreshold) {
        HeartbeatValidator ledger = new HeartbeatValidator(phiThreshold);
        ledger.start(MEMBER, 0);
        return ledger;
    }

    Verdict hearsay(long heartbeat) {
        return observe(heartbeat, false);
    }

    Verdict ownVoice(long heartbeat) {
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

    /** A member that was heard once a second up to this heartbeat, from 1. */
    static MonitoredMember heardUpTo(long heartbeat, long step) {
        var member = new MonitoredMember();
        for (long h = step; h <= heartbeat; h += step) {
            member.hearsay(h);
            member.nextSecond();
        }
        member.signsOfLife = 0;
        member.secondsDead = 0;
        return member;
    }

    private Verdict observe(long heartbeat, boolean ownVoice) {
        Verdict verdict = ledger.observe(MEMBER, heartbeat, ownVoice, detector.phi(MEMBER, nowNanos), nowNanos);
        if (verdict.isSignOfLife()) {
            detector.signOfLife(MEMBER, nowNanos);
            signsOfLife++;
        }
        return verdict;
    }
}
