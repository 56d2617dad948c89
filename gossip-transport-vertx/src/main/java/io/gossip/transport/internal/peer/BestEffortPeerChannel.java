/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.vertx.VertxContextAdapter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A best-effort channel for large messages between members, on the peer port. Messages to one member arrive in order or
 * are lost, so a sender that needs a response must retry. Each direction has its own connection, which the first
 * message opens.
 *
 * <p><b>Threads:</b> confined to the node's context.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing or writing fails only if the channel is already closed
public final class BestEffortPeerChannel {
    /** The maximum size of a message, and of all incomplete ones together. A leader of 0.2.0 sends a whole map in one. */
    static final int MAX_BYTES = 128 << 20;

    /** Every member connects to the Raft leader, so this is well above the size of a cluster. */
    private static final int MAX_INCOMING = 2_048;

    /** The maximum backlog for a member that does not read. Further messages are dropped. */
    private static final int MAX_BACKLOG_BYTES = 32 << 20;

    /** The approximate memory of a queued message apart from its bytes. */
    private static final int MESSAGE_OVERHEAD_BYTES = 64;

    /**
     * After a network partition, TCP may wait minutes before it retransmits. So the next message to a member that has
     * been silent for this long opens a new connection.
     */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /**
     * The further time for a connection to be established with TLS, which takes another round trip and CPU time at both
     * ends. If it were cut short, every retry would be too.
     */
    private static final long HANDSHAKE_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** A handler for received messages. */
    public interface Receiver {
        /** Handles a message. {@code sender} is the identity that the other end claims. */
        void received(NodeIdentity sender, byte[] message);
    }

    private final VertxContextAdapter context;
    private final LongSupplier nanoTime;
    private final PeerPortConnectionHandle.Network network;
    private final Receiver receiver;
    private final int port;
    private final boolean isSecured;
    private final Map<NodeIdentity, Outbox> outboxes = new HashMap<>();
    private final Map<NodeIdentity, Long> lastReceivedNanos = new HashMap<>();
    private final IncomingChannels incoming = new IncomingChannels(MAX_INCOMING, MAX_BYTES);
    private boolean isClosed;

    BestEffortPeerChannel(
            VertxContextAdapter context,
            LongSupplier nanoTime,
            PeerPortConnectionHandle.Network network,
            Receiver receiver,
            int port,
            boolean isSecured) {
        this.context = context;
        this.nanoTime = nanoTime;
        this.network = network;
        this.receiver = receiver;
        this.port = port;
        this.isSecured = isSecured;
    }

    /** {@return the port on which this member receives messages} */
    public int port() {
        return port;
    }

    /** Sends a message to the peer port of another member. */
    public void send(NodeIdentity target, int targetPort, byte[] message) {
        if (isClosed) {
            return;
        }
        Outbox outbox = outboxes.get(target);
        long nowNanos = nanoTime.getAsLong();
        if (outbox == null || outbox.isStale(nowNanos, lastReceivedNanos.getOrDefault(target, outbox.openedNanos))) {
            if (outbox != null) {
                outbox.close();
            }
            outboxes.values().removeIf(other -> other.isClosed); // drops the entries of former members
            lastReceivedNanos.keySet().retainAll(outboxes.keySet());
            outbox = new Outbox(target, isSecured ? nowNanos + HANDSHAKE_NANOS : nowNanos);
            outboxes.put(target, outbox);
            GossipAddress address = GossipAddress.of(target.gossipAddress().ip(), targetPort);
            outbox.connection = network.connect(address, PeerIdentityFrame.Purpose.CHANNEL, outbox);
        }
        outbox.send(message);
    }

    void close() {
        isClosed = true;
        outboxes.values().forEach(Outbox::close);
        outboxes.clear();
        incoming.closeAll();
    }

    /** Starts to read messages from an incoming connection. */
    void receive(Channel channel, NodeIdentity sender) {
        if (isClosed) {
            channel.close();
            return;
        }
        incoming.add(channel);
        channel.pipeline().addLast(new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext handler, ByteBuf bytes) {
                context.emit(ByteBufUtil.getBytes(bytes), read -> {
                    lastReceivedNanos.put(sender, nanoTime.getAsLong());
                    receiver.received(sender, read);
                });
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext handler, Throwable cause) {
                handler.close();
            }
        });
    }

    /** The connection to one member, which queues messages until it is established. */
    private final class Outbox implements PeerPortConnectionHandle.Listener {
        final NodeIdentity target;

        /** When the connection was established, or at the latest should be. Silence counts from then. */
        long openedNanos;

        private final List<byte[]> waiting = new ArrayList<>();

        @Nullable
        PeerPortConnectionHandle connection;

        private @Nullable NettyPeerPortConnection open;
        private long waitingBytes;
        private boolean isClosed;

        Outbox(NodeIdentity target, long openedNanos) {
            this.target = target;
            this.openedNanos = openedNanos;
        }

        boolean isStale(long nowNanos, long lastReceivedNanos) {
            return isClosed || nowNanos - Math.max(openedNanos, lastReceivedNanos) > SILENCE_NANOS;
        }

        @Override
        public void identified(NodeIdentity other) {
            if (other.equals(target) && connection instanceof NettyPeerPortConnection established) {
                open = established;
                openedNanos = Math.min(openedNanos, nanoTime.getAsLong());
                waiting.forEach(this::send);
                waiting.clear();
            } else {
                close(); // the messages are not meant for a successor at that address
            }
        }

        @Override
        public void ended(PeerPortConnectionHandle.End how) {
            isClosed = true;
            waiting.clear();
        }

        void send(byte[] message) {
            NettyPeerPortConnection established = open;
            if (established == null) {
                if (!isClosed && waitingBytes < MAX_BACKLOG_BYTES) {
                    waiting.add(message);
                    waitingBytes += message.length + MESSAGE_OVERHEAD_BYTES;
                }
            } else {
                established.send(message, MAX_BACKLOG_BYTES);
            }
        }

        void close() {
            isClosed = true;
            waiting.clear();
            if (connection != null) {
                connection.close();
            }
        }
    }
}
