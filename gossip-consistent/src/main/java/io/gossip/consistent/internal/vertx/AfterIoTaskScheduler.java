/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.vertx;

import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.TimeUnit;

/** Schedules tasks on an event loop in a way that the public Vert.x API does not offer. */
public final class AfterIoTaskScheduler {
    private AfterIoTaskScheduler() {}

    /**
     * Runs a task on a context after its event loop has read its sockets. A task from {@link Context#runOnContext} would
     * run before that.
     *
     * @throws java.util.concurrent.RejectedExecutionException if the event loop has been shut down
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the context reports exceptions of the task
    public static void runAfterIo(Context context, Runnable task) {
        ContextInternal internal = (ContextInternal) context;
        internal.nettyEventLoop().schedule(() -> internal.emit(now -> task.run()), 0, TimeUnit.NANOSECONDS);
    }
}
