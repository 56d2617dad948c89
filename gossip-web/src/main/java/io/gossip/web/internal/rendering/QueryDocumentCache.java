/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Caches documents that depend on both a query and the state. Each query has its own {@link CoalescingRenderer}. The
 * least recently used queries are evicted when there are too many or their documents are too large.
 *
 * <p><b>Threads:</b> confined to one context; render functions run on any thread, sequentially for each query.
 *
 * @param <Q> the query, a value type
 * @param <K> the state, as required by {@link CoalescingRenderer}
 */
public final class QueryDocumentCache<Q, K> {
    private static final int MAX_QUERIES = 64;
    private static final long MAX_BYTES = 16L * 1024 * 1024;

    private final Vertx vertx;
    private final Function<K, ?> identity;
    private final Function<Q, Function<K, RenderedJsonDocument>> renderers;
    private final BiPredicate<Q, K> isSmall;
    private final Map<Q, CacheEntry<K>> byQuery = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * Creates an empty cache.
     *
     * @param vertx provides the worker threads
     * @param identity maps a state to the value that is retained instead; two values are equal exactly if the documents
     *     are
     * @param renderers creates the render function for a query, which may cache parts of its last document
     */
    public QueryDocumentCache(
            Vertx vertx, Function<K, ?> identity, Function<Q, Function<K, RenderedJsonDocument>> renderers) {
        this(vertx, identity, renderers, (query, state) -> false);
    }

    /** Creates an empty cache that renders a document on the caller's thread if {@code isSmall} accepts it. */
    public QueryDocumentCache(
            Vertx vertx,
            Function<K, ?> identity,
            Function<Q, Function<K, RenderedJsonDocument>> renderers,
            BiPredicate<Q, K> isSmall) {
        this.vertx = vertx;
        this.identity = identity;
        this.renderers = renderers;
        this.isSmall = isSmall;
    }

    public Future<RenderedJsonDocument> of(Q query, K state) {
        CacheEntry<K> entry = byQuery.computeIfAbsent(
                query,
                missing -> new CacheEntry<>(new CoalescingRenderer<>(
                        vertx, identity, renderers.apply(missing), wanted -> isSmall.test(missing, wanted))));
        Future<RenderedJsonDocument> rendering = entry.renderer.of(state);
        if (!rendering.equals(entry.counted)) {
            entry.counted = rendering;
            rendering
                    .onSuccess(document -> entry.bytes = document.body().length())
                    .onComplete(done -> trim());
        }
        return rendering;
    }

    /** Returns the number of cached queries. */
    int size() {
        return byQuery.size();
    }

    private void trim() {
        long bytes = 0;
        for (CacheEntry<K> entry : byQuery.values()) {
            bytes += entry.bytes;
        }
        Iterator<CacheEntry<K>> leastRecentlyUsed = byQuery.values().iterator();
        while (byQuery.size() > 1 && (bytes > MAX_BYTES || byQuery.size() > MAX_QUERIES)) {
            bytes -= leastRecentlyUsed.next().bytes;
            leastRecentlyUsed.remove();
        }
    }

    private static final class CacheEntry<K> {
        private final CoalescingRenderer<K, RenderedJsonDocument> renderer;
        private @Nullable Future<RenderedJsonDocument> counted;
        private long bytes;

        CacheEntry(CoalescingRenderer<K, RenderedJsonDocument> renderer) {
            this.renderer = renderer;
        }
    }
}
