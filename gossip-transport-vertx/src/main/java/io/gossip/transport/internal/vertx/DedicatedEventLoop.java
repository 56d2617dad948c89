/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.GenericFutureListener;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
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
import org.jspecify.annotations.Nullable;

/**
 * An event loop outside the pool of Vert.x, for a node whose heartbeats must not depend on the application. A node that is started
 * on it keeps application code off the loop with {@link CallerContextDispatcher}. Monitoring has such loops too, because it must work
 * while the application or the node is blocked.
 *
 * <p>Vert.x closes the resources of its own contexts before it undeploys verticles, whose last messages still need the node. So the
 * context of this loop has a {@link CloseFuture} of its own: the owner stops the node and then calls {@link #close}.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class DedicatedEventLoop {
    private static final AtomicInteger NEXT_THREAD = new AtomicInteger();
    private static final int IO_RATIO = 100;
    /** It begins after the node has closed, and only bounds tasks that keep scheduling others. */
    private static final long SHUTDOWN_TIMEOUT_SECONDS = 10;

    private final VertxInternal vertx;
    private final EventLoopGroup group;
    private final ContextInternal context;
    private final CallerContextDispatcher callbacks;
    private final Promise<Void> terminated = Promise.promise();

    /** Kept in a field, because Vert.x holds only weak references to its close hooks. */
    private volatile @Nullable Closeable closeHook;

    /** The purpose of a loop. A simulated transport recognizes it as the thread factory. */
    public enum Purpose implements ThreadFactory {
        NODE("gossip-eventloop-thread-"),
        ADMIN("gossip-admin-thread-"),
        METRICS("gossip-metrics-thread-");

        private final String prefix;

        Purpose(String prefix) {
            this.prefix = prefix;
        }

        @Override
        public Thread newThread(Runnable task) {
            return DedicatedEventLoop.newThread(task, prefix + NEXT_THREAD.getAndIncrement());
        }
    }

    /** Creates the loop of a node. */
    public DedicatedEventLoop(Vertx vertx) {
        this(vertx, Purpose.NODE);
    }

    /** Creates a loop with the Netty transport of {@code vertx}. If it is not closed earlier, it ends when Vert.x has ended. */
    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns its receiver
    public DedicatedEventLoop(Vertx vertx, Purpose purpose) {
        this.vertx = (VertxInternal) vertx;
        group = this.vertx.transport().eventLoopGroup(Transport.IO_EVENT_LOOP_GROUP, 1, purpose, IO_RATIO);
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

    private static Thread newThread(Runnable task, String name) {
        Thread thread = VertxThreadFactory.INSTANCE.newVertxThread(
                task,
                name,
                false,
                VertxOptions.DEFAULT_MAX_EVENT_LOOP_EXECUTE_TIME,
                VertxOptions.DEFAULT_MAX_EVENT_LOOP_EXECUTE_TIME_UNIT);
        thread.setDaemon(true); // the threads of Vert.x decide whether the JVM stays alive
        return thread;
    }

    public Context context() {
        return context;
    }

    /**
     * Runs a task on this loop when Vert.x starts to close, and then closes the resources of the context, as an undeployment
     * would. Vert.x waits for both. It may continue on this loop, so do not also call {@link #close}.
     */
    public void stopWithVertx(Supplier<Future<?>> stop) {
        closeHook = closed -> context.runOnContext(now -> Future.succeededFuture()
                .compose(begun -> CloseSteps.track(context, stop.get()))
                .eventually(context.closeFuture()::close)
                .onComplete(stopped -> closed.succeed()));
        vertx.closeFuture().add(closeHook);
    }

    /**
     * Runs the task that starts a node or a server on this loop, and closes the loop if the task fails.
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
