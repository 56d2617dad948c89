/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.vertx;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Passes work to contexts of the application, whose end must not disturb the event loop of a node. */
public final class Contexts {
    private Contexts() {}

    /** {@return the caller's context, or its original if it belongs to one request; null if there is none} */
    public static @Nullable Context lasting() {
        ContextInternal caller = ContextInternal.current();
        return caller == null ? null : caller.unwrap();
    }

    /** {@return a future with the same outcome, which completes on the caller's context if there is one} */
    public static <T> Future<T> relay(Future<T> source) {
        ContextInternal caller = ContextInternal.current();
        if (caller == null) {
            return source;
        }
        Promise<T> relayed = caller.promise();
        source.onComplete(outcome -> {
            try {
                relayed.handle(outcome);
            } catch (RejectedExecutionException ended) {
                // The future is complete, but its listeners belong to a context that has ended.
            }
        });
        return relayed.future();
    }

    /** Runs a task later on a context, and returns false instead if that has ended. */
    public static boolean offer(Context context, Runnable task) {
        try {
            context.runOnContext(now -> task.run());
            return true;
        } catch (RejectedExecutionException ended) {
            return false;
        }
    }
}
