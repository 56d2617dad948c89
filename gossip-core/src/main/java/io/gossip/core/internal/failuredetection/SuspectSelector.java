/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.failuredetection;

import io.gossip.core.detection.PhiAccrualDetector;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.internal.membership.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The live members that are about to be called dead: they are written to before, so that a healthy one can speak for
 * itself instead of waiting to be gossiped about. That is the direct probe of SWIM (Das, Gupta, Motivala, DSN 2002),
 * made of an ordinary SYN. The verdict does not wait for the answer, so a death is found no later.
 */
public final class SuspectSelector {
    /** Most asked in one round: when many fall silent at once, it is not for want of asking. */
    private static final int MOST = 2;

    /** Asked from so many rounds before the verdict on; each may be lost on the way. */
    private static final int ROUNDS_BEFORE = 4;

    /** The verdict is due beyond the threshold, not at it. */
    private static final long BEYOND_NANOS = 1_000;

    private record Suspect(Member member, double phi) {}

    private static final Comparator<Suspect> IN_TURN = Comparator.<Suspect>comparingLong(
                    suspect -> suspect.member.probedInSweep())
            .thenComparing(Comparator.comparingDouble(Suspect::phi).reversed());

    private final PhiAccrualDetector detector;
    private boolean active;
    private double threshold;
    private double intervalNanos;
    private final List<Suspect> toAsk = new ArrayList<>(MOST + 1);
    private long sweep;
    private double soonestNanos;

    public SuspectSelector(PhiAccrualDetector detector) {
        this.detector = detector;
    }

    /** Begins anew: what follows is one look at all members. */
    public void begin(GossipConfig config) {
        active = config.detector().rule().asksFirst();
        threshold = config.detector().phiThreshold();
        intervalNanos = config.gossipInterval().toNanos();
        toAsk.clear();
        soonestNanos = Double.POSITIVE_INFINITY;
        sweep++;
    }

    /**
     * Takes a live member into account. Who was asked longest ago comes first, so that each of many gets its chance before
     * one gets the next; of those, the most suspicious, because it has the least time left.
     */
    public void consider(Member member, double phi) {
        if (active && isWorthALook(phi)) {
            double leftNanos = (1 - phi / threshold) * detector.detectionTimeoutNanos(member.slot());
            soonestNanos = Math.min(soonestNanos, leftNanos + BEYOND_NANOS);
        }
        if (active && isWorthALook(phi) && isNearVerdict(member, phi)) {
            toAsk.add(new Suspect(member, phi));
            if (toAsk.size() > MOST) {
                toAsk.sort(IN_TURN);
                toAsk.remove(MOST);
            }
        }
    }

    /** {@return how long until the first of them is to be called dead if it stays silent, ns; infinite if nobody is suspected} */
    public double soonestVerdictNanos() {
        return soonestNanos;
    }

    /** Whether phi is so high that {@link #consider} may find a live member near its verdict. */
    public boolean isWorthALook(double phi) {
        return phi > threshold / 2;
    }

    private boolean isNearVerdict(Member member, double phi) {
        double phiPerRound = threshold * intervalNanos / detector.detectionTimeoutNanos(member.slot());
        return phi + ROUNDS_BEFORE * phiPerRound > threshold;
    }

    /** Those whose turn it is; who asks for them asks them. */
    public List<Member> toAsk() {
        List<Member> asked = new ArrayList<>();
        for (Suspect suspect : toAsk) {
            suspect.member.markProbed(sweep);
            asked.add(suspect.member);
        }
        return asked;
    }
}
