/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Mutual TLS 1.3 for all connections of one member, based on its current secrets.
 *
 * <p>A connection may outlive the secret that authenticated it. Closing it at a key rotation would lose data in flight,
 * and keeping it would keep a removed member connected. So members announce the {@linkplain SecretDerivedTlsCredentials#serials()
 * serial numbers} that each of their secrets assigns to their key. A connection stays open if the peer's key has the
 * serial number of a current secret.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class MutualTlsConnectionSecurity implements ConnectionSecurity {
    private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int HANDSHAKE_THREADS = 2;
    private static final int MAX_WAITING_HANDSHAKES = 4_096;

    /**
     * A separate pool, because any client can start a handshake, which takes milliseconds and must not delay gossip or
     * the application's workers.
     */
    private final Environment.Pool handshakes;

    private final Set<TlsAuthorizationGate> gates = Collections.synchronizedSet(new LinkedHashSet<>());
    private final RateLimitedLog log;
    private volatile SecretDerivedTlsCredentials credentials;
    private volatile boolean acceptsPlaintext;
    private volatile boolean sendsPlaintext;

    /** Creates an instance that initially rejects plaintext connections. */
    public MutualTlsConnectionSecurity(
            SecretDerivedTlsCredentials credentials, Environment environment, Logger logger) {
        this.handshakes = environment.newPool("gossip-tls", HANDSHAKE_THREADS, MAX_WAITING_HANDSHAKES);
        this.credentials = credentials;
        this.log = new RateLimitedLog(logger, environment::nanoTime, LOG_PERIOD_NANOS);
    }

    /** Ends the handshake threads as soon as they are idle. Later handshakes still work. */
    void release() {
        handshakes.release();
    }

    @Override
    public void outgoing(Channel channel) {
        guard(channel, true);
    }

    @Override
    public void incoming(Channel channel) {
        guard(channel, false);
    }

    private void guard(Channel channel, boolean isOutgoing) {
        TlsAuthorizationGate gate = new TlsAuthorizationGate(this, channel, isOutgoing);
        gates.add(gate);
        channel.closeFuture().addListener(closed -> gates.remove(gate));
        channel.pipeline().addFirst(gate);
    }

    /**
     * Sets whether plaintext connections are accepted, and whether new outgoing ones use plaintext. Closes plaintext
     * connections that are no longer accepted.
     */
    public void setPlaintextPolicy(boolean accepts, boolean sends) {
        sendsPlaintext = sends;
        acceptsPlaintext = accepts;
        openGates().forEach(TlsAuthorizationGate::recheckPlaintext);
    }

    /** {@return the credentials for new connections} */
    public SecretDerivedTlsCredentials credentials() {
        return credentials;
    }

    /** Switches new connections to other credentials. */
    public void rotateKeys(SecretDerivedTlsCredentials newCredentials) {
        credentials = newCredentials;
    }

    /**
     * Closes the connections of peers that have none of the current secrets. {@code serials} holds the serial numbers
     * that all members have announced.
     */
    public void closeUntrusted(Set<String> serials) {
        openGates().forEach(gate -> gate.recheckPeer(serials));
    }

    /** Returns a copy, oldest first, because a gate that closes its connection leaves the set. */
    private List<TlsAuthorizationGate> openGates() {
        synchronized (gates) {
            return List.copyOf(gates);
        }
    }

    boolean acceptsPlaintext() {
        return acceptsPlaintext;
    }

    boolean sendsPlaintext() {
        return sendsPlaintext;
    }

    SslHandler handler(boolean isClient) {
        return new SslHandler(credentials.engine(isClient), handshakes);
    }

    synchronized void logRejection(Channel channel, String reason) {
        log.log(
                Level.WARNING,
                this,
                () -> ErrorTextSanitizer.oneLine(
                        "rejected the connection with " + channel.remoteAddress() + ": " + reason));
    }
}
