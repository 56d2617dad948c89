/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.cluster.internal.maps.replication.GossipedReplicationPeerInfo;
import io.gossip.cluster.internal.maps.replication.MapReplicator;
import io.gossip.cluster.internal.maps.replication.ReplicationCodec;
import io.gossip.cluster.internal.maps.replication.ReplicationConnection;
import io.gossip.cluster.internal.maps.replication.ReplicationGossipKeys;
import io.gossip.cluster.internal.maps.replication.ReplicationMessage;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.peer.PeerPortMessageStream;
import io.gossip.transport.internal.peer.PeerStreamEndpoint;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.security.KeyPair;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link MapReplicator} to its peers over the peer port. It admits only members that gossip lists as live.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class PeerPortReplicationConnector implements PeerStreamEndpoint.Acceptor {
    /** It frees a connection that sends nothing. The replica connects again. */
    private static final long AUTHENTICATION_TIMEOUT_MILLIS = 10_000;

    /** Twice the size of a batch. Larger messages have a single large value. */
    private static final int MAX_KEPT_BUFFER_BYTES = 256 << 10;

    private final Context context;
    private final MapReplicator replicator;
    private final Function<NodeIdentity, @Nullable GossipedReplicationPeerInfo> members;
    private final Consumer<NodeIdentity> onUnannounced;
    private final @Nullable KeyPair keys;
    private final LongSupplier nowMillis;
    private final RateLimitedLog log;
    private @Nullable PeerStreamEndpoint streams;
    private ByteBuffer batchBuffer = ByteBuffer.allocate(0);

    /**
     * Creates a connector.
     *
     * @param onUnannounced receives a listed member that connects before its keys have arrived
     * @param keys null unless this member signs or verifies state
     */
    PeerPortReplicationConnector(
            Context context,
            MapReplicator replicator,
            Function<NodeIdentity, @Nullable GossipedReplicationPeerInfo> members,
            Consumer<NodeIdentity> onUnannounced,
            @Nullable KeyPair keys,
            LongSupplier nowMillis,
            RateLimitedLog log) {
        this.context = context;
        this.replicator = replicator;
        this.members = members;
        this.onUnannounced = onUnannounced;
        this.keys = keys;
        this.nowMillis = nowMillis;
        this.log = log;
    }

    /** Starts to use the peer port, which is null if the node has none; {@return the endpoint to announce} */
    String open(@Nullable PeerStreamEndpoint port) {
        streams = port;
        return ReplicationGossipKeys.endpointValue(
                port == null ? 0 : port.port(),
                keys == null ? null : ReplicationMessageAuthenticator.publicKeyText(keys));
    }

    void connect(NodeIdentity peer) {
        GossipedReplicationPeerInfo member = members.apply(peer);
        if (streams != null && member != null && member.port() > 0) {
            streams.connect(peer, member.port());
        } else {
            context.runOnContext(later -> connectFailed(peer));
        }
    }

    @Override
    public void connectFailed(NodeIdentity peer) {
        replicator.connectFailed(peer);
    }

    @Override
    public void opened(NodeIdentity peer, PeerPortMessageStream stream, boolean isOutgoing) {
        GossipedReplicationPeerInfo member = members.apply(peer);
        if (member != null && member.isConnectable(replicator.isReady())) {
            new StreamConnection(peer, member.publicKey(), stream, isOutgoing).start();
            return;
        }
        stream.close(); // this member connects by itself as soon as gossip lists the other one
        if (isOutgoing) {
            connectFailed(peer);
        } else if (member != null && member.replicates() && !member.isLive()) {
            replicator.deadPeerConnected();
        } else if (member != null && keys == null) { // with signatures, it may be a member that is ignored
            onUnannounced.accept(peer);
        }
    }

    /** With a new array for each batch, a member that sends all its entries would cause as much garbage, and pause to collect it. */
    private ByteBuffer batchBuffer(int bytes) {
        if (bytes > MAX_KEPT_BUFFER_BYTES) {
            return ByteBuffer.allocate(bytes);
        }
        if (bytes > batchBuffer.capacity()) {
            batchBuffer = ByteBuffer.allocate(Math.min(2 * bytes, MAX_KEPT_BUFFER_BYTES));
        }
        return batchBuffer.clear();
    }

    private final class StreamConnection implements ReplicationConnection, PeerPortMessageStream.Listener {
        private final NodeIdentity peer;
        private final @Nullable String peerKey;
        private final PeerPortMessageStream stream;
        private final boolean isOutgoing;
        private byte[] nonce = {};
        private @Nullable ReplicationMessageAuthenticator authenticator;
        private TimerHandle timeout = TimerHandle.NONE;
        private boolean isEstablished;
        private boolean isClosed;

        StreamConnection(
                NodeIdentity peer, @Nullable String peerKey, PeerPortMessageStream stream, boolean isOutgoing) {
            this.peer = peer;
            this.peerKey = peerKey;
            this.stream = stream;
            this.isOutgoing = isOutgoing;
        }

        void start() {
            stream.listen(this);
            if (keys == null || peerKey == null) {
                establish();
            } else {
                nonce = ReplicationMessageAuthenticator.newNonce();
                timeout = TimerHandleFactory.setTimer(context, AUTHENTICATION_TIMEOUT_MILLIS, this::close);
                stream.send(ByteBuffer.wrap(nonce));
            }
        }

        private void establish() {
            timeout.cancel();
            isEstablished = true;
            replicator.connected(peer, this, isOutgoing);
        }

        @Override
        public void received(ByteBuffer bytes) {
            if (isClosed) {
                return;
            }
            try {
                if (isEstablished) {
                    ByteBuffer message = authenticator == null ? bytes : authenticator.verify(bytes);
                    replicator.received(peer, this, ReplicationCodec.decode(message, nowMillis.getAsLong()));
                } else if (authenticator != null) {
                    authenticator.verify(bytes);
                    establish();
                } else if (keys != null && peerKey != null) {
                    authenticator = new ReplicationMessageAuthenticator(keys, peerKey, nonce, bytes);
                    send(ByteBuffer.allocate(0)); // proves the key before this connection replaces another one
                }
            } catch (IllegalArgumentException invalid) {
                log.log(
                        Level.WARNING,
                        PeerPortReplicationConnector.class,
                        () -> "Closed a map replication connection that claims to be from member " + peer.nodeId()
                                + ": " + invalid.getMessage()
                                + ". The members reconnect by themselves."
                                + " If this repeats, check that member's release and"
                                + " signing settings, and that only members can reach the peer port");
                close();
            } catch (RuntimeException | Error failure) {
                close(); // the stream must not continue after a message that was only partly applied
                throw failure;
            }
        }

        @Override
        public void receiving() {
            replicator.receiving(peer, this);
        }

        @Override
        public void closed() {
            timeout.cancel();
            if (isEstablished) {
                replicator.closed(peer, this);
            } else if (isOutgoing) {
                connectFailed(peer);
            }
        }

        @Override
        public void send(ReplicationMessage message) {
            send(ReplicationCodec.encode(
                    message, nowMillis.getAsLong(), PeerPortReplicationConnector.this::batchBuffer));
        }

        private void send(ByteBuffer message) {
            if (authenticator == null) {
                stream.send(message);
            } else {
                stream.send(message, authenticator.tag(message));
            }
        }

        @Override
        public void close() {
            isClosed = true;
            stream.close();
        }
    }
}
