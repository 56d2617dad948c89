/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslClosedEngineException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Lets the bytes of one connection pass while its other end may take part. Who opens a connection decides between TLS and plain; who
 * takes it sees that by the first byte. Confined to the event loop of the channel, but for the reviews.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that cannot be closed is closed already
final class TlsGate extends ChannelInboundHandlerAdapter {
    /** What TLS begins with. Plain connections begin with a letter, or with the highest byte of a length. */
    private static final byte HANDSHAKE_RECORD = 0x16;

    private static final long FIRST_BYTE_SECONDS = 10;

    private enum State {
        UNDECIDED,
        PLAIN,
        HANDSHAKE,
        PROVEN,
        CLOSED
    }

    private final SharedSecretTls tls;
    private final Channel channel;
    private final boolean isOutgoing;
    private State state = State.UNDECIDED;
    private @Nullable X509Certificate peer;

    TlsGate(SharedSecretTls tls, Channel channel, boolean isOutgoing) {
        this.tls = tls;
        this.channel = channel;
        this.isOutgoing = isOutgoing;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (!isOutgoing) {
            Future<?> timer = context.executor().schedule(this::closeIfSilent, FIRST_BYTE_SECONDS, TimeUnit.SECONDS);
            channel.closeFuture().addListener(closed -> timer.cancel(false));
        } else if (tls.sendsPlain()) {
            state = State.PLAIN;
        } else {
            beginHandshake();
        }
    }

    private void closeIfSilent() {
        if (state == State.UNDECIDED) {
            close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (state == State.PLAIN || state == State.PROVEN) {
            context.fireChannelRead(message);
        } else if (state == State.UNDECIDED && message instanceof ByteBuf first && first.isReadable()) {
            decide(first.getByte(first.readerIndex()));
            channel.pipeline().fireChannelRead(first); // again, through what stands before the gate now
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    private void decide(byte first) {
        if (first == HANDSHAKE_RECORD) {
            beginHandshake();
        } else if (tls.takesPlain()) {
            state = State.PLAIN;
        } else {
            refuse("it is plain; a member without the secret cannot take part");
        }
    }

    private void beginHandshake() {
        state = State.HANDSHAKE;
        SslHandler handler = tls.handler(isOutgoing);
        HandshakeReadLimit limit = new HandshakeReadLimit(channel);
        handler.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                limit.lift();
                admit(handler);
            } else if (done.cause() instanceof SSLException failure
                    && channel.isActive()
                    && !(failure instanceof SslClosedEngineException)) {
                // Else the message quotes all that came.
                refuse(
                        failure instanceof NotSslRecordException
                                ? "it does not speak TLS"
                                : String.valueOf(failure.getMessage()));
            } else {
                close();
            }
        });
        channel.pipeline().addFirst(limit, handler);
    }

    private void admit(SslHandler handler) {
        try {
            peer = (X509Certificate) handler.engine().getSession().getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException brokenOff) {
            close(); // Netty calls it a success, too, when the other end says goodbye in the middle
            return;
        }
        state = State.PROVEN;
        // The secrets may have changed meanwhile, and in a resumed session nobody was asked.
        checkPeer(Set.of());
    }

    void reviewPlain() {
        channel.eventLoop().execute(() -> {
            if (state == State.PLAIN && !tls.takesPlain()) {
                close();
            }
        });
    }

    void reviewPeer(Set<String> serials) {
        channel.eventLoop().execute(() -> checkPeer(serials));
    }

    private void checkPeer(Set<String> serials) {
        if (peer != null && !tls.credentials().stillTrusts(peer, serials)) {
            refuse("it has only secrets that were removed here");
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (state == State.PROVEN && cause.getCause() instanceof SSLException failure) {
            refuse(String.valueOf(
                    failure.getMessage())); // a client learns only after its handshake that it is not trusted
        } else if (state == State.PLAIN || state == State.PROVEN) {
            context.fireExceptionCaught(cause);
        } else {
            close(); // Vert.x would log each, so that strangers could fill the log
        }
    }

    private void refuse(String reason) {
        tls.refused(channel, reason);
        close();
    }

    // From the front, past Vert.x and TLS: both would first send what waits, to somebody who may not have it.
    private void close() {
        state = State.CLOSED;
        ChannelHandlerContext front = channel.pipeline().firstContext();
        if (front != null) {
            front.close();
        }
    }
}
