/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.view;

import io.vertx.core.Context;
import io.vertx.core.Handler;

/** Calls handlers of the application. What one throws goes to the context's exception handler and keeps nothing else up. */
final class SafeHandlerInvoker {
    private final Context context;

    SafeHandlerInvoker(Context context) {
        this.context = context;
    }

    <T> void call(Handler<? super T> handler, T value) {
        try {
            handler.handle(value);
        } catch (RuntimeException | AssertionError | StackOverflowError failure) {
            context.runOnContext(nothing -> {
                throw failure;
            });
        }
    }
}
