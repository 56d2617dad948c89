/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;

/** Ignores socket options other than keep-alive and a linger time of 0, and keeps all buffers on the heap, where those of a killed process are collected. */
class VirtualChannelConfig extends DefaultChannelConfig {
    private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

    private boolean abortsOnClose;
    private boolean keepsAlive;

    VirtualChannelConfig(Channel channel) {
        super(channel);
    }

    @Override
    public <T> boolean setOption(ChannelOption<T> option, T value) {
        if (option.equals(ChannelOption.SO_LINGER)) {
            abortsOnClose = value.equals(0);
        } else if (option.equals(ChannelOption.SO_KEEPALIVE)) {
            keepsAlive = value.equals(true);
        }
        super.setOption(option, value);
        return true;
    }

    boolean keepsAlive() {
        return keepsAlive;
    }

    boolean abortsOnClose() {
        return abortsOnClose;
    }

    @Override
    public ByteBufAllocator getAllocator() {
        return HEAP;
    }
}
