/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.vertx.core.Handler;
import io.vertx.core.eventbus.MessageConsumer;

/**
 * Hears of messages that Vert.x discards: because too many wait for a slow handler, or because the consumer is just being
 * taken away. Without it, Vert.x logs a warning for each, also when everything is closed in good order.
 */
public final class DiscardedMessages {
    private DiscardedMessages() {}

    /** Has a consumer tell, on any thread, if this version of Vert.x lets it: its handler is not part of the API. */
    public static void onDiscard(MessageConsumer<?> consumer, Runnable discarded) {
        Handler<Object> handler = message -> discarded.run();
        try {
            consumer.getClass().getMethod("discardHandler", Handler.class).invoke(consumer, handler);
        } catch (ReflectiveOperationException hidden) {
            // Then the next publication shows what is missing.
        }
    }
}
