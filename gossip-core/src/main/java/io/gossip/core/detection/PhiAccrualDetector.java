/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.detection;

import io.gossip.core.internal.slots.SlotArrays;
import java.util.Arrays;

/**
 * Estimates how suspicious each member's silence is.
 *
 * <p>Phi is the silence measured in mean gaps between signs of life. The mean starts from an assumed gap with the
 * weight of five samples, so that a member heard twice is not judged by one gap. The caller decides what a sign of
 * life is (see {@link HeartbeatLedger}) and when a member counts as dead; it then calls {@link #forgetIntervals}.
 *
 * <p>Revival: the time of the last sign of life outlives {@link #forgetIntervals}. So one sign within the max
 * interval of the one before makes a member live again; after a longer silence it takes two.
 *
 * <p>Members are named by their slots, as in {@link HeartbeatLedger}.
 *
 * <p><b>Threads:</b> confined to one thread.
 *
 * <p><b>Source:</b> Hayashibara, Défago, Yared, Katayama, <i>The φ Accrual Failure Detector</i>, SRDS 2004, §4. We
 * differ as chitchat does: gaps count as exponentially distributed instead of normally, the mean has a prior, and phi
 * leaves out the constant 1 / ln 10, which Cassandra has.
 */
public final class PhiAccrualDetector {
    /** How many samples the assumed gap counts for. */
    private static final int PRIOR_WEIGHT = 5;

    /** After so many gaps what a member tells of its pace takes the place of what is assumed of all. */
    private static final int GAPS_TO_TRUST = 10;

    /** The mean of fewer gaps is much a matter of chance: of a hundred observers, one would wait half as long again as the others. */
    private static final int SETTLED_GAPS = 40;

    private DetectorSettings settings;
    private long maxIntervalNanos;
    private long initialIntervalNanos;
    private final ArrivalWindows windows;

    // of the members whose rhythm is known, when they were compared last
    private int compared;
    private double usualNanos;
    private boolean isComparisonWanted;

    // by slot
    private boolean[] heard = {};
    private long[] lastSignNanos = {};
    private long[] expectedNanos = {};
    private double[] meanNanos = {}; // as the window has it: asked far more often than gaps are recorded

    /**
     * A detector that knows no member.
     *
     * @param settings threshold, window and intervals
     */
    public PhiAccrualDetector(DetectorSettings settings) {
        this.settings = settings;
        this.maxIntervalNanos = settings.maxInterval().toNanos();
        this.initialIntervalNanos = settings.initialInterval().toNanos();
        this.windows = new ArrivalWindows(settings.samplingWindow());
    }

    /**
     * Begins with a member that was never heard. Nothing else may be asked of a slot before.
     *
     * @param member the member's slot
     */
    public void begin(int member) {
        windows.clear(member);
        if (member >= heard.length) {
            int slots = SlotArrays.roomFor(member);
            heard = Arrays.copyOf(heard, slots);
            lastSignNanos = Arrays.copyOf(lastSignNanos, slots);
            expectedNanos = Arrays.copyOf(expectedNanos, slots);
            meanNanos = Arrays.copyOf(meanNanos, slots);
        }
        expectedNanos[member] = Long.MAX_VALUE;
        heard[member] = false;
        lastSignNanos[member] = 0;
        updateMean(member);
    }

    /**
     * Judges by other settings from now on. The rhythm and the last sign of life are kept.
     *
     * @param wanted threshold, window and intervals; the rule is the caller's business
     */
    public void reconfigure(DetectorSettings wanted) {
        settings = wanted;
        maxIntervalNanos = wanted.maxInterval().toNanos();
        initialIntervalNanos = wanted.initialInterval().toNanos();
        windows.resize(wanted.samplingWindow());
        updateMeans();
    }

    /**
     * Assumes another gap of a member before any was seen, as is due when it tells at which pace it beats. It shortens what
     * is assumed of all, and never lengthens it.
     *
     * @param member the member's slot
     * @param gapNanos the gap, ns, above 0; {@link Long#MAX_VALUE} for what is assumed of all
     */
    public void expect(int member, long gapNanos) {
        if (expectedNanos[member] != gapNanos) {
            expectedNanos[member] = gapNanos;
            updateMean(member);
        }
    }

    /**
     * Finds the gap that is usual among the members; due once a round. It stands in for the gaps not seen yet of a young member that
     * {@linkplain #expect tells its pace}, one for each member compared. That shortens its mean by a third at most, and never lengthens it.
     */
    public void compareMembers() {
        if (!isComparisonWanted) {
            return;
        }
        isComparisonWanted = false;
        compared = 0;
        double sumNanos = 0;
        for (int member = 0; member < meanNanos.length; member++) {
            if (windows.size(member) >= GAPS_TO_TRUST) {
                compared++;
                sumNanos += windows.meanNanos(member);
            }
        }
        usualNanos = sumNanos / Math.max(1, compared);
    }

    /**
     * Expects longer gaps, as is due when members are about to gossip less often: the recorded gaps grow, though not
     * beyond the max interval. Else the old rhythm would make the new one look like silence; and without any gaps
     * everybody would be dead.
     *
     * @param factor how many times longer, above 1
     */
    public void stretchIntervals(double factor) {
        windows.stretch(factor, maxIntervalNanos);
        compared = 0;
        updateMeans();
    }

    /**
     * Goes over to another clock: silence lasts as long on the new one as it did on the old one.
     *
     * @param nanos what the new clock shows beyond the old one at this moment, ns
     */
    public void shiftClock(long nanos) {
        for (int member = 0; member < lastSignNanos.length; member++) {
            lastSignNanos[member] += nanos;
        }
    }

    /**
     * Records a sign of life. The gap since the one before joins the window unless it is longer than the max interval.
     *
     * @param member the member's slot
     * @param nowNanos monotonic time, ns; earlier than the last sign counts as the same moment
     */
    public void signOfLife(int member, long nowNanos) {
        if (heard[member]) {
            long gapNanos = silenceNanos(member, nowNanos);
            if (gapNanos <= maxIntervalNanos) {
                windows.record(member, gapNanos);
                updateMean(member);
            }
            lastSignNanos[member] += gapNanos;
        } else {
            heard[member] = true;
            lastSignNanos[member] = nowNanos;
        }
    }

    /**
     * Notes a sign of life that says nothing about the rhythm: it ends the silence, and no gap is recorded.
     *
     * @param member the member's slot
     * @param nowNanos monotonic time, ns; earlier than the last sign counts as the same moment
     */
    public void signOutOfRhythm(int member, long nowNanos) {
        if (!heard[member] || nowNanos - lastSignNanos[member] > 0) {
            lastSignNanos[member] = nowNanos;
        }
        heard[member] = true;
    }

    /**
     * The suspicion.
     *
     * @param member the member's slot
     * @param nowNanos monotonic time, ns
     * @return phi, unitless, at least 0; NaN while no gap is recorded
     */
    public double phi(int member, long nowNanos) {
        return phi(silenceNanos(member, nowNanos), meanNanos[member]);
    }

    /**
     * Whether the member counts as live.
     *
     * @param member the member's slot
     * @param nowNanos monotonic time, ns
     * @return whether phi is defined and at most the threshold
     */
    public boolean isLive(int member, long nowNanos) {
        return phi(member, nowNanos) <= settings.phiThreshold();
    }

    /**
     * Forgets the recorded gaps, as is due when the member was found dead; the last sign of life is kept.
     *
     * @param member the member's slot
     */
    public void forgetIntervals(int member) {
        if (windows.size(member) > 0) {
            windows.clear(member);
            updateMean(member);
        }
    }

    /**
     * The time since the last sign of life.
     *
     * @param member the member's slot
     * @param nowNanos monotonic time, ns
     * @return ns, at least 0; -1 if there was no sign yet
     */
    public long silenceNanos(int member, long nowNanos) {
        return heard[member] ? Math.max(0, nowNanos - lastSignNanos[member]) : -1;
    }

    /**
     * The silence that the detector bears.
     *
     * @param member the member's slot
     * @return the silence after which the member counts as dead, ns; NaN while no gap is recorded
     */
    public double detectionTimeoutNanos(int member) {
        return meanNanos[member] * settings.phiThreshold();
    }

    /**
     * Counts the recorded gaps.
     *
     * @param member the member's slot
     * @return how many, at most the sampling window
     */
    public int samples(int member) {
        return windows.size(member);
    }

    private void updateMeans() {
        for (int member = 0; member < meanNanos.length; member++) {
            updateMean(member);
        }
    }

    private void updateMean(int member) {
        int samples = windows.size(member);
        meanNanos[member] =
                samples == 0 ? Double.NaN : meanNanos(windows.sumNanos(member), samples, assumedNanos(member, samples));
        int unseen = Math.min(SETTLED_GAPS, settings.samplingWindow()) - samples;
        if (unseen > 0 && samples > 0 && expectedNanos[member] != Long.MAX_VALUE) {
            isComparisonWanted = true;
            drawTowardsUsual(member, samples, Math.min(unseen, compared));
        }
    }

    // The first gaps keep their patience, and twice the usual gap is no bad luck but a bad link.
    private void drawTowardsUsual(int member, int samples, int weight) {
        double likelyNanos = Math.max(usualNanos, (double) expectedNanos[member]);
        double excessNanos = meanNanos[member] - likelyNanos;
        if (samples >= GAPS_TO_TRUST && excessNanos > 0 && excessNanos < likelyNanos) {
            meanNanos[member] -= excessNanos * weight / (samples + PRIOR_WEIGHT + weight);
        }
    }

    // Nobody knows at first how well news travels: the word of a member counts more with each gap.
    private long assumedNanos(int member, int samples) {
        long patientNanos =
                samples < GAPS_TO_TRUST ? initialIntervalNanos * (GAPS_TO_TRUST - samples) / GAPS_TO_TRUST : 0;
        return Math.min(initialIntervalNanos, Math.max(expectedNanos[member], patientNanos));
    }

    /** Mean gap with the assumed one counted {@value #PRIOR_WEIGHT} times; in the unit of its arguments. */
    static double meanNanos(double sumNanos, int samples, long initialNanos) {
        return (sumNanos + PRIOR_WEIGHT * (double) initialNanos) / (samples + PRIOR_WEIGHT);
    }

    /** Phi as chitchat counts it: silence over mean gap, unitless. */
    static double phi(long silenceNanos, double meanNanos) {
        return (double) silenceNanos / meanNanos;
    }
}
