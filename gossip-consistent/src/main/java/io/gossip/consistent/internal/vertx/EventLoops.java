/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.vertx;

import io.vertx.core.Context;
import io.vertx.core.ThreadingModel;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Access to the event loop beneath a context. */
public final class EventLoops {
    private EventLoops() {}

    /** {@return the event loop of a context, even if the context runs its own tasks on a worker or a virtual thread} */
    public static Executor of(Context context) {
        return ((ContextInternal) context).nettyEventLoop();
    }

    /** {@return a new context on the event loop of another} It belongs to no verticle, so it outlives an undeployment. */
    public static Context beside(Context context) {
        ContextInternal internal = (ContextInternal) context;
        return internal.owner()
                .contextBuilder()
                .withThreadingModel(ThreadingModel.EVENT_LOOP)
                .withEventLoop(internal.nettyEventLoop())
                .withCloseFuture(new CloseFuture())
                .withClassLoader(EventLoops.class.getClassLoader())
                .build();
    }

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
