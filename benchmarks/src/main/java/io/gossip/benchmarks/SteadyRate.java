/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import java.util.ArrayList;
import java.util.List;

/** Decides when a warm-up is over, by the same rule for every side of a comparison. */
public final class SteadyRate {
    private static final double MAX_GAIN = 1.05;

    private final int window;
    private final List<Double> rates = new ArrayList<>();

    /**
     * Creates a warm-up without rounds.
     *
     * @param window the number of rounds that are compared with all rounds before them
     */
    public SteadyRate(int window) {
        this.window = window;
    }

    /**
     * Adds a round.
     *
     * @param rate the work per time, in any unit
     */
    public void add(double rate) {
        rates.add(rate);
    }

    /** {@return whether no round of the last window was more than 5 % faster than the best one before it} */
    public boolean isSteady() {
        int split = rates.size() - window;
        return split >= window && best(split, rates.size()) <= MAX_GAIN * best(0, split);
    }

    private double best(int from, int to) {
        return rates.subList(from, to).stream().mapToDouble(rate -> rate).max().orElseThrow();
    }
}
