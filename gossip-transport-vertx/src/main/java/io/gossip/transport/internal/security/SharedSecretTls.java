/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.text.ErrorText;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.tls.ConnectionSecurity;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Mutual TLS 1.3 for all connections of one member, by its present secrets.
 *
 * <p>A connection may outlive the secret that it began with. Closing it then would lose what is on its way, and leaving it would
 * keep a former member in. So members publish the {@linkplain TlsCredentials#serials() serial numbers} that each of their secrets gives
 * their key, and a connection stays if the key at its other end has one of a present secret.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class SharedSecretTls implements ConnectionSecurity {
    private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int HANDSHAKE_THREADS = 2;
    private static final int MOST_WAITING_HANDSHAKES = 4_096;
    private static final long IDLE_SECONDS = 10;

    /** Anybody can ask for a handshake, which takes milliseconds: neither gossip nor the application's workers wait for that. */
    private static final Executor HANDSHAKES = handshakes();

    private final Set<TlsGate> gates = ConcurrentHashMap.newKeySet();
    private final RateLimitedLog log;
    private volatile TlsCredentials credentials;
    private volatile boolean takesPlain;
    private volatile boolean sendsPlain;

    /** Refuses plain connections until it is told otherwise. */
    public SharedSecretTls(TlsCredentials credentials, Logger logger) {
        this.credentials = credentials;
        this.log = new RateLimitedLog(logger, System::nanoTime, LOG_PERIOD_NANOS);
    }

    private static Executor handshakes() {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                HANDSHAKE_THREADS,
                HANDSHAKE_THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MOST_WAITING_HANDSHAKES),
                new DefaultThreadFactory("gossip-tls", true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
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
        TlsGate gate = new TlsGate(this, channel, isOutgoing);
        gates.add(gate);
        channel.closeFuture().addListener(closed -> gates.remove(gate));
        channel.pipeline().addFirst(gate);
    }

    /** Sets whether plain connections are taken, and whether new ones of ours are plain. Those no longer taken are closed. */
    public void setPlaintextPolicy(boolean takes, boolean sends) {
        sendsPlain = sends;
        takesPlain = takes;
        gates.forEach(TlsGate::reviewPlain);
    }

    /** {@return what new connections begin with} */
    public TlsCredentials credentials() {
        return credentials;
    }

    /** Has new connections begin with other secrets. */
    public void rotateKeys(TlsCredentials others) {
        credentials = others;
    }

    /** Closes the connections of who has none of the present secrets; {@code serials} are all that members have published. */
    public void closeUntrusted(Set<String> serials) {
        gates.forEach(gate -> gate.reviewPeer(serials));
    }

    boolean takesPlain() {
        return takesPlain;
    }

    boolean sendsPlain() {
        return sendsPlain;
    }

    SslHandler handler(boolean isClient) {
        return new SslHandler(credentials.engine(isClient), HANDSHAKES);
    }

    synchronized void refused(Channel channel, String reason) {
        log.log(
                Level.WARNING,
                this,
                () -> ErrorText.oneLine("refused the connection with " + channel.remoteAddress() + ": " + reason));
    }
}
