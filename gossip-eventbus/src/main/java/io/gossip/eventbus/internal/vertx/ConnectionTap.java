/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.vertx.core.http.HttpConnection;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sees the bytes that arrive on an HTTP connection, and its end, without taking a handler away from the application. The interface
 * that has the channel differs between the versions of Vert.x, and the module path hides it.
 *
 * <p><b>Threads:</b> thread-safe. The callbacks run on the connection's event loop.
 */
public final class ConnectionTap {
    private static final ClassValue<Optional<Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> type) {
            try {
                return Optional.of(type.getMethod("channelHandlerContext")).filter(Method::trySetAccessible);
            } catch (NoSuchMethodException unknown) {
                return Optional.empty();
            }
        }
    };

    private final Channel channel;

    private ConnectionTap(Channel channel) {
        this.channel = channel;
    }

    /** {@return a tap, or null if the channel is hidden} */
    public static @Nullable ConnectionTap of(HttpConnection connection) {
        Method accessor = ACCESSORS.get(connection.getClass()).orElse(null);
        try {
            return accessor != null && accessor.invoke(connection) instanceof ChannelHandlerContext context
                    ? new ConnectionTap(context.channel())
                    : null;
        } catch (ReflectiveOperationException hidden) {
            return null;
        }
    }

    public ChannelPipeline pipeline() {
        return channel.pipeline();
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    public void onClose(Runnable task) {
        channel.closeFuture().addListener(closed -> task.run());
    }

    /** Reports each read from now on, before TLS or HTTP decode it. */
    public void onBytes(Runnable task) {
        channel.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                task.run();
                context.fireChannelRead(message);
            }
        });
    }

    /** {@return whether the application has stopped reading, so that silence says nothing about the peer} */
    public boolean isPaused() {
        return !channel.config().isAutoRead();
    }

    /** Closes the connection without waiting for the peer, after it has reported a cause, if there is one. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public void abort(@Nullable Throwable cause) {
        channel.eventLoop().execute(() -> {
            if (channel.isActive()) {
                if (cause != null) {
                    channel.pipeline().fireExceptionCaught(cause);
                }
                ChannelHandlerContext first = channel.pipeline().firstContext();
                if (first != null) {
                    first.close();
                }
            }
        });
    }
}
