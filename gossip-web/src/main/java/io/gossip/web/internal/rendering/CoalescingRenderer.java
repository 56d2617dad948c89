/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.transport.internal.environment.Workers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Renders a document on a worker thread and coalesces concurrent requests. Callers that need the document in progress
 * share it. Callers that need a newer one share the next rendering, so at most one is ever queued. A small
 * document is rendered at once, because the two changes of thread would take longer.
 *
 * <p><b>Threads:</b> confined to one context; the render function runs on any thread, one call at a time.
 *
 * @param <K> the input of a rendering, which should be cheap to compare
 * @param <T> the document
 */
public final class CoalescingRenderer<K, T> {
    private final Vertx vertx;
    private final Function<K, ?> identity;
    private final Function<K, T> renderer;
    private final Predicate<K> isSmall;
    private @Nullable Object renderedIdentity; // retained instead of the key, which may be large
    private @Nullable Future<T> document;
    private @Nullable K nextKey;
    private @Nullable Promise<T> next;
    private boolean running;

    public CoalescingRenderer(Vertx vertx, Function<K, T> renderer) {
        this(vertx, key -> key, renderer);
    }

    /**
     * Creates a renderer that retains only the identity of each key.
     *
     * @param vertx provides the worker threads
     * @param identity maps a key to a value; two values are equal exactly if the documents are
     * @param renderer renders the document
     */
    public CoalescingRenderer(Vertx vertx, Function<K, ?> identity, Function<K, T> renderer) {
        this(vertx, identity, renderer, key -> false);
    }

    CoalescingRenderer(Vertx vertx, Function<K, ?> identity, Function<K, T> renderer, Predicate<K> isSmall) {
        this.vertx = vertx;
        this.identity = identity;
        this.renderer = renderer;
        this.isSmall = isSmall;
    }

    /**
     * Returns the document for a key, or for a later key that another caller requests before rendering starts.
     *
     * @param wanted the latest key
     */
    public Future<T> of(K wanted) {
        Future<T> current = document;
        if (current == null || (!running && current.failed())) {
            return render(wanted);
        }
        if (identity.apply(wanted).equals(renderedIdentity)) {
            return current;
        }
        return running ? enqueue(wanted) : render(wanted);
    }

    private Future<T> enqueue(K wanted) {
        nextKey = wanted;
        Promise<T> waiting = next;
        if (waiting == null) {
            waiting = Promise.promise();
            next = waiting;
        }
        return waiting.future();
    }

    private Future<T> render(K wanted) {
        running = true;
        renderedIdentity = identity.apply(wanted);
        Future<T> rendering = isSmall.test(wanted)
                ? Future.succeededFuture(wanted).map(renderer)
                : Workers.RENDER.call(vertx, () -> renderer.apply(wanted));
        document = rendering;
        rendering.onComplete(done -> renderNext());
        return rendering;
    }

    private void renderNext() {
        running = false; // only here: the future completes slightly before this context is notified
        K wanted = nextKey;
        Promise<T> waiting = next;
        nextKey = null;
        next = null;
        if (wanted != null && waiting != null) {
            render(wanted).onComplete(waiting);
        }
    }
}
