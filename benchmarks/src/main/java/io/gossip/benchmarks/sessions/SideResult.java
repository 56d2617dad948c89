/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The figures and failures of one side. It grows step by step, so a side that fails keeps the figures that it has. */
final class SideResult {
    private final Side side;
    private final String title;
    private final Map<SessionMetric, Double> metrics = new EnumMap<>(SessionMetric.class);
    private final JsonObject details = new JsonObject();
    private final Set<String> failures = new LinkedHashSet<>();

    SideResult(Side side, String title) {
        this.side = side;
        this.title = title;
    }

    /** Combines the runs of one side, and keeps all their failures. */
    static SideResult summary(List<SideResult> runs) {
        SideResult summary = new SideResult(runs.get(0).side, runs.get(0).title);
        runs.forEach(run -> summary.failures.addAll(run.failures));
        for (SessionMetric metric : SessionMetric.values()) {
            List<Double> values =
                    runs.stream().flatMap(run -> run.get(metric).stream()).toList();
            if (!values.isEmpty()) {
                summary.put(metric, metric.summary(values));
            }
        }
        return summary;
    }

    Side side() {
        return side;
    }

    String title() {
        return title;
    }

    void put(SessionMetric metric, double value) {
        metrics.put(metric, value);
    }

    Optional<Double> get(SessionMetric metric) {
        return Optional.ofNullable(metrics.get(metric));
    }

    /** Records a value that appears only in the JSON line. */
    void putDetail(String name, Object value) {
        details.put(name, value);
    }

    void addFailure(String failure) {
        failures.add(failure);
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    JsonObject toJson() {
        JsonObject json = JsonObject.of("side", side.id(), "product", title, "failures", new JsonArray(failures()));
        metrics.forEach((metric, value) -> json.put(metric.field(), Math.rint(value * 1_000) / 1_000));
        return json.put("details", details);
    }
}
