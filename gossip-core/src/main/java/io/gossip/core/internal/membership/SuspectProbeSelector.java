/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.internal.detection.PhiAccrualDetector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Selects the live members that are about to be declared dead. They are probed first, so that a healthy one can send a
 * direct heartbeat instead of depending on relayed ones. This is the direct probe of SWIM (Das, Gupta, Motivala, DSN
 * 2002), sent as an ordinary SYN. The detector does not wait for the response, so a failure is detected no later.
 */
public final class SuspectProbeSelector {
    /** The maximum number of probes per round. When many members fall silent at once, more probes would not help. */
    private static final int MAX_PROBES = 2;

    /** Probing starts this many rounds before the timeout, because each probe may be lost. */
    private static final int ROUNDS_BEFORE = 4;

    /** A member is dead only above the threshold, not at it. */
    private static final long BEYOND_NANOS = 1_000;

    private record Suspect(TrackedMember member, double phi) {}

    private static final Comparator<Suspect> IN_TURN = Comparator.<Suspect>comparingLong(
                    suspect -> suspect.member.probedInSweep())
            .thenComparing(Comparator.comparingDouble(Suspect::phi).reversed());

    private final PhiAccrualDetector detector;
    private boolean active;
    private double threshold;
    private double intervalNanos;
    private final List<Suspect> toProbe = new ArrayList<>(MAX_PROBES + 1);
    private long sweep;
    private double soonestNanos;

    SuspectProbeSelector(PhiAccrualDetector detector) {
        this.detector = detector;
    }

    /** Starts a new sweep over all members. */
    void begin(GossipConfig config) {
        active = config.detector().rule().asksFirst();
        threshold = config.detector().phiThreshold();
        intervalNanos = config.gossipInterval().toNanos();
        toProbe.clear();
        soonestNanos = Double.POSITIVE_INFINITY;
        sweep++;
    }

    /**
     * Considers a live member for probing. The least recently probed come first, so that each suspect is probed once
     * before any is probed twice. Among those, the highest phi comes first, because that member has the least time
     * left.
     */
    void consider(TrackedMember member, double phi) {
        if (active && isSuspicious(phi)) {
            double leftNanos = (1 - phi / threshold) * detector.detectionTimeoutNanos(member.slot());
            soonestNanos = Math.min(soonestNanos, leftNanos + BEYOND_NANOS);
        }
        if (active && isSuspicious(phi) && isNearVerdict(member, phi)) {
            toProbe.add(new Suspect(member, phi));
            if (toProbe.size() > MAX_PROBES) {
                toProbe.sort(IN_TURN);
                toProbe.remove(MAX_PROBES);
            }
        }
    }

    /**
     * {@return the nanoseconds until the first suspect is dead if it stays silent, or infinity if there is no suspect}
     */
    public double earliestTimeoutNanos() {
        return soonestNanos;
    }

    /** Returns whether phi is high enough for {@link #consider} to find a member near its timeout. */
    boolean isSuspicious(double phi) {
        return phi > threshold / 2;
    }

    private boolean isNearVerdict(TrackedMember member, double phi) {
        double phiPerRound = threshold * intervalNanos / detector.detectionTimeoutNanos(member.slot());
        return phi + ROUNDS_BEFORE * phiPerRound > threshold;
    }

    /** Returns the suspects to probe, and records them as probed. */
    public List<TrackedMember> toProbe() {
        List<TrackedMember> asked = new ArrayList<>();
        for (Suspect suspect : toProbe) {
            suspect.member.markProbed(sweep);
            asked.add(suspect.member);
        }
        return asked;
    }
}
