/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the Prometheus registry to scrape. This is the only class that needs Micrometer's Prometheus module. */
final class PrometheusRegistryLookup {
    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private PrometheusRegistryLookup() {}

    /** Returns the scrape function of the registry or of its first Prometheus component, or empty if there is none. */
    static Optional<Supplier<String>> of(MeterRegistry registry) {
        if (registry instanceof TextMeterRegistry text) {
            return Optional.of(text::scrape);
        }
        try {
            return find(registry).map(found -> found::scrape);
        } catch (NoClassDefFoundError notOnTheClassPath) {
            return Optional.empty(); // without the class, there can be no such registry
        }
    }

    private static Optional<PrometheusMeterRegistry> find(MeterRegistry registry) {
        if (registry instanceof PrometheusMeterRegistry prometheus) {
            return Optional.of(prometheus);
        }
        if (registry instanceof CompositeMeterRegistry composite) {
            return composite.getRegistries().stream()
                    .map(PrometheusRegistryLookup::find)
                    .flatMap(Optional::stream)
                    .findFirst();
        }
        return Optional.empty();
    }
}
