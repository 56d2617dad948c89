/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Decides where the callbacks of a node run. Each method looks at the calling thread, so call it before switching to the node.
 *
 * <p>A node on a shared event loop completes futures on the caller's context if there is one, and calls handlers directly.
 *
 * <p>A node on a {@link DedicatedEventLoop} runs both on the caller's context, or on a shared Vert.x context if the caller has none. The
 * rule also covers code that belongs to the node: what is called from the node's loop is called back there, and handlers that were
 * set from there are called directly, within the step that caused the event.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class CallerContextDispatcher {
    private static final CallerContextDispatcher SHARED_LOOP = new CallerContextDispatcher(null);
    private static final Executor DIRECT = Runnable::run;

    private record Dedicated(EventLoop loop, VertxInternal vertx) {}

    private final @Nullable Dedicated dedicated;

    private CallerContextDispatcher(@Nullable Dedicated dedicated) {
        this.dedicated = dedicated;
    }

    static CallerContextDispatcher awayFrom(EventLoop loop, VertxInternal vertx) {
        return new CallerContextDispatcher(new Dedicated(loop, vertx));
    }

    /** {@return the dispatcher for a node that the given context starts} */
    static CallerContextDispatcher of(@Nullable ContextInternal starter) {
        CallerContextDispatcher own = starter == null ? null : starter.get(CallerContextDispatcher.class);
        return own == null ? SHARED_LOOP : own;
    }

    /** {@return a promise that may be completed on any thread, and calls its listeners on the caller's context} */
    public <T extends @Nullable Object> Promise<T> promise() {
        ContextInternal caller = ContextInternal.current();
        if (caller == null) {
            caller = target();
        }
        // A future of a context that has ended would throw at every listener that is added to it.
        return caller == null || caller.nettyEventLoop().isShutdown() ? Promise.promise() : caller.promise();
    }

    /**
     * {@return a future with the outcome of one that completes on the node} Unlike a {@link #promise}, it can still be awaited after
     * Vert.x was closed, if the caller has no context.
     */
    public <T extends @Nullable Object> Future<T> relay(Future<T> source) {
        ContextInternal target = target();
        if (target == null) {
            return source;
        }
        if (source.isComplete()) {
            return source.succeeded() ? Future.succeededFuture(source.result()) : Future.failedFuture(source.cause());
        }
        Promise<T> relayed = ContextInternal.current() == null ? Promise.promise() : target.promise();
        source.onComplete(outcome -> {
            if (!offer(target, () -> relayed.handle(outcome))) {
                offerInline(() -> relayed.handle(outcome));
            }
        });
        return relayed.future();
    }

    /** {@return an executor that runs the caller's handlers in order} It drops them once Vert.x is closed. */
    public Executor executor() {
        ContextInternal target = target();
        if (target == null) {
            return DIRECT;
        }
        ContextInternal lasting = target.unwrap(); // a handler outlives the request that set it
        return task -> offer(lasting, task);
    }

    /** {@return a handler for the node to call, which runs the given one by the caller's {@link #executor}; null for null} */
    public <E> @Nullable Handler<E> bind(@Nullable Handler<E> handler) {
        if (handler == null) {
            return null;
        }
        Executor caller = executor();
        return event -> caller.execute(() -> handler.handle(event));
    }

    /** {@return whether the caller's handlers are called directly on the node} */
    public boolean isDirect() {
        return target() == null;
    }

    /** The context to switch to; null if the caller's callbacks run on the node. */
    private @Nullable ContextInternal target() {
        if (dedicated == null || dedicated.loop().inEventLoop()) {
            return null;
        }
        ContextInternal caller = ContextInternal.current();
        return caller == null ? dedicated.vertx().getOrCreateContext() : caller;
    }

    private static boolean offer(ContextInternal context, Runnable task) {
        try {
            context.runOnContext(now -> task.run());
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    private static void offerInline(Runnable completion) {
        try {
            completion.run();
        } catch (RejectedExecutionException closed) {
            // The future is complete, but its listeners belong to a context that has ended.
        }
    }
}
