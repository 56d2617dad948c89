/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.vertx.core.Handler;
import io.vertx.core.eventbus.MessageConsumer;

/**
 * Detects messages that Vert.x discards because a consumer's buffer is full or the consumer is being unregistered.
 * Without a discard handler, Vert.x logs a warning for each one, even during an orderly shutdown.
 */
public final class ConsumerDiscardHandlerInstaller {
    private ConsumerDiscardHandlerInstaller() {}

    /**
     * Sets a callback that can run on any thread. This uses reflection because the discard handler is not public Vert.x
     * API, and it does nothing if the method is not accessible.
     */
    public static void onDiscard(MessageConsumer<?> consumer, Runnable discarded) {
        Handler<Object> handler = message -> discarded.run();
        try {
            consumer.getClass().getMethod("discardHandler", Handler.class).invoke(consumer, handler);
        } catch (ReflectiveOperationException hidden) {
            // The view then detects the gap when the next publication arrives.
        }
    }
}
