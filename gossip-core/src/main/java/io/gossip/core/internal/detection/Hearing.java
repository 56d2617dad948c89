/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.detection;

import io.gossip.core.detection.DetectorRule;

/**
 * The clock on which silence is measured, which reflects how well the local member can receive gossip.
 *
 * <p>The {@linkplain DetectorRule detector mode} determines how this clock runs. {@link PhiAccrualDetector} therefore
 * need not know the mode, and local health awareness costs the same for one member as for thousands.
 *
 * <p><b>Threads:</b> confined to one thread.
 */
public sealed interface Hearing permits RealTimeSilenceClock, HealthAdjustedSilenceClock {
    /**
     * Creates the clock on which a detector mode measures silence.
     *
     * @param intervalNanos the gossip interval in nanoseconds, which must be positive
     * @param fanout the number of live peers that are contacted in each round
     * @return a clock for one engine, confined to its thread
     */
    static Hearing of(DetectorRule rule, long intervalNanos, int fanout) {
        return switch (rule) {
            case REFERENCE -> new RealTimeSilenceClock();
            case SELF_DOUBTING -> new HealthAdjustedSilenceClock(intervalNanos, fanout);
        };
    }

    /**
     * Records the start of a gossip round.
     *
     * @param livePeers the number of other live members
     */
    void roundBegan(long nowNanos, int livePeers);

    /** Records the arrival of a digest from a live member or a seed node. */
    void heard(long nowNanos);

    /**
     * Reads the clock. It never goes back as long as {@code nowNanos} does not.
     *
     * @return the time in nanoseconds, with the same origin as the argument
     */
    long listenedNanos(long nowNanos);

    /**
     * Changes the gossip interval and the fanout. A round is considered to start now, so that the change alone does not
     * make a round look late.
     *
     * @param intervalNanos the gossip interval in nanoseconds, which must be positive
     * @param fanout the number of live members that are contacted in each round, at least 1
     */
    void paceChanged(long intervalNanos, int fanout, long nowNanos);

    /**
     * {@return whether this member has just resumed after a pause} Heartbeats that arrive now yield no valid samples.
     */
    boolean isWaking();

    /**
     * {@return the shortest inter-arrival time that is currently a valid sample, in nanoseconds, or 0 if all are valid}
     * A member's first sample is recorded however short it is, because phi needs one.
     */
    long shortestGapNanos();

    /**
     * {@return the shortest valid inter-arrival time for a member with few samples, in nanoseconds} Such a member may
     * have just started, and its first rounds are faster than later ones.
     */
    default long shortestEarlyGapNanos() {
        return shortestGapNanos();
    }
}
