/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.gossip.transport.internal.timer.TimerHandle;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.DatagramChannel;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a Vert.x context for code that uses Netty channels directly. It creates channels of the Netty transport that Vert.x
 * has chosen (NIO or native), and passes their events to the context. Thread-safe.
 */
public final class VertxContextAdapter {
    private final ContextInternal context;

    private VertxContextAdapter(ContextInternal context) {
        this.context = context;
    }

    /** Returns the caller's context, or a new one if the caller has none. */
    public static VertxContextAdapter current(Vertx vertx) {
        return new VertxContextAdapter((ContextInternal) vertx.getOrCreateContext());
    }

    public static VertxContextAdapter of(Context context) {
        return new VertxContextAdapter((ContextInternal) context);
    }

    public Vertx vertx() {
        return context.owner();
    }

    public EventLoop eventLoop() {
        return context.nettyEventLoop();
    }

    public ChannelFactory<? extends ServerChannel> tcpServerChannelFactory() {
        return context.owner().transport().serverChannelFactory(false);
    }

    public ChannelFactory<? extends Channel> tcpChannelFactory() {
        return context.owner().transport().channelFactory(false);
    }

    @SuppressWarnings("deprecation") // the Vert.x SPI requires this type
    public DatagramChannel newDatagramChannel(boolean isIpv6) {
        return context.owner()
                .transport()
                .datagramChannel(
                        isIpv6
                                ? io.netty.channel.socket.InternetProtocolFamily.IPv6
                                : io.netty.channel.socket.InternetProtocolFamily.IPv4);
    }

    /** Returns a promise whose listeners run on this context. */
    public <T extends @Nullable Object> Promise<T> promise() {
        return context.promise();
    }

    /** Returns a succeeded future whose listeners run on this context. */
    public Future<Void> succeededFuture() {
        return context.succeededFuture();
    }

    /** Calls the handler on this context: at once if the caller is on its thread, and otherwise later. */
    public <T> void emit(T event, Handler<T> handler) {
        context.emit(event, handler);
    }

    /** Calls the handler at once, with this context as the current one. The caller must be on the event loop. */
    public <T> void dispatch(T event, Handler<T> handler) {
        context.dispatch(event, handler);
    }

    /** Calls the handler on this context, never before this method has returned. */
    public void runOnContext(Handler<Void> handler) {
        context.runOnContext(handler);
    }

    /** Like {@link Context#executeBlocking}, but on the given threads. The task has this context and its class loader. */
    public <T extends @Nullable Object> Future<T> executeBlocking(Executor threads, Callable<T> task) {
        Promise<T> result = context.promise();
        threads.execute(() -> {
            Future<T> outcome = callWithContext(task);
            try {
                result.handle(outcome);
            } catch (RejectedExecutionException closed) {
                // The future is complete, but its listeners belong to a context that has ended.
            }
        });
        return result.future();
    }

    private <T extends @Nullable Object> Future<T> callWithContext(Callable<T> task) {
        ContextInternal previous = context.beginDispatch();
        try {
            return Future.succeededFuture(task.call());
        } catch (Throwable failure) { // the caller must also learn of an Error
            return Future.failedFuture(failure);
        } finally {
            context.endDispatch(previous);
        }
    }

    /** Runs the task once, on this context. */
    public TimerHandle setTimer(long delayMillis, Runnable task) {
        return TimerHandleFactory.setTimer(context, delayMillis, task);
    }

    /** Adds a hook that runs when the owner of this context closes. */
    public void addCloseHook(Closeable hook) {
        context.closeFuture().add(hook);
    }

    public void removeCloseHook(Closeable hook) {
        context.closeFuture().remove(hook);
    }
}
