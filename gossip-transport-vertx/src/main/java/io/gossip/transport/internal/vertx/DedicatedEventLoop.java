/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.GenericFutureListener;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.VertxThreadFactory;
import io.vertx.core.spi.transport.Transport;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * An event loop outside the pool of Vert.x, for a node whose heartbeats must not depend on the application. A node that is started
 * on it keeps application code off the loop with {@link CallerContextDispatcher}.
 *
 * <p>Vert.x closes the resources of its own contexts before it undeploys verticles, whose last messages still need the node. So the
 * context of this loop has a {@link CloseFuture} that is never closed: the owner stops the node and then calls {@link #close}.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class DedicatedEventLoop {
    private static final AtomicInteger NEXT_THREAD = new AtomicInteger();
    private static final int IO_RATIO = 100;
    private static final long SHUTDOWN_TIMEOUT_SECONDS = 10;

    private final VertxInternal vertx;
    private final EventLoopGroup group;
    private final ContextInternal context;
    private final CallerContextDispatcher callbacks;
    private final Promise<Void> terminated = Promise.promise();

    /** Creates a loop with the Netty transport of {@code vertx}. If it is not closed earlier, it ends when Vert.x has ended. */
    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns its receiver
    public DedicatedEventLoop(Vertx vertx) {
        this.vertx = (VertxInternal) vertx;
        ThreadFactory threads = DedicatedEventLoop::newThread;
        group = this.vertx.transport().eventLoopGroup(Transport.IO_EVENT_LOOP_GROUP, 1, threads, IO_RATIO);
        EventLoop loop = group.next();
        callbacks = CallerContextDispatcher.awayFrom(loop, this.vertx);
        context = this.vertx
                .contextBuilder()
                .withThreadingModel(ThreadingModel.EVENT_LOOP)
                .withEventLoop(loop)
                .withCloseFuture(new CloseFuture())
                .build();
        context.put(CallerContextDispatcher.class, callbacks);
        GenericFutureListener<io.netty.util.concurrent.Future<Object>> withVertx = ended -> shutDown();
        this.vertx.nettyEventLoopGroup().terminationFuture().addListener(withVertx);
        group.terminationFuture().addListener(ended -> {
            this.vertx.nettyEventLoopGroup().terminationFuture().removeListener(withVertx);
            terminated.complete();
        });
    }

    private static Thread newThread(Runnable task) {
        Thread thread = VertxThreadFactory.INSTANCE.newVertxThread(
                task,
                "gossip-eventloop-thread-" + NEXT_THREAD.getAndIncrement(),
                false,
                VertxOptions.DEFAULT_MAX_EVENT_LOOP_EXECUTE_TIME,
                VertxOptions.DEFAULT_MAX_EVENT_LOOP_EXECUTE_TIME_UNIT);
        thread.setDaemon(true); // the threads of Vert.x decide whether the JVM stays alive
        return thread;
    }

    /**
     * Runs the task that starts a node on this loop, and closes the loop if the task fails.
     *
     * @return the result of the task, on the caller's context
     */
    public <T> Future<T> start(Supplier<Future<T>> task) {
        Promise<T> started = callbacks.promise();
        context.runOnContext(now -> Future.succeededFuture()
                .compose(begun -> task.get())
                .onComplete(started::complete, failure -> {
                    terminated.future().onComplete(ended -> started.fail(failure));
                    shutDown();
                }));
        return started.future();
    }

    /** Runs the tasks that are queued, drops all timers and ends the thread. Idempotent; completes on the caller's context. */
    public Future<Void> close() {
        shutDown();
        return callbacks.relay(terminated.future());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it is the termination future, which has a listener
    private void shutDown() {
        group.shutdownGracefully(0, SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
