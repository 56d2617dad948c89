/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.report;

import java.util.List;

/** Computes percentiles and means. */
final class SampleStatistics {
    private SampleStatistics() {}

    /**
     * {@return the smallest value that a fraction {@code share} of the values do not exceed, or NaN if there are none}
     */
    static double percentile(List<Double> ascending, double share) {
        if (ascending.isEmpty()) {
            return Double.NaN;
        }
        int index = (int) Math.ceil(share * ascending.size()) - 1;
        return ascending.get(Math.max(0, Math.min(ascending.size() - 1, index)));
    }

    static double mean(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).average().orElse(0);
    }
}
