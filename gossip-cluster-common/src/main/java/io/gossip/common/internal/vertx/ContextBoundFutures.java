/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.vertx;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates futures that are bound to the Vert.x context of the calling thread. */
public final class ContextBoundFutures {
    private ContextBoundFutures() {}

    /** {@return a failed future whose listeners run on the caller's context, if it has one} */
    public static <T extends @Nullable Object> Future<T> failedFuture(Throwable failure) {
        ContextInternal caller = ContextInternal.current();
        return caller == null ? Future.failedFuture(failure) : caller.failedFuture(failure);
    }

    /** {@return whether the caller runs on an event loop and has a context} */
    public static boolean isEventLoop() {
        return Context.isOnEventLoopThread() && ContextInternal.current() != null;
    }

    /** Runs a blocking task on the internal pool of Vert.x. The caller must have a context, on which the result completes. */
    public static <T extends @Nullable Object> Future<T> executeOnInternalPool(Supplier<T> task) {
        return Objects.requireNonNull(ContextInternal.current()).executeBlockingInternal(task::get);
    }
}
