/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.gossip.transport.internal.vertx.Loops;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An event-loop context that belongs to no verticle, and whose timers keep running while Vert.x closes.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class LastingContext implements TimerScheduler {
    private final ContextInternal context;

    public LastingContext(Vertx vertx) {
        context = ((VertxInternal) vertx)
                .contextBuilder()
                .withThreadingModel(ThreadingModel.EVENT_LOOP)
                .withCloseFuture(new CloseFuture())
                .build();
    }

    private LastingContext(ContextInternal context) {
        this.context = context;
    }

    /** {@return a lasting context on the event loop of another context} */
    public static LastingContext beside(Context other) {
        ContextInternal internal = (ContextInternal) other;
        return new LastingContext(internal.owner()
                .contextBuilder()
                .withThreadingModel(ThreadingModel.EVENT_LOOP)
                .withEventLoop(internal.nettyEventLoop())
                .withCloseFuture(new CloseFuture())
                .build());
    }

    /** {@return the caller's context, or its original if it is the duplicate for a request} */
    public static Context caller(Vertx vertx) {
        return ((ContextInternal) vertx.getOrCreateContext()).unwrap();
    }

    public Context context() {
        return context;
    }

    /** Starts a task on this context. The result completes on the caller's context, if it has one. */
    public <T extends @Nullable Object> Future<T> call(Supplier<Future<T>> task) {
        ContextInternal caller = ContextInternal.current();
        return start(task, caller == null ? Promise.promise() : caller.promise());
    }

    /** Starts a task on this context, and passes its outcome to a promise. */
    public <T extends @Nullable Object> Future<T> start(Supplier<Future<T>> task, Promise<T> result) {
        try {
            context.runOnContext(
                    now -> Future.succeededFuture().compose(begun -> task.get()).onComplete(result));
        } catch (RejectedExecutionException closed) {
            return Future.failedFuture(new IllegalStateException("Vert.x is closed", closed));
        }
        return result.future();
    }

    /** {@return the outcome of a future on this context, or a {@link TimeoutException}} */
    public <T extends @Nullable Object> Future<T> within(long millis, Future<T> source) {
        Promise<T> result = context.promise();
        TimerHandle timer =
                setTimer(millis, () -> result.tryFail(new TimeoutException("no result within " + millis + " ms")));
        source.onComplete(result::tryComplete, result::tryFail);
        return result.future().andThen(done -> timer.cancel());
    }

    public Future<Void> delay(long millis) {
        return context.timer(millis, TimeUnit.MILLISECONDS);
    }

    /** {@return completes when a condition holds, or after a limit} The first check runs at once, and the others on this context. */
    public Future<Void> poll(BooleanSupplier condition, long intervalMillis, long limitMillis) {
        return Loops.repeat(turn -> turn * intervalMillis >= limitMillis || condition.getAsBoolean()
                ? Future.succeededFuture(false)
                : delay(intervalMillis).map(true));
    }

    @Override
    public TimerHandle setTimer(long delayMillis, Runnable task) {
        return TimerHandleFactory.setTimer(context, delayMillis, task);
    }
}
