/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.detection;

import java.time.Duration;
import java.util.Objects;

/**
 * The settings of the failure detector.
 *
 * @param phiThreshold the suspicion level above which a member is declared dead, above 0 and at most 1,000. A higher
 *     threshold causes fewer false positives and slower detection
 * @param samplingWindow the number of inter-arrival times kept per member, from 1 to 100,000
 * @param maxInterval the longest inter-arrival time that is recorded, from 1 ms to 30 min
 * @param initialInterval the assumed inter-arrival time, which has the weight of five samples, from 1 ms to 30 min
 * @param rule the failure detector mode
 */
public record DetectorSettings(
        double phiThreshold, int samplingWindow, Duration maxInterval, Duration initialInterval, DetectorRule rule) {
    /** The default mode. */
    public static final DetectorRule DEFAULT_RULE = DetectorRule.SELF_DOUBTING;

    /**
     * The default mode with chitchat's defaults: threshold 8.0, 1,000 samples, max interval 10 s, initial interval 5 s.
     */
    public static final DetectorSettings DEFAULT =
            new DetectorSettings(8.0, 1_000, Duration.ofSeconds(10), Duration.ofSeconds(5));

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public DetectorSettings {
        if (!(phiThreshold > 0) || phiThreshold > 1_000) {
            throw new IllegalArgumentException("phi threshold must be above 0 and at most 1000, was " + phiThreshold);
        }
        if (samplingWindow < 1 || samplingWindow > 100_000) {
            throw new IllegalArgumentException("sampling window must be between 1 and 100000, was " + samplingWindow);
        }
        requireInterval("max interval", maxInterval);
        requireInterval("initial interval", initialInterval);
        Objects.requireNonNull(rule);
    }

    /**
     * Creates settings with the default mode.
     *
     * @param phiThreshold above 0 and at most 1,000
     * @param samplingWindow from 1 to 100,000
     * @param maxInterval from 1 ms to 30 min
     * @param initialInterval from 1 ms to 30 min
     * @throws IllegalArgumentException if a value is out of range
     */
    public DetectorSettings(double phiThreshold, int samplingWindow, Duration maxInterval, Duration initialInterval) {
        this(phiThreshold, samplingWindow, maxInterval, initialInterval, DEFAULT_RULE);
    }

    /** Returns these settings with another mode. */
    public DetectorSettings with(DetectorRule value) {
        return new DetectorSettings(phiThreshold, samplingWindow, maxInterval, initialInterval, value);
    }

    private static void requireInterval(String name, Duration value) {
        if (value.compareTo(Duration.ofMillis(1)) < 0 || value.compareTo(Duration.ofMinutes(30)) > 0) {
            throw new IllegalArgumentException(name + " must be between 1 ms and 30 min, was " + value);
        }
    }
}
