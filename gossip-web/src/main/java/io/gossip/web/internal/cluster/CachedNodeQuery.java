/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the result of a query to the node, so that the node's load does not depend on the number of clients. The query
 * runs on demand. Callers share a query that is in flight, and then its result for a fixed time. Failures are not
 * cached.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class CachedNodeQuery<T> {
    /** The time after which a query in flight is no longer shared, because it may have been lost. */
    static final long IN_FLIGHT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<Future<T>> query;
    private long maxAgeNanos;
    private final LongSupplier nanoTime;
    private @Nullable Future<T> latest;
    private long startedNanos;

    /**
     * Creates an empty cache.
     *
     * @param query queries the node
     * @param maxAge how long a result is reused, measured from the start of its query
     */
    public CachedNodeQuery(Supplier<Future<T>> query, Duration maxAge, LongSupplier nanoTime) {
        this.query = query;
        this.maxAgeNanos = maxAge.toNanos();
        this.nanoTime = nanoTime;
    }

    /** Sets how long a result is reused. This also applies to the cached result. */
    public void setMaxAge(Duration maxAge) {
        maxAgeNanos = maxAge.toNanos();
    }

    /** Discards the cached result. */
    void invalidate() {
        latest = null;
    }

    /** Returns the cached result or the query in flight, or starts a new query. */
    public Future<T> get() {
        Future<T> cached = latest;
        long now = nanoTime.getAsLong();
        if (cached != null && isReusable(cached, now - startedNanos)) {
            return cached;
        }
        startedNanos = now;
        Future<T> started = query.get();
        latest = started;
        return started;
    }

    private boolean isReusable(Future<T> cached, long ageNanos) {
        return cached.isComplete() ? cached.succeeded() && ageNanos < maxAgeNanos : ageNanos < IN_FLIGHT_TIMEOUT_NANOS;
    }
}
