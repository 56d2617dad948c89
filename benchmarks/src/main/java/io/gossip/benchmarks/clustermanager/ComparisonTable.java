/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import java.util.LinkedHashMap;
import java.util.Map;

/** The results of gossip and Hazelcast, in insertion order. */
final class ComparisonTable {
    private final Map<String, Map<ManagerUnderTest, String>> rows = new LinkedHashMap<>();

    /** Adds a result, and logs it to standard error to show progress. */
    void put(String row, ManagerUnderTest kind, Object value) {
        rows.computeIfAbsent(row, same -> new LinkedHashMap<>()).put(kind, value.toString());
        System.err.println(kind + ": " + row + ": " + value);
    }

    /** Prints the table as Markdown. */
    void print() {
        System.out.println("| | gossip | Hazelcast |\n| --- | --- | --- |");
        rows.forEach((row, values) ->
                System.out.println("| " + row + " | " + values.getOrDefault(ManagerUnderTest.GOSSIP, "–") + " | "
                        + values.getOrDefault(ManagerUnderTest.HAZELCAST, "–") + " |"));
    }
}
