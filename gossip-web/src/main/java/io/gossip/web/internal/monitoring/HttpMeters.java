/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The meters of the HTTP interface. They are registered once the cluster id is known, which they need as a tag, and
 * include earlier requests. Requests are tagged with method, route pattern and status, so clients cannot increase the
 * cardinality without bound.
 *
 * <p><b>Threads:</b> confined to one context; meters are read on any thread.
 */
public final class HttpMeters {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(HttpMeters.class);
    private static final String STREAMS = "gossip.http.streams";
    private static final Set<HttpMethod> METHODS = Set.of(
            HttpMethod.GET,
            HttpMethod.HEAD,
            HttpMethod.POST,
            HttpMethod.PUT,
            HttpMethod.DELETE,
            HttpMethod.PATCH,
            HttpMethod.OPTIONS);

    private final MeterRegistry registry;
    private final IntSupplier streams;
    private final Map<Tags, LongAdder> requests = new HashMap<>();
    private final List<Meter> meters = new ArrayList<>();
    private @Nullable String clusterId; // set while the meters are registered

    public HttpMeters(MeterRegistry registry, IntSupplier streams) {
        this.registry = registry;
        this.streams = streams;
    }

    /** Counts a response. {@code route} is the path pattern, or empty if no resource matched. */
    public void countResponse(HttpMethod method, Optional<String> route, int status) {
        Tags kind = Tags.of(
                "method",
                METHODS.contains(method) ? method.name() : "OTHER",
                "route",
                route.orElse("none"),
                "status",
                Integer.toString(status));
        LongAdder count = requests.get(kind);
        if (count == null) {
            count = new LongAdder();
            requests.put(kind, count);
            add(kind, count);
        }
        count.increment();
    }

    public void register(String cluster) {
        if (cluster.equals(clusterId)) {
            return;
        }
        close();
        Tags tags = Tags.of("cluster", cluster);
        if (registry.find(STREAMS).tags(tags).meter() != null) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "HTTP meters not registered: the registry already has them for cluster '" + cluster
                            + "'; give each web interface its own registry");
            return;
        }
        clusterId = cluster;
        meters.add(Gauge.builder(STREAMS, streams, IntSupplier::getAsInt)
                .description("Open event streams")
                .tags(tags)
                .register(registry));
        requests.forEach(this::add);
    }

    public void close() {
        clusterId = null;
        meters.forEach(registry::remove);
        meters.clear();
    }

    private void add(Tags kind, LongAdder count) {
        if (clusterId != null) {
            meters.add(FunctionCounter.builder("gossip.http.requests", count, LongAdder::sum)
                    .description("Completed HTTP requests")
                    .tags(kind.and("cluster", clusterId))
                    .register(registry));
        }
    }
}
