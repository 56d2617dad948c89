/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import io.gossip.transport.internal.environment.Workers;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.ResourceRouter;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code GET /metrics}: all meters of the registry, including the application's, in the Prometheus text format.
 * Concurrent requests share one scrape, because a scrape can be slow and worker threads are few.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class PrometheusMetricsResource {
    private final Vertx vertx;
    private final Optional<Supplier<String>> text;
    private @Nullable Future<Buffer> scraping;

    public PrometheusMetricsResource(Vertx vertx, @Nullable MeterRegistry registry) {
        this.vertx = vertx;
        this.text = registry == null ? Optional.empty() : PrometheusRegistryLookup.of(registry);
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.at("/metrics").read(this::respond));
    }

    private void respond(RoutingContext context) {
        Supplier<String> scrape = text.orElseThrow(() -> new HttpProblemException(
                404,
                "metrics are disabled: this node was started without a Prometheus registry;"
                        + " with micrometer-core on the class path, deploy new GossipWebVerticle() or start from"
                        + " GossipWebOptions.ofProcess(). Or pass a PrometheusMeterRegistry to GossipServer.start, or to"
                        + " meterRegistry of both GossipVerticle and GossipWebVerticle"));
        shared(scrape)
                .onComplete(
                        body -> context.response()
                                .putHeader("Content-Type", PrometheusRegistryLookup.CONTENT_TYPE)
                                .putHeader("Cache-Control", "no-store")
                                .putHeader("X-Content-Type-Options", "nosniff")
                                .end(body),
                        FailureResponder.to(context));
    }

    private Future<Buffer> shared(Supplier<String> scrape) {
        Future<Buffer> present = scraping;
        if (present == null) {
            present = Workers.RENDER.call(vertx, () -> Buffer.buffer(scrape.get()));
            scraping = present;
            present.onComplete(done -> scraping = null);
        }
        return present;
    }
}
