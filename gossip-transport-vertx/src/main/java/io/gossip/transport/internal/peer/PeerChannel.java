/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.vertx.NettyContext;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Letters of any size from member to member, over the TCP port of the life line. Those to one member arrive in order, or are
 * lost: who needs an answer asks again. Each direction has a connection of its own, opened with the first letter.
 *
 * <p>Confined to the context of the node.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that cannot be closed or written to is closed already
public final class PeerChannel {
    /** More than any letter has. */
    static final int MOST_BYTES = 128 << 20;

    /** So much may wait for a member that does not read; what is sent then is lost. */
    private static final int MOST_WAITING_BYTES = 32 << 20;

    /** Memory that a letter takes beside its bytes, roughly. */
    private static final int LETTER_COSTS = 64;

    /**
     * After a cut, TCP waits up to minutes before it tries again. So who has not been heard of for this time gets a new connection
     * with the next letter.
     */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Who reads the letters. */
    public interface Receiver {
        /** {@code sender} is who the other end says it is. */
        void received(NodeIdentity sender, byte[] letter);
    }

    private final NettyContext context;
    private final LongSupplier nanoTime;
    private final PeerPortConnection.Network network;
    private final Receiver reader;
    private final int port;
    private final Map<NodeIdentity, Outbox> boxes = new HashMap<>();
    private final Map<NodeIdentity, Long> heardNanos = new HashMap<>();
    private final Set<Channel> incoming = new HashSet<>();
    private boolean isClosed;

    PeerChannel(
            NettyContext context,
            LongSupplier nanoTime,
            PeerPortConnection.Network network,
            Receiver reader,
            int port) {
        this.context = context;
        this.nanoTime = nanoTime;
        this.network = network;
        this.reader = reader;
        this.port = port;
    }

    /** {@return the port at which letters come in} */
    public int port() {
        return port;
    }

    /** Sends a letter to the port of another member. */
    public void send(NodeIdentity target, int targetPort, byte[] letter) {
        if (isClosed) {
            return;
        }
        Outbox box = boxes.get(target);
        long nowNanos = nanoTime.getAsLong();
        if (box == null || box.isLost(nowNanos, heardNanos.getOrDefault(target, box.openedNanos))) {
            if (box != null) {
                box.close();
            }
            boxes.values().removeIf(other -> other.isClosed); // members come and go
            heardNanos.keySet().retainAll(boxes.keySet());
            box = new Outbox(target, nowNanos);
            boxes.put(target, box);
            GossipAddress address = GossipAddress.of(target.gossipAddress().ip(), targetPort);
            box.connection = network.connect(address, GreetingFrame.Purpose.MAIL, box);
        }
        box.send(letter);
    }

    void close() {
        isClosed = true;
        boxes.values().forEach(Outbox::close);
        boxes.clear();
        List.copyOf(incoming).forEach(Channel::close);
    }

    /** Letters come in on a channel from now on. */
    void receive(Channel channel, NodeIdentity sender) {
        if (isClosed) {
            channel.close();
            return;
        }
        incoming.add(channel);
        channel.closeFuture().addListener(closed -> incoming.remove(channel));
        channel.pipeline()
                .addLast(new LengthFieldBasedFrameDecoder(MOST_BYTES, 0, Integer.BYTES, 0, Integer.BYTES))
                .addLast(new SimpleChannelInboundHandler<ByteBuf>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext handler, ByteBuf bytes) {
                        context.emit(ByteBufUtil.getBytes(bytes), read -> {
                            heardNanos.put(sender, nanoTime.getAsLong());
                            reader.received(sender, read);
                        });
                    }

                    @Override
                    public void exceptionCaught(ChannelHandlerContext handler, Throwable cause) {
                        handler.close();
                    }
                });
    }

    /** The connection to one member; keeps the letters until it stands. */
    private static final class Outbox implements PeerPortConnection.Owner {
        final NodeIdentity target;
        final long openedNanos;
        private final List<byte[]> waiting = new ArrayList<>();

        @Nullable
        PeerPortConnection connection;

        private @Nullable NettyPeerConnection open;
        private long waitingBytes;
        private boolean isClosed;

        Outbox(NodeIdentity target, long openedNanos) {
            this.target = target;
            this.openedNanos = openedNanos;
        }

        boolean isLost(long nowNanos, long heardNanos) {
            return isClosed || nowNanos - Math.max(openedNanos, heardNanos) > SILENCE_NANOS;
        }

        @Override
        public void greeted(NodeIdentity other) {
            if (other.equals(target) && connection instanceof NettyPeerConnection wire) {
                open = wire;
                waiting.forEach(this::send);
                waiting.clear();
            } else {
                close(); // a successor has no use for them
            }
        }

        @Override
        public void ended(PeerPortConnection.End how) {
            isClosed = true;
            waiting.clear();
        }

        void send(byte[] letter) {
            NettyPeerConnection wire = open;
            if (wire == null) {
                if (!isClosed && waitingBytes < MOST_WAITING_BYTES) {
                    waiting.add(letter);
                    waitingBytes += letter.length + LETTER_COSTS;
                }
            } else {
                wire.send(letter, MOST_WAITING_BYTES);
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
