/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import java.util.concurrent.Executor;

/** Delivers the events of one subscription, and drops those that are still queued when it ends. Thread-safe. */
public final class CancellableSubscriptionExecutor implements Executor {
    private final Executor caller;
    private volatile boolean hasEnded;

    public CancellableSubscriptionExecutor(CallerContextDispatcher callbacks) {
        caller = callbacks.executor();
    }

    @Override
    public void execute(Runnable delivery) {
        caller.execute(() -> {
            if (!hasEnded) {
                delivery.run();
            }
        });
    }

    public void end() {
        hasEnded = true;
    }
}
