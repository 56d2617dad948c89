/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import io.gossip.common.internal.status.MeterClaim;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The meters of the HTTP interface. They are registered once the registry exists and the cluster id is known, which they need as a tag, and
 * include earlier requests. Requests are tagged with method, route pattern and status, so clients cannot increase the
 * cardinality without bound.
 *
 * <p>All web verticles of a member that have the same registry share one instance, so the meters are their sums.
 *
 * <p><b>Threads:</b> thread-safe. Reading a meter takes no lock. {@link MeterClaim#LOCK} is always taken before this object's monitor.
 */
public final class HttpMeters implements Shareable {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(HttpMeters.class);
    private static final String INSTANCES = "io.gossip.web.meters";
    private static final String STREAMS = "gossip.http.streams";
    private static final Set<HttpMethod> METHODS = Set.of(
            HttpMethod.GET,
            HttpMethod.HEAD,
            HttpMethod.POST,
            HttpMethod.PUT,
            HttpMethod.DELETE,
            HttpMethod.PATCH,
            HttpMethod.OPTIONS);

    private final LocalMap<Owner, HttpMeters> instances;
    private final Owner owner;
    private final List<IntSupplier> streams = new CopyOnWriteArrayList<>(); // one for each verticle
    private final Map<Kind, LongAdder> requests = new HashMap<>();
    private final List<Meter> meters = new ArrayList<>();
    private volatile boolean isImplicit = true; // until a verticle was passed the registry
    private @Nullable MeterRegistry registry;
    private @Nullable MeterClaim claim;
    private @Nullable String wantedClusterId;
    private @Nullable String clusterId; // set while the meters are registered

    private record Owner(@Nullable MeterRegistry registry, String addressPrefix) implements Shareable {}

    private record Kind(String method, String route, int status) {
        Tags tags() {
            return Tags.of("method", method, "route", route, "status", Integer.toString(status));
        }
    }

    private HttpMeters(LocalMap<Owner, HttpMeters> instances, Owner owner) {
        this.instances = instances;
        this.owner = owner;
        registry = owner.registry();
    }

    /**
     * Returns the meters of a member, which include the caller's open streams until it calls {@link #release}.
     *
     * @param registry null for the built-in registry, which {@link #open} supplies later
     * @param isImplicit whether the application has not passed the registry
     */
    public static HttpMeters acquire(
            Vertx vertx, @Nullable MeterRegistry registry, String addressPrefix, boolean isImplicit, IntSupplier open) {
        LocalMap<Owner, HttpMeters> instances = vertx.sharedData().getLocalMap(INSTANCES);
        return instances.compute(new Owner(registry, addressPrefix), (owner, existing) -> {
            HttpMeters shared = existing != null ? existing : new HttpMeters(instances, owner);
            shared.streams.add(open);
            if (!isImplicit) {
                shared.isImplicit = false;
            }
            return shared;
        });
    }

    /** Undoes the {@link #acquire} that had the same supplier. The last release removes the meters. */
    public void release(IntSupplier open) {
        instances.computeIfPresent(owner, (key, shared) -> {
            if (streams.remove(open) && streams.isEmpty()) {
                synchronized (MeterClaim.LOCK) {
                    unregister();
                }
                return null;
            }
            return shared;
        });
    }

    /** Counts a response. {@code route} is the path pattern, or empty if no resource matched. */
    public synchronized void countResponse(HttpMethod method, Optional<String> route, int status) {
        Kind kind = new Kind(METHODS.contains(method) ? method.name() : "OTHER", route.orElse("none"), status);
        LongAdder count = requests.get(kind);
        if (count == null) {
            count = new LongAdder();
            requests.put(kind, count);
            add(kind, count);
        }
        count.increment();
    }

    /** Registers the meters, now or when there is a registry. */
    public void register(String cluster) {
        synchronized (MeterClaim.LOCK) {
            wantedClusterId = cluster;
            claimAndRegister();
        }
    }

    /** Supplies the built-in registry, unless that has been done. */
    void open(MeterRegistry builtIn) {
        synchronized (MeterClaim.LOCK) {
            if (registry == null) {
                registry = builtIn;
                claimAndRegister();
            }
        }
    }

    private synchronized void claimAndRegister() {
        String cluster = wantedClusterId;
        if (registry == null || cluster == null || cluster.equals(clusterId) || streams.isEmpty()) {
            return;
        }
        unregister();
        Tags tags = Tags.of("cluster", cluster);
        claim = new MeterClaim(registry, STREAMS, tags, isImplicit, this::unregister);
        if (!claim.take()) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "HTTP meters not registered: the registry already has them for cluster '" + cluster
                            + "'; give each member its own registry");
            return;
        }
        clusterId = cluster;
        meters.add(Gauge.builder(STREAMS, streams, HttpMeters::sum)
                .description("Open event streams")
                .tags(tags)
                .register(registry));
        requests.forEach(this::add);
    }

    private static double sum(List<IntSupplier> counts) {
        return counts.stream().mapToInt(IntSupplier::getAsInt).sum();
    }

    private synchronized void unregister() {
        if (claim != null) {
            claim.release();
        }
        clusterId = null;
        if (registry != null) {
            meters.forEach(registry::remove);
        }
        meters.clear();
    }

    private void add(Kind kind, LongAdder count) {
        if (clusterId != null && registry != null) {
            meters.add(FunctionCounter.builder("gossip.http.requests", count, LongAdder::sum)
                    .description("Completed HTTP requests")
                    .tags(kind.tags().and("cluster", clusterId))
                    .register(registry));
        }
    }
}
