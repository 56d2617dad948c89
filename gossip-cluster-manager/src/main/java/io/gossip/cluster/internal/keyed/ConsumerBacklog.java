/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.keyed;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Timer;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Tells when a consumer has handled the messages that have arrived, which Vert.x would discard at the unregistration.
 *
 * <p>On an event loop or a worker, a task that is queued behind the messages shows that. On a virtual thread, such a task also runs
 * while the handler is suspended in {@code await()}, and further messages wait for that call to end. So the backlog is empty only if
 * the task finds no call in progress. A call that stays suspended must not keep the verticle from stopping, and so has a time limit.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class ConsumerBacklog {
    private final Context context;
    private final Duration callTimeout;
    private int calls;
    private @Nullable Runnable afterCall;

    /** Creates the backlog of a consumer on this context. {@code callTimeout} limits the wait for each suspended call. */
    public ConsumerBacklog(Context context, Duration callTimeout) {
        this.context = context;
        this.callTimeout = callTimeout;
    }

    /** {@return the handler to register instead of the given one} */
    public <T> Handler<T> watch(Handler<T> handler) {
        return message -> {
            began();
            try {
                handler.handle(message);
            } finally {
                ended();
            }
        };
    }

    private synchronized void began() {
        calls++;
    }

    private synchronized void ended() {
        calls--;
        Runnable waiting = afterCall;
        afterCall = null;
        if (waiting != null) {
            waiting.run();
        }
    }

    /** {@return completes when the messages are handled; fails with {@link TimeoutException} if a call stays suspended} Call it once. */
    public Future<Void> drained() {
        return Future.future(this::checkLater);
    }

    private void checkLater(Promise<Void> drained) {
        context.runOnContext(now -> {
            if (!waitsForCall(drained)) {
                drained.tryComplete();
            }
        });
    }

    private synchronized boolean waitsForCall(Promise<Void> drained) {
        if (calls == 0) {
            return false;
        }
        Timer timer = context.owner().timer(callTimeout.toMillis());
        timer.onSuccess(due -> drained.tryFail(new TimeoutException("The handler did not return within "
                + callTimeout.toMillis() + " ms, and the messages behind it are discarded."
                + " Check what it awaits")));
        afterCall = () -> {
            timer.cancel();
            if (!drained.future().isComplete()) {
                checkLater(drained);
            }
        };
        return true;
    }
}
