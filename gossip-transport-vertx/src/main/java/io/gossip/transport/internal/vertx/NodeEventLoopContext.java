/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.gossip.transport.internal.timer.GossipRoundScheduler;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextBuilder;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The event-loop context on which one node runs.
 *
 * <p>A node has its own context because {@code Vertx.close()} closes all sockets of the usual contexts before a node
 * could leave gracefully. A context with its own {@link CloseFuture} keeps its socket open. A close hook on the
 * caller's context then makes the node leave.
 */
public final class NodeEventLoopContext implements TimerScheduler, GossipRoundScheduler.NanoTimers {
    private final VertxInternal vertx;
    private final ContextInternal context;
    private final WorkQueue calls;
    private final CloseFuture parent;
    private final CallerContextDispatcher callbacks;
    private @Nullable Closeable hook;
    private @Nullable ContextInternal application;

    private NodeEventLoopContext(
            VertxInternal vertx,
            ContextInternal context,
            CloseFuture parent,
            CallerContextDispatcher callbacks,
            LongSupplier nanoClock) {
        this.vertx = vertx;
        this.context = context;
        this.calls = WorkQueue.of(context, nanoClock);
        this.parent = parent;
        this.callbacks = callbacks;
    }

    /** Creates a context on the caller's event loop if there is one, and otherwise on the next event loop. */
    @SuppressWarnings("ReferenceEquality") // a Vert.x instance has only its identity
    public static NodeEventLoopContext create(Vertx vertx, LongSupplier nanoClock) {
        VertxInternal owner = (VertxInternal) vertx;
        ContextInternal caller = ContextInternal.current();
        boolean ofThisVertx = caller != null && caller.owner() == owner;
        ContextBuilder builder = owner.contextBuilder()
                .withThreadingModel(ThreadingModel.EVENT_LOOP)
                .withCloseFuture(new CloseFuture());
        if (caller != null && ofThisVertx && caller.isEventLoopContext()) {
            builder.withEventLoop(caller.nettyEventLoop());
        }
        CloseFuture parent = caller != null && ofThisVertx ? caller.closeFuture() : owner.closeFuture();
        return new NodeEventLoopContext(
                owner, builder.build(), parent, CallerContextDispatcher.of(ofThisVertx ? caller : null), nanoClock);
    }

    public CallerContextDispatcher callbacks() {
        return callbacks;
    }

    public Vertx vertx() {
        return vertx;
    }

    public Context vertxContext() {
        return context;
    }

    /**
     * Registers {@code close} to run when the verticle that started the node is undeployed or Vert.x closes. Both wait
     * for its result. Returns false if that has already happened.
     */
    public boolean closeWithOwner(Supplier<Future<Void>> close) {
        Closeable closeable =
                completion -> CloseSteps.track(context, close.get()).onComplete(completion);
        hook = closeable;
        return parent.add(closeable);
    }

    public void forgetOwner() {
        Closeable registered = hook;
        if (registered != null) {
            parent.remove(registered);
        }
    }

    /** {@return whether the thread of the event loop has ended or is about to} May be called from any thread. */
    public boolean hasEnded() {
        return context.nettyEventLoop().isShuttingDown();
    }

    /** Runs the task in the {@link WorkQueue} of the context, never before this method has returned. */
    public void run(Runnable task) {
        calls.execute(task);
    }

    /**
     * Runs a task like {@link #run}, and returns its result where a {@link CallerContextDispatcher#promise} completes. Fails
     * if the event loop has ended.
     */
    public <T extends @Nullable Object> Future<T> call(Callable<Future<T>> task) {
        Promise<T> promise = callbacks.promise();
        try {
            run(() -> settle(task, promise));
        } catch (RejectedExecutionException e) {
            return Future.failedFuture(vertxClosed(e));
        }
        return promise.future();
    }

    public <T extends @Nullable Object> Promise<T> promise() {
        return context.promise();
    }

    /**
     * Runs asynchronous code of the application on an event loop of Vert.x, never on a {@link DedicatedEventLoop}. To be called on this
     * context, and completes on it.
     */
    public <T> Future<T> callApplication(Callable<Future<T>> task) {
        if (application == null) {
            application = vertx.createEventLoopContext();
        }
        Promise<T> promise = context.promise();
        try {
            application.runOnContext(now -> settle(task, promise));
        } catch (RejectedExecutionException e) {
            return Future.failedFuture(vertxClosed(e));
        }
        return promise.future();
    }

    @Override
    public TimerHandle setTimer(long delayMillis, Runnable task) {
        return TimerHandleFactory.setTimer(context, delayMillis, task);
    }

    /** Tasks that are due at the same time wake the event loop only once, unlike millisecond timers. */
    @Override
    public ScheduledFuture<?> runAfter(long delayNanos, Runnable task) {
        return context.nettyEventLoop()
                .schedule(() -> context.emit(ignored -> task.run()), delayNanos, TimeUnit.NANOSECONDS);
    }

    private static IllegalStateException vertxClosed(RejectedExecutionException cause) {
        return new IllegalStateException(
                "The gossip node's event loop has ended, because Vert.x is closed or its cluster manager has left."
                        + " Unless this is a shutdown, start a new node on a running Vert.x instance",
                cause);
    }

    private static <T extends @Nullable Object> void settle(Callable<Future<T>> task, Completable<T> promise) {
        Future<T> result;
        try {
            result = task.call();
        } catch (Throwable e) { // the caller must also learn of an Error
            result = Future.failedFuture(e);
        }
        result.onComplete(promise);
    }
}
