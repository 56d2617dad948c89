/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import io.gossip.eventbus.internal.lifecycle.ServedRegistry;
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
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code GET /metrics}: all meters of the registry, including the application's, in the Prometheus text format.
 * Concurrent requests share one scrape, because a scrape can be slow and worker threads are few.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class PrometheusMetricsResource {
    /** Half of the default timeout of a scrape in Prometheus. */
    private static final long MEMBER_WAIT_SECONDS = 5;

    private final Vertx vertx;
    private final Supplier<Future<Supplier<String>>> source;
    private @Nullable Supplier<String> builtIn;
    private @Nullable Future<Buffer> scraping;

    /** Serves the registry that the application has passed, if any. */
    public PrometheusMetricsResource(Vertx vertx, @Nullable MeterRegistry registry) {
        Optional<Supplier<String>> text = registry == null ? Optional.empty() : PrometheusRegistryLookup.of(registry);
        this.vertx = vertx;
        this.source = () -> Future.succeededFuture(text.orElseThrow(PrometheusMetricsResource::disabled));
    }

    /** Serves the built-in registry of an address prefix, which the first scrape creates. */
    public PrometheusMetricsResource(Vertx vertx, String addressPrefix, HttpMeters own) {
        this.vertx = vertx;
        this.source = () -> filled(ServedRegistry.of(vertx, addressPrefix), own);
    }

    /** Fails if a member has not put its meters into the registry, because no alert on them would fire. */
    private Future<Supplier<String>> filled(ServedRegistry served, HttpMeters own) {
        if (builtIn != null && served.registration().succeeded()) {
            return Future.succeededFuture(builtIn);
        }
        Future<Supplier<String>> opened = Workers.RENDER.call(vertx, () -> TextMeterRegistry.open(served, own));
        return opened.compose(scrape -> {
            builtIn = scrape;
            return opened.compose(same -> served.registration())
                    .timeout(MEMBER_WAIT_SECONDS, TimeUnit.SECONDS) // needs a future with a context
                    .transform(registered -> registered.succeeded()
                            ? opened
                            : Future.failedFuture(new HttpProblemException(
                                    503, "the member has not registered its meters; retry, and see /health/ready")));
        });
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.at("/metrics").read(this::respond));
    }

    private static HttpProblemException disabled() {
        return new HttpProblemException(
                404,
                "metrics are disabled: this node was started without a Prometheus registry;"
                        + " with micrometer-core on the class path, deploy new GossipWebVerticle() or start from"
                        + " GossipWebOptions.ofProcess(). Or pass a PrometheusMeterRegistry to GossipServer.start, or to"
                        + " meterRegistry of both GossipVerticle and GossipWebVerticle");
    }

    private void respond(RoutingContext context) {
        shared().onComplete(
                        body -> context.response()
                                .putHeader("Content-Type", PrometheusRegistryLookup.CONTENT_TYPE)
                                .putHeader("Cache-Control", "no-store")
                                .putHeader("X-Content-Type-Options", "nosniff")
                                .end(body),
                        FailureResponder.to(context));
    }

    private Future<Buffer> shared() {
        Future<Buffer> present = scraping;
        if (present == null) {
            present = source.get().compose(scrape -> Workers.RENDER.call(vertx, () -> Buffer.buffer(scrape.get())));
            scraping = present;
            present.onComplete(done -> scraping = null);
        }
        return present;
    }
}
