/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.vertx.VertxContextAdapter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.Vertx;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NettyPeerPortConnectionTest {
    private static final long NO_LIMIT = Long.MAX_VALUE;

    private final Vertx vertx = Vertx.vertx();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final NettyPeerPortConnection connection = NettyPeerPortConnection.incoming(
            VertxContextAdapter.current(vertx),
            new NodeIdentity("self", 0, GossipAddress.of(new byte[] {127, 0, 0, 1}, 7280)),
            handle -> {
                throw new AssertionError("no greeting was sent");
            },
            (purpose, upgraded, peer) -> {});

    @BeforeEach
    void connect() {
        connection.addTo(channel);
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
        vertx.close().await();
    }

    private List<String> writes() {
        return channel.outboundMessages().stream()
                .map(bytes -> ByteBufUtil.hexDump((ByteBuf) bytes))
                .toList();
    }

    @Test
    void writesTheMessagesOfOneTurnTogether() {
        connection.send(new byte[] {1}, NO_LIMIT);
        connection.send(new byte[] {2, 3}, NO_LIMIT);
        channel.runPendingTasks();
        connection.send(new byte[] {4}, NO_LIMIT);
        channel.runPendingTasks();

        assertThat(writes()).containsExactly("0000000101" + "000000020203", "0000000104");
    }

    @Test
    void writesALargeMessageAtOnceAndBehindTheEarlierOnes() {
        connection.send(new byte[] {1}, NO_LIMIT);
        connection.send(new byte[1 << 16], NO_LIMIT);

        assertThat(writes()).containsExactly("0000000101" + "00010000" + "00".repeat(1 << 16));
    }

    @Test
    void writesWaitingMessagesBeforeItCloses() {
        connection.send(new byte[] {1}, NO_LIMIT);
        connection.close();

        assertThat(writes()).containsExactly("0000000101");
    }
}
