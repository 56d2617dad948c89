/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.AbstractEventExecutorGroup;
import io.netty.util.concurrent.DefaultPromise;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A fixed number of {@link VirtualLoop}s, which are handed out in turn. */
final class VirtualLoopGroup extends AbstractEventExecutorGroup implements EventLoopGroup {
    private final List<VirtualLoop> loops;
    private final Promise<@Nullable Void> termination = new DefaultPromise<>(ImmediateEventExecutor.INSTANCE);
    private int next;

    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns its receiver
    VirtualLoopGroup(List<VirtualLoop> loops) {
        this.loops = loops;
        for (VirtualLoop loop : loops) {
            loop.terminationFuture().addListener(ended -> {
                if (isTerminated()) {
                    termination.trySuccess(null);
                }
            });
        }
    }

    @Override
    public EventLoop next() {
        next = (next + 1) % loops.size();
        return loops.get(next);
    }

    @Override
    public Iterator<EventExecutor> iterator() {
        return List.<EventExecutor>copyOf(loops).iterator();
    }

    @Override
    public ChannelFuture register(Channel channel) {
        return next().register(channel);
    }

    @Override
    public ChannelFuture register(ChannelPromise promise) {
        return next().register(promise);
    }

    @Override
    @Deprecated
    public ChannelFuture register(Channel channel, ChannelPromise promise) {
        return next().register(channel, promise);
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        shutdown();
        return termination;
    }

    @Override
    @Deprecated
    public void shutdown() {
        loops.forEach(VirtualLoop::shutdown);
    }

    @Override
    public Future<?> terminationFuture() {
        return termination;
    }

    @Override
    public boolean isShuttingDown() {
        return loops.stream().allMatch(VirtualLoop::isShuttingDown);
    }

    @Override
    public boolean isShutdown() {
        return isTerminated();
    }

    @Override
    public boolean isTerminated() {
        return loops.stream().allMatch(VirtualLoop::isTerminated);
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return isTerminated();
    }
}
