/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class IncomingChannelsTest {
    private final IncomingChannels channels = new IncomingChannels(3, 100, 100);

    private EmbeddedChannel connect() {
        EmbeddedChannel channel = new EmbeddedChannel();
        channels.add(channel);
        return channel;
    }

    private static void receive(EmbeddedChannel channel, int length, int arrived) {
        channel.writeInbound(Unpooled.buffer().writeInt(length).writeZero(arrived));
    }

    @Test
    void closesTheConnectionThatHasBeenIdleLongestAtTheLimit() {
        EmbeddedChannel busy = connect();
        EmbeddedChannel idle = connect();
        connect();
        receive(busy, 1, 1);

        assertThat(connect().isOpen()).isTrue();
        assertThat(busy.isOpen()).isTrue();
        assertThat(idle.isOpen()).isFalse();
    }

    @Test
    void closesTheConnectionWithTheLargestIncompleteMessageWhenTheyExceedTheLimitTogether() {
        EmbeddedChannel large = connect();
        EmbeddedChannel small = connect();

        receive(large, 90, 70);
        receive(small, 90, 30);

        assertThat(large.isOpen()).isFalse();
        assertThat(small.isOpen()).isTrue();
    }

    @Test
    void countsNeitherCompleteMessagesNorClosedConnections() {
        EmbeddedChannel ended = connect();
        EmbeddedChannel channel = connect();
        receive(ended, 90, 80);
        ended.close().syncUninterruptibly();

        receive(channel, 90, 90);
        receive(channel, 90, 80);

        assertThat(channel.isOpen()).isTrue();
        assertThat(channel.inboundMessages()).hasSize(1);
    }
}
