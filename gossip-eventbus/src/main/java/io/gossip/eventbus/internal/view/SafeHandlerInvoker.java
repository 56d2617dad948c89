/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.vertx.core.Context;
import io.vertx.core.Handler;

/**
 * Calls application handlers, and passes their exceptions to the context's exception handler so that others still run.
 */
final class SafeHandlerInvoker {
    private final Context context;

    SafeHandlerInvoker(Context context) {
        this.context = context;
    }

    <T> void call(Handler<? super T> handler, T value) {
        try {
            handler.handle(value);
        } catch (Throwable failure) { // any other handler would miss this change for good
            context.runOnContext(nothing -> SafeHandlerInvoker.<RuntimeException>rethrow(failure));
        }
    }

    /** Throws even a checked exception as it is, which a handler in another language can have thrown. */
    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void rethrow(Throwable failure) throws E {
        throw (E) failure;
    }
}
