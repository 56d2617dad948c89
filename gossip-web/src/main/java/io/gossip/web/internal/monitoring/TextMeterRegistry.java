/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import io.gossip.eventbus.internal.lifecycle.ServedRegistry;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.gossip.transport.internal.vertx.VertxContextAdapter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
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
    /** Half of the default timeout of a scrape in Prometheus. */
    private static final long MEMBER_WAIT_MILLIS = 5_000;

    /**
     * {@return the scrape of the registry that the web verticles with an address prefix share, once their member has put its meters into it} If the
     * member does not respond, the registry lacks its meters until it does.
     */
    static Future<Supplier<String>> served(Vertx vertx, String addressPrefix, HttpMeters own) {
        ServedRegistry served = ServedRegistry.of(vertx, addressPrefix);
        TextMeterRegistry registry = (TextMeterRegistry) served.open(TextMeterRegistry::new);
        own.open(registry);
        Promise<Void> filled = VertxContextAdapter.current(vertx).promise();
        TimerHandle limit = TimerHandleFactory.setTimer(vertx, MEMBER_WAIT_MILLIS, filled::tryComplete);
        served.registration().onComplete(done -> {
            limit.cancel();
            filled.tryComplete();
        });
        return filled.future().map(done -> registry::scrape);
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
                StringBuilder summary = family(families, name, "summary", id);
                sample(summary, name + "_count", id, (double) timer.count());
                sample(summary, name + "_sum", id, timer.totalTime(TimeUnit.SECONDS));
                sample(family(families, name + "_max", "gauge", id), name + "_max", id, timer.max(TimeUnit.SECONDS));
            }
            default -> throw new IllegalStateException("cannot write the meter " + id + "; please report this bug");
        }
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
