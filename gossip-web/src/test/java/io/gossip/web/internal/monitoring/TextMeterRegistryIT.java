/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.transport.GossipNodeOptions;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares the text with that of Micrometer's Prometheus registry. */
class TextMeterRegistryIT {
    private final TextMeterRegistry text = new TextMeterRegistry();
    private final PrometheusMeterRegistry model = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final MeterRegistry both = new CompositeMeterRegistry().add(text).add(model);

    @Test
    void writesValuesAndEscapesLabelsAsTheModelDoes() {
        Gauge.builder("a.size", () -> 1e10)
                .baseUnit("bytes")
                .description("A \\ and a\nline")
                .tags("map", "\"a\\b\"\nc é", "cluster", "")
                .register(both);
        Gauge.builder("a.unknown", () -> Double.NaN)
                .description("Unknown")
                .tag("a", "b")
                .register(both);
        Gauge.builder("a.huge", () -> Double.POSITIVE_INFINITY)
                .description("Huge")
                .tag("a", "b")
                .register(both);
        FunctionCounter.builder("a.bytes", this, self -> 7)
                .baseUnit("bytes")
                .description("Bytes")
                .tag("a", "b")
                .register(both);
        both.timer("a.duration", "a", "b").record(Duration.ofMillis(1_500));

        assertThat(withoutMaximum(text.scrape())).hasSize(16).isEqualTo(withoutMaximum(model.scrape()));
    }

    /** The maximum of a timer decays with time. */
    private static List<String> withoutMaximum(String scrape) {
        return scrape.lines()
                .filter(line -> !line.contains("_max"))
                .map(line -> line.strip().replaceFirst("\\.0$", ""))
                .toList();
    }

    @Test
    void hasTheSameSeriesForAClusterManagerAsTheModel() {
        GossipClusterManager manager =
                new GossipClusterManager(new GossipNodeOptions().setListenAddress("127.0.0.1:0"));
        Vertx vertx = result(Vertx.builder().withClusterManager(manager).buildClustered());
        try {
            result(vertx.deployVerticle(new GossipVerticle(new GossipOptions(), manager.node()).meterRegistry(both)));

            assertThat(series(text.scrape()))
                    .contains("# TYPE gossip_round_duration_seconds summary")
                    .containsExactlyInAnyOrderElementsOf(series(model.scrape()));
        } finally {
            result(vertx.close());
        }
    }

    private static List<String> series(String scrape) {
        return scrape.lines()
                .map(line -> line.startsWith("#") ? line : line.substring(0, line.lastIndexOf(' ')))
                .toList();
    }
}
