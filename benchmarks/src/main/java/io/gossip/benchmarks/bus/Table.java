/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.bus;

import java.util.LinkedHashMap;
import java.util.Map;

/** The results of gossip and Hazelcast, in insertion order. */
final class Table {
    private final Map<String, Map<Kind, String>> rows = new LinkedHashMap<>();

    /** Adds a result, and logs it to standard error to show progress. */
    void put(String row, Kind kind, Object value) {
        rows.computeIfAbsent(row, same -> new LinkedHashMap<>()).put(kind, value.toString());
        System.err.println(kind + ": " + row + ": " + value);
    }

    /** Prints the table as Markdown. */
    void print() {
        System.out.println("| | gossip | Hazelcast |\n| --- | --- | --- |");
        rows.forEach((row, values) -> System.out.println("| " + row + " | " + values.getOrDefault(Kind.GOSSIP, "–")
                + " | " + values.getOrDefault(Kind.HAZELCAST, "–") + " |"));
    }
}
