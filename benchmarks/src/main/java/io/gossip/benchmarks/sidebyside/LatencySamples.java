/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sidebyside;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Latencies in milliseconds, and their statistics. */
final class LatencySamples {
    private final List<Double> millis = new ArrayList<>();

    /** Adds a sample. NaN stands for a timeout, and sorts after all other values. */
    void add(double value) {
        millis.add(value);
    }

    long timeouts() {
        return millis.stream().filter(value -> value.isNaN()).count();
    }

    String json() {
        return millis.isEmpty()
                ? "null"
                : "{\"n\":%d,\"min\":%s,\"median\":%s,\"p99\":%s,\"max\":%s}"
                        .formatted(
                                millis.size(),
                                rounded(percentile(0)),
                                rounded(percentile(0.5)),
                                rounded(percentile(0.99)),
                                rounded(percentile(1)));
    }

    double percentile(double part) {
        Collections.sort(millis);
        return millis.get((int) Math.round((millis.size() - 1) * part));
    }

    /** Rounds a value for JSON, where NaN becomes null. */
    static @Nullable Double rounded(double value) {
        return Double.isNaN(value) ? null : Math.round(value * 10) / 10.0;
    }
}
