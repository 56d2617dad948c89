/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.detection;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.internal.heartbeat.HeartbeatValidator;
import java.util.Arrays;

/**
 * The phi accrual failure detector, which computes a suspicion level for each member.
 *
 * <p>Phi is the time since the last heartbeat, divided by the mean inter-arrival time. The mean starts from an assumed
 * value with the weight of five samples, so that one sample does not decide alone. The caller decides which heartbeats
 * count as arrivals and when a member is dead, and then calls {@link #forgetIntervals}.
 *
 * <p>That method keeps the time of the last arrival. One heartbeat within the max interval of the previous one
 * therefore makes a member live again. After a longer silence, it takes two.
 *
 * <p>A member is identified by its slot, a small number that is unique among the known members.
 *
 * <p><b>Threads:</b> confined to one thread.
 *
 * <p><b>Source:</b> Hayashibara, Défago, Yared, Katayama, <i>The φ Accrual Failure Detector</i>, SRDS 2004, §4. This
 * class differs from the paper as chitchat does: inter-arrival times are assumed to be exponentially instead of
 * normally distributed, the mean has a prior, and phi omits the constant 1 / ln 10 that Cassandra uses.
 */
public final class PhiAccrualDetector {
    /** The weight of the assumed inter-arrival time, in samples. */
    private static final int PRIOR_WEIGHT = 5;

    /** The number of samples after which a member's announced interval fully replaces the initial interval. */
    private static final int MIN_SAMPLES = 10;

    /** The mean of fewer samples varies widely: one of a hundred observers would wait 50 % longer than the others. */
    private static final int SETTLED_SAMPLES = 40;

    private DetectorSettings settings;
    private long maxIntervalNanos;
    private long initialIntervalNanos;
    private final HeartbeatIntervalWindows windows;

    // the number and the mean inter-arrival time of the members with enough samples, at the last comparison
    private int compared;
    private double usualNanos;
    private boolean isComparisonWanted;

    // indexed by slot
    private boolean[] heard = {};
    private long[] lastSignNanos = {};
    private long[] expectedNanos = {};
    private long[] minMeanNanos = {};
    private double[] meanNanos = {}; // cached, because it is read far more often than samples are recorded

    /**
     * Creates a detector without members.
     *
     * @param settings the threshold, window and intervals
     */
    public PhiAccrualDetector(DetectorSettings settings) {
        this.settings = settings;
        this.maxIntervalNanos = settings.maxInterval().toNanos();
        this.initialIntervalNanos = settings.initialInterval().toNanos();
        this.windows = new HeartbeatIntervalWindows(settings.samplingWindow());
    }

    /**
     * Initializes the slot of a member without arrivals. It must be called before any other method for that slot.
     *
     * @param member the member's slot
     */
    public void begin(int member) {
        windows.clear(member);
        if (member >= heard.length) {
            int slots = HeartbeatValidator.capacityFor(member);
            heard = Arrays.copyOf(heard, slots);
            lastSignNanos = Arrays.copyOf(lastSignNanos, slots);
            expectedNanos = Arrays.copyOf(expectedNanos, slots);
            minMeanNanos = Arrays.copyOf(minMeanNanos, slots);
            meanNanos = Arrays.copyOf(meanNanos, slots);
        }
        expectedNanos[member] = Long.MAX_VALUE;
        minMeanNanos[member] = 0;
        heard[member] = false;
        lastSignNanos[member] = 0;
        updateMean(member);
    }

    /**
     * Changes the settings. The recorded samples and the last arrivals are kept.
     *
     * @param wanted the threshold, window and intervals; the caller applies the mode
     */
    public void reconfigure(DetectorSettings wanted) {
        settings = wanted;
        maxIntervalNanos = wanted.maxInterval().toNanos();
        initialIntervalNanos = wanted.initialInterval().toNanos();
        windows.resize(wanted.samplingWindow());
        updateMeans();
    }

    /**
     * Sets the assumed inter-arrival time of a member that announces its gossip interval. This can only shorten the
     * initial interval.
     *
     * @param member the member's slot
     * @param gapNanos the positive time in nanoseconds, or {@link Long#MAX_VALUE} to use the initial interval
     */
    public void expect(int member, long gapNanos) {
        if (expectedNanos[member] != gapNanos) {
            expectedNanos[member] = gapNanos;
            updateMean(member);
        }
    }

    /**
     * Sets a lower limit for the mean inter-arrival time of a member. In a small cluster, heartbeats arrive several times
     * in a round, which would leave too little time for a pause.
     *
     * @param member the member's slot
     * @param nanos the limit in nanoseconds, or 0 for none
     */
    public void limitMean(int member, long nanos) {
        if (minMeanNanos[member] != nanos) {
            minMeanNanos[member] = nanos;
            updateMean(member);
        }
    }

    /**
     * Computes the typical inter-arrival time of the cluster. Call it once per round. The result replaces the missing
     * samples of a new member that {@linkplain #expect announces its interval}, one sample per compared member. That
     * shortens the member's mean by at most a third, and never lengthens it.
     */
    public void compareMembers() {
        if (!isComparisonWanted) {
            return;
        }
        isComparisonWanted = false;
        compared = 0;
        double sumNanos = 0;
        for (int member = 0; member < meanNanos.length; member++) {
            if (windows.size(member) >= MIN_SAMPLES) {
                compared++;
                sumNanos += windows.meanNanos(member);
            }
        }
        usualNanos = sumNanos / Math.max(1, compared);
    }

    /**
     * Scales the recorded samples, up to the max interval, when members are about to gossip less often. With the old
     * samples, the new interval would look like silence, and without any samples every member would be dead.
     *
     * @param factor the factor, above 1
     */
    public void stretchIntervals(double factor) {
        windows.stretch(factor, maxIntervalNanos);
        compared = 0;
        updateMeans();
    }

    /**
     * Switches to another clock, and preserves the current silence of each member.
     *
     * @param nanos the amount by which the new clock is ahead of the old one, in nanoseconds
     */
    public void shiftClock(long nanos) {
        for (int member = 0; member < lastSignNanos.length; member++) {
            lastSignNanos[member] += nanos;
        }
    }

    /**
     * Records the arrival of a heartbeat. The inter-arrival time becomes a sample unless it exceeds the max interval.
     *
     * @param member the member's slot
     * @param nowNanos the monotonic time in nanoseconds; a time before the last arrival counts as that of the last
     *     arrival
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
     * Records an arrival that ends the silence but yields no sample.
     *
     * @param member the member's slot
     * @param nowNanos the monotonic time in nanoseconds; a time before the last arrival counts as that of the last
     *     arrival
     */
    public void signOutOfRhythm(int member, long nowNanos) {
        if (!heard[member] || nowNanos - lastSignNanos[member] > 0) {
            lastSignNanos[member] = nowNanos;
        }
        heard[member] = true;
    }

    /**
     * Returns the suspicion level.
     *
     * @param member the member's slot
     * @param nowNanos the monotonic time in nanoseconds
     * @return phi, which is at least 0, or NaN while there is no sample
     */
    public double phi(int member, long nowNanos) {
        return phi(silenceNanos(member, nowNanos), meanNanos[member]);
    }

    /**
     * Returns whether a member is considered live.
     *
     * @param member the member's slot
     * @param nowNanos the monotonic time in nanoseconds
     * @return whether phi is defined and at most the threshold
     */
    public boolean isLive(int member, long nowNanos) {
        return phi(member, nowNanos) <= settings.phiThreshold();
    }

    /**
     * Discards the samples of a member that was declared dead. The time of its last arrival is kept.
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
     * Returns the time since the last arrival.
     *
     * @param member the member's slot
     * @param nowNanos the monotonic time in nanoseconds
     * @return the time in nanoseconds, or -1 if no heartbeat has arrived yet
     */
    public long silenceNanos(int member, long nowNanos) {
        return heard[member] ? Math.max(0, nowNanos - lastSignNanos[member]) : -1;
    }

    /** Returns whether the members in both slots have had an arrival, and the last one of {@code member} came first. */
    public boolean fellSilentBefore(int member, int other) {
        return heard[member] && heard[other] && lastSignNanos[member] - lastSignNanos[other] < 0;
    }

    /**
     * Returns the silence after which a member is considered dead.
     *
     * @param member the member's slot
     * @return the time in nanoseconds, or NaN while there is no sample
     */
    public double detectionTimeoutNanos(int member) {
        return meanNanos[member] * settings.phiThreshold();
    }

    /**
     * Returns the number of recorded inter-arrival times.
     *
     * @param member the member's slot
     * @return the number of samples, which is at most the sampling window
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
        int unseen = Math.min(SETTLED_SAMPLES, settings.samplingWindow()) - samples;
        if (unseen > 0 && samples > 0 && expectedNanos[member] != Long.MAX_VALUE) {
            isComparisonWanted = true;
            drawTowardsUsual(member, samples, Math.min(unseen, compared));
        }
        meanNanos[member] = Math.max(meanNanos[member], (double) minMeanNanos[member]); // NaN stays
    }

    // The first samples keep their longer timeout, and twice the typical value indicates a bad link rather than chance.
    private void drawTowardsUsual(int member, int samples, int weight) {
        double likelyNanos = Math.max(usualNanos, (double) expectedNanos[member]);
        double excessNanos = meanNanos[member] - likelyNanos;
        if (samples >= MIN_SAMPLES && excessNanos > 0 && excessNanos < likelyNanos) {
            meanNanos[member] -= excessNanos * weight / (samples + PRIOR_WEIGHT + weight);
        }
    }

    // The propagation delay is unknown at first, so the announced interval gains weight with each sample.
    private long assumedNanos(int member, int samples) {
        long cautiousNanos = samples < MIN_SAMPLES ? initialIntervalNanos * (MIN_SAMPLES - samples) / MIN_SAMPLES : 0;
        return Math.min(initialIntervalNanos, Math.max(expectedNanos[member], cautiousNanos));
    }

    /** Returns the mean inter-arrival time, in which the assumed value counts {@value #PRIOR_WEIGHT} times. */
    static double meanNanos(double sumNanos, int samples, long initialNanos) {
        return (sumNanos + PRIOR_WEIGHT * (double) initialNanos) / (samples + PRIOR_WEIGHT);
    }

    /** Returns phi as chitchat defines it: the silence divided by the mean inter-arrival time. */
    static double phi(long silenceNanos, double meanNanos) {
        return (double) silenceNanos / meanNanos;
    }
}
