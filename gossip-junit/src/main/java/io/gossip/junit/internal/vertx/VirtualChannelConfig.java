/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;

/** Accepts and ignores socket options, and keeps all buffers on the heap, where those of a killed process are collected. */
class VirtualChannelConfig extends DefaultChannelConfig {
    private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

    VirtualChannelConfig(Channel channel) {
        super(channel);
    }

    @Override
    public <T> boolean setOption(ChannelOption<T> option, T value) {
        super.setOption(option, value);
        return true;
    }

    @Override
    public ByteBufAllocator getAllocator() {
        return HEAP;
    }
}
