/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs tasks from any thread on one event loop. An exception in a task fails its future. */
public record EventLoopExecutor(Context context) {
    public <T> Future<T> call(Supplier<Future<T>> work) {
        return callWithPromise(promise -> work.get().onComplete(promise));
    }

    public <T> Future<T> callWithPromise(Consumer<Promise<T>> work) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(nothing -> {
            try {
                work.accept(promise);
            } catch (RuntimeException refused) {
                promise.tryFail(refused);
            }
        });
        return promise.future();
    }
}
