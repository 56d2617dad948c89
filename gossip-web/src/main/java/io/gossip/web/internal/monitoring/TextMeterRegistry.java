/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import io.gossip.eventbus.internal.lifecycle.ServedRegistry;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A registry that writes this library's own meters in the Prometheus text format, under the names that Micrometer's
 * Prometheus registry gives them.
 *
 * <p>That registry would add seven jars to every application that has this module, and Spring Boot changes its behavior
 * when it finds them. The library needs only gauges, function counters and timers without histograms.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class TextMeterRegistry extends SimpleMeterRegistry {
    /** {@return the scrape of the built-in registry, which the first call creates} That loads Micrometer, so it blocks. */
    static Supplier<String> open(ServedRegistry served, HttpMeters own) {
        TextMeterRegistry registry = (TextMeterRegistry) served.open(TextMeterRegistry::new);
        own.open(registry);
        return registry::scrape;
    }

    /** {@return the current values of all meters} */
    public String scrape() {
        Map<String, StringBuilder> families = new TreeMap<>();
        getMeters().forEach(meter -> write(meter, families));
        return String.join("", families.values());
    }

    private static void write(Meter meter, Map<String, StringBuilder> families) {
        Meter.Id id = meter.getId();
        String name = suffixed(id.getName().replace('.', '_'), Objects.requireNonNullElse(id.getBaseUnit(), ""));
        switch (meter) {
            case Gauge gauge -> sample(family(families, name, "gauge", id), name, id, gauge.value());
            case FunctionCounter counter -> {
                String total = suffixed(name, "total");
                sample(family(families, total, "counter", id), total, id, counter.count());
            }
            case Timer timer -> {
                summary(families, name, id, (double) timer.count(), timer.totalTime(TimeUnit.SECONDS));
                sample(family(families, name + "_max", "gauge", id), name + "_max", id, timer.max(TimeUnit.SECONDS));
            }
            case FunctionTimer timer -> summary(families, name, id, timer.count(), timer.totalTime(TimeUnit.SECONDS));
            default -> throw new IllegalStateException("cannot write the meter " + id + "; please report this bug");
        }
    }

    private static void summary(
            Map<String, StringBuilder> families, String name, Meter.Id id, double count, double sum) {
        StringBuilder summary = family(families, name, "summary", id);
        sample(summary, name + "_count", id, count);
        sample(summary, name + "_sum", id, sum);
    }

    private static String suffixed(String name, String suffix) {
        return suffix.isEmpty() || name.endsWith("_" + suffix) ? name : name + "_" + suffix;
    }

    private static StringBuilder family(Map<String, StringBuilder> families, String name, String type, Meter.Id id) {
        return families.computeIfAbsent(name, first -> {
            String help = escaped(Objects.requireNonNullElse(id.getDescription(), ""));
            return new StringBuilder("# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n");
        });
    }

    private static void sample(StringBuilder family, String name, Meter.Id id, double value) {
        String labels = id.getTags().stream()
                .map(tag -> tag.getKey() + "=\"" + escaped(tag.getValue()).replace("\"", "\\\"") + "\"")
                .collect(Collectors.joining(",", "{", "} "));
        String number = value == Double.POSITIVE_INFINITY ? "+Inf" : Double.toString(value);
        family.append(name).append(labels).append(number).append('\n');
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\n", "\\n");
    }
}
