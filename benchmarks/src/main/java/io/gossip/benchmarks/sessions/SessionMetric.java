/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/** A measured quantity: a row of the table and a field of the JSON line. */
enum SessionMetric {
    REQUEST_RATE("requestsPerSecond", "session requests per second", "%,.0f", Better.HIGHER),
    WARM_UP_RATE("warmUpRequestsPerSecond", "requests per second at the end of the warm-up", "%,.0f", Better.UNRANKED),
    WARM_UP_TIME("warmUpSeconds", "duration of the warm-up", "%,.0f s", Better.UNRANKED),
    CPU_PER_REQUEST("cpuMicrosPerRequest", "CPU time per request, all members", "%,.0f µs", Better.LOWER),
    MEDIAN_LATENCY("p50Millis", "latency, median", "%,.1f ms", Better.LOWER),
    P99_LATENCY("p99Millis", "latency, 99th percentile", "%,.1f ms", Better.LOWER),
    ERRORS("errors", "failed requests, warm-up included", "%,.0f", Better.UNRANKED),
    SESSIONS_NOT_FOUND("sessionsNotFound", "requests that did not find their session", "%,.0f", Better.UNRANKED),
    UPDATES_LOST("updatesLost", "confirmed updates that another member lacks", "%,.0f", Better.UNRANKED),
    FILL_TIME("fillSeconds", "time to write the entries", "%,.1f s", Better.LOWER),
    FILL_WRITE_TIME("fillWriteSeconds", "the longest of those writes", "%,.1f s", Better.LOWER),
    ENTRIES("entries", "entries, at the member that sees the fewest", "%,.0f", Better.UNRANKED),
    IDLE_CPU("idlePercent", "CPU time of an idle member, share of one core", "%.2f %%", Better.LOWER),
    HEAP("heapMib", "heap per member after GC, mean", "%,.0f MiB", Better.LOWER),
    RESIDENT("residentMib", "resident memory per member, mean", "%,.0f MiB", Better.LOWER),
    JOIN_TIME("joinSeconds", "a new member is ready, JVM start included, median", "%,.1f s", Better.LOWER),
    COPY_TIME("copySeconds", "a plain socket copy of the values, JVM start included", "%,.1f s", Better.UNRANKED),
    FIRST_READ_TIME("firstReadSeconds", "a new member has read a session, median", "%,.1f s", Better.LOWER),
    MIGRATION_TIME("migrationSeconds", "a new member has all its entries, median", "%,.1f s", Better.LOWER),
    JOIN_WRITE_TIME("joinWriteMillis", "longest write of another member during a join", "%,.0f ms", Better.LOWER),
    JOIN_LAGGING("joinLagging", "members that reported a lagging member during a join", "%,.0f", Better.UNRANKED),
    JOIN_ENTRIES("joinEntries", "entries that a new member sees, minimum", "%,.0f", Better.UNRANKED),
    WORKER_EMPTY_TIME(
            "workerEmptySeconds",
            "a worker is ready without sessions, JVM start included, median",
            "%,.2f s",
            Better.LOWER),
    WORKER_TIME("workerSeconds", "a worker is ready with all sessions, median", "%,.2f s", Better.LOWER),
    WORKER_HEAP("workerHeapMib", "heap of a worker after GC", "%,.1f MiB", Better.LOWER),
    JOINS("joins", "joins measured", "%,.0f", Better.UNRANKED);

    /** The direction in which a figure improves. */
    enum Better {
        HIGHER,
        LOWER,
        UNRANKED
    }

    private final String field;
    private final String label;
    private final String pattern;
    private final Better better;

    SessionMetric(String field, String label, String pattern, Better better) {
        this.field = field;
        this.label = label;
        this.pattern = pattern;
        this.better = better;
    }

    String field() {
        return field;
    }

    String label() {
        return label;
    }

    Better better() {
        return better;
    }

    /** Returns the figure of several runs. It is their median, except where that would hide a fault of one run. */
    double summary(List<Double> runs) {
        if (EnumSet.of(ERRORS, SESSIONS_NOT_FOUND, UPDATES_LOST, JOIN_LAGGING, JOINS)
                .contains(this)) {
            return runs.stream().mapToDouble(Double::doubleValue).sum();
        }
        return this == ENTRIES || this == JOIN_ENTRIES ? Collections.min(runs) : median(runs);
    }

    static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    String format(double value) {
        return String.format(Locale.ROOT, pattern, value);
    }
}
