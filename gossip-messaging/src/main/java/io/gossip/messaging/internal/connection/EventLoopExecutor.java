/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.messaging.internal.vertx.Contexts;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.vertx.WorkQueue;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks from any thread on one event loop. An exception in a task fails its future.
 *
 * @param context the event loop
 * @param followsCaller whether futures and handlers return to the context of their caller, instead of staying on the loop
 * @param closed creates the failure of a call after the loop has ended
 */
public record EventLoopExecutor(Context context, boolean followsCaller, Supplier<RuntimeException> closed) {
    public <T> Future<T> call(Supplier<Future<T>> work) {
        return callWithPromise(promise -> work.get().onComplete(promise));
    }

    public <T> Future<T> callWithPromise(Consumer<Promise<T>> work) {
        Promise<T> promise = Promise.promise();
        boolean isAccepted = offer(() -> {
            try {
                work.accept(promise);
            } catch (RuntimeException refused) {
                promise.tryFail(refused);
            }
        });
        if (!isAccepted) {
            return Future.failedFuture(closed.get());
        }
        return relay(promise.future());
    }

    /** Runs a task after the earlier calls, and returns false instead if the loop has ended. */
    public boolean offer(Runnable task) {
        try {
            WorkQueue.of(context, Environment.of(context.owner())::nanoTime).execute(task);
            return true;
        } catch (RejectedExecutionException ended) {
            return false;
        }
    }

    /** {@return a future with the same outcome, on the context that the caller expects} */
    public <T> Future<T> relay(Future<T> result) {
        return followsCaller ? Contexts.relay(result) : result;
    }

    /** {@return an executor whose futures complete on the loop, for steps that must not depend on the caller's context} */
    public EventLoopExecutor direct() {
        return new EventLoopExecutor(context, false, closed);
    }

    /** {@return the context for a handler that the caller sets; null if the loop calls it directly} */
    public @Nullable Context handlerContext() {
        return followsCaller ? Contexts.lasting() : null;
    }
}
