/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslClosedEngineException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.ReferenceCountUtil;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.crypto.BadPaddingException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Passes the bytes of one connection only while its peer is authorized. The client chooses between TLS and plaintext,
 * and the server detects the choice from the first byte. Confined to the channel's event loop, except for the two
 * {@code recheck} methods.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing fails only if the channel is already closed
final class TlsAuthorizationGate extends ChannelInboundHandlerAdapter {
    /** The first byte of TLS. Plaintext connections start with an ASCII letter, or with the high byte of a length. */
    private static final byte HANDSHAKE_RECORD = 0x16;

    /** It frees the connection of a client that sends nothing. A member that was paused connects again. */
    private static final long FIRST_BYTE_SECONDS = 10;

    private enum State {
        UNDECIDED,
        PLAIN,
        HANDSHAKE,
        AUTHENTICATED,
        CLOSED
    }

    private final MutualTlsConnectionSecurity tls;
    private final Channel channel;
    private final boolean isOutgoing;
    private State state = State.UNDECIDED;
    private @Nullable X509Certificate peer;

    TlsAuthorizationGate(MutualTlsConnectionSecurity tls, Channel channel, boolean isOutgoing) {
        this.tls = tls;
        this.channel = channel;
        this.isOutgoing = isOutgoing;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (!isOutgoing) {
            Future<?> timer = context.executor().schedule(this::closeIfSilent, FIRST_BYTE_SECONDS, TimeUnit.SECONDS);
            channel.closeFuture().addListener(closed -> timer.cancel(false));
        } else if (tls.sendsPlaintext()) {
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
        if (state == State.PLAIN || state == State.AUTHENTICATED) {
            context.fireChannelRead(message);
        } else if (state == State.UNDECIDED && message instanceof ByteBuf first && first.isReadable()) {
            decide(first.getByte(first.readerIndex()));
            channel.pipeline().fireChannelRead(first); // again, now through the TLS handler if one was added
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    private void decide(byte first) {
        if (first == HANDSHAKE_RECORD) {
            beginHandshake();
        } else if (tls.acceptsPlaintext()) {
            state = State.PLAIN;
        } else {
            reject("it is not encrypted; give the peer the secret file and do not set plain=send there,"
                    + " or set plain=accept on this member during a rollout");
        }
    }

    private void beginHandshake() {
        state = State.HANDSHAKE;
        SslHandler handler = tls.handler(isOutgoing);
        TlsHandshakeReadLimiter limit = new TlsHandshakeReadLimiter(channel);
        handler.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                limit.lift();
                admit(handler);
            } else if (done.cause() instanceof SSLException failure && channel.isActive() && !isAbandoned(failure)) {
                // The message of NotSslRecordException would quote all received bytes.
                rejectHandshake(
                        failure instanceof NotSslRecordException
                                ? "the peer does not use TLS; give it the secret file, or set plain=send on this member during a rollout"
                                : describe(failure));
            } else {
                close();
            }
        });
        channel.pipeline().addFirst(limit, handler);
    }

    private void admit(SslHandler handler) {
        try {
            peer = (X509Certificate) handler.engine().getSession().getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException aborted) {
            close(); // Netty also reports success if the peer sends close_notify during the handshake
            return;
        }
        state = State.AUTHENTICATED;
        // The secrets may have changed during the handshake, and a resumed session skips the trust manager.
        checkPeer(Set.of());
    }

    void recheckPlaintext() {
        channel.eventLoop().execute(() -> {
            if (state == State.PLAIN && !tls.acceptsPlaintext()) {
                close();
            }
        });
    }

    void recheckPeer(Set<String> serials) {
        channel.eventLoop().execute(() -> checkPeer(serials));
    }

    private void checkPeer(Set<String> serials) {
        if (peer != null && !tls.credentials().stillTrusts(peer, serials)) {
            reject("the peer has only secrets that were removed from this member's secret file."
                    + " If it should stay in the cluster, give it the current file");
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (state == State.AUTHENTICATED && cause.getCause() instanceof SSLException failure) {
            // In TLS 1.3, a client learns of its rejection only after its handshake.
            reject(describe(failure));
        } else if (state == State.PLAIN || state == State.AUTHENTICATED) {
            context.fireExceptionCaught(cause);
        } else {
            close(); // Vert.x would log each exception, so unauthenticated clients could flood the log
        }
    }

    /** {@return whether a handshake failed only because the peer cancelled it or stayed silent} */
    static boolean isAbandoned(SSLException failure) {
        // A TLS 1.3 client that cancels before it has read the ServerHello sends its alert unencrypted, and the JDK
        // fails to decrypt it; JDK 25 names it. A member that rejects a certificate encrypts its alert, so that is
        // still reported.
        return failure instanceof SslHandshakeTimeoutException
                || failure instanceof SslClosedEngineException
                || failure.getCause() instanceof BadPaddingException
                || String.valueOf(failure.getCause()).contains("Unexpected plaintext alert");
    }

    /** Adds advice to the JDK's alerts about a certificate. One that this member rejects already comes with its own. */
    private static String describe(SSLException failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure.getCause() instanceof CertificateException) {
            return message;
        }
        return "TLS failed (" + message + ")"
                + (message.contains("certificate")
                        ? ". If the peer is a member, compare the secret files and cluster ids"
                        : "");
    }

    // Netty reports a failed handshake before it writes the TLS alert. A client must not close before that, because the
    // server could not tell a wrong secret from a disconnect. The failed engine encrypts no application data.
    private void rejectHandshake(String reason) {
        if (isOutgoing) {
            tls.logRejection(channel, reason);
            state = State.CLOSED;
            channel.eventLoop().execute(this::close);
        } else {
            reject(reason);
        }
    }

    private void reject(String reason) {
        tls.logRejection(channel, reason);
        close();
    }

    // Closes at the head of the pipeline. Vert.x and TLS would first flush pending writes to a peer that is not
    // authorized.
    private void close() {
        state = State.CLOSED;
        ChannelHandlerContext front = channel.pipeline().firstContext();
        if (front != null) {
            front.close();
        }
    }
}
