/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.gossip.transport.internal.timer.TimerHandle;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.function.Consumer;

/**
 * Starts Vert.x timers that are cancelled through a {@link TimerHandle}. This is the only class in which the build
 * allows {@link Vertx#cancelTimer}. A delay below 1 ms, which Vert.x rejects, counts as 1 ms.
 */
public final class TimerHandleFactory {
    private TimerHandleFactory() {}

    /** Runs the task once, on the caller's context. */
    public static TimerHandle setTimer(Vertx vertx, long delayMillis, Runnable task) {
        return handle(vertx, vertx.setTimer(Math.max(1, delayMillis), id -> task.run()));
    }

    /** Runs the task once, on the given context. */
    public static TimerHandle setTimer(Context context, long delayMillis, Runnable task) {
        long timer = ((ContextInternal) context).setTimer(Math.max(1, delayMillis), id -> task.run());
        return handle(context.owner(), timer);
    }

    /** Runs the task repeatedly, on the caller's context. The task is given a handle, so that it can cancel itself. */
    public static TimerHandle setPeriodic(Vertx vertx, long periodMillis, Consumer<TimerHandle> task) {
        return handle(vertx, vertx.setPeriodic(Math.max(1, periodMillis), id -> task.accept(handle(vertx, id))));
    }

    private static TimerHandle handle(Vertx vertx, long id) {
        return () -> vertx.cancelTimer(id);
    }
}
