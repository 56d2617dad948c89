/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.messaging.internal.frame.Frame;
import io.gossip.transport.ByteStream;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Dials one address, and reconnects with backoff while it is enabled. The endpoints call a dialer and its current
 * connection a <i>link</i>.
 *
 * <p>Each member opens its own connection for the messages that it sends. Two members that send to each other therefore
 * have two connections, and simultaneous connection attempts need no tie-break.
 *
 * <p>Confined to one event loop.
 */
public final class ReconnectingDialer implements FrameConnection.Listener {
    /** The reason for closing a link that has become unnecessary. */
    public static final String UNUSED = "no route uses it any more; no action is needed";

    private final Vertx vertx;
    private final Environment environment;
    private final HostPort address;
    private final Supplier<Future<ByteStream>> connector;
    private final Supplier<Frame.Hello> ownHello;
    private final Supplier<MessagingLimitsSnapshot> limits;
    private final ReconnectBackoff backoffs;
    private final Listener listener;
    private boolean enabled;
    private boolean connecting;
    private TimerHandle retryTimer = TimerHandle.NONE;
    private long openedNanos;
    private @Nullable FrameConnection connection;
    private @Nullable FrameConnection open;

    /** Receives the events of a link, on its event loop. */
    public interface Listener {
        /** Returns the reason to reject the peer that responded, or null to accept it. */
        @Nullable
        String rejectionReason(ReconnectingDialer link, FrameConnection connection);

        /** Called when the handshake is complete and frames may be sent. */
        void opened(ReconnectingDialer link, FrameConnection connection);

        /** Called when a full write queue has drained. */
        void writable(ReconnectingDialer link);

        /** Called for each data or ack frame. */
        void received(FrameConnection connection, Frame frame);

        /**
         * Called when the connection has closed, and after each failed connection attempt. {@code reason}
         * completes the sentence "The connection …".
         */
        void failed(ReconnectingDialer link, String reason);
    }

    /** Creates a dialer that does not connect until it is enabled. */
    public ReconnectingDialer(
            Vertx vertx,
            HostPort address,
            Supplier<Future<ByteStream>> connector,
            Supplier<Frame.Hello> ownHello,
            Supplier<MessagingLimitsSnapshot> limits,
            ReconnectBackoff backoffs,
            Listener listener) {
        this.vertx = vertx;
        this.environment = Environment.of(vertx);
        this.address = address;
        this.connector = connector;
        this.ownHello = ownHello;
        this.limits = limits;
        this.backoffs = backoffs;
        this.listener = listener;
    }

    public HostPort address() {
        return address;
    }

    /** Returns the established connection, or null if there is none. */
    public @Nullable FrameConnection open() {
        return open;
    }

    /** Connects, and reconnects after each failure until {@link #stopReconnecting} or {@link #close} is called. */
    public void enable() {
        if (!enabled) {
            enabled = true;
            dial();
        }
    }

    /** Stops reconnecting until the link is enabled again. An open connection stays open. */
    public void stopReconnecting() {
        enabled = false;
        retryTimer.cancel();
        retryTimer = TimerHandle.NONE;
    }

    public void close(String reason) {
        stopReconnecting();
        drop(reason);
    }

    /** Closes the current connection. An enabled link then reconnects. */
    public void drop(String reason) {
        if (connection != null) {
            connection.close(reason);
        }
    }

    /** Closes the established connection if its peer would now be rejected. */
    public void revalidate() {
        if (open != null) {
            open.closeIfRejected(listener.rejectionReason(this, open));
        }
    }

    @SuppressWarnings("ReferenceEquality") // NONE is a marker
    private void dial() {
        if (connecting || connection != null || retryTimer != TimerHandle.NONE) {
            return;
        }
        long wait = backoffs.remainingMillis(address, environment.nanoTime());
        if (wait == 0) {
            connect();
        } else {
            retryTimer = TimerHandleFactory.setTimer(vertx, wait, () -> {
                retryTimer = TimerHandle.NONE;
                connect();
            });
        }
    }

    private void connect() {
        connecting = true;
        connector.get().onComplete(this::connected, failure -> {
            connecting = false;
            lost("could not be opened: " + failure.getMessage()
                    + ". If this lasts, check the peer's listenAddress and advertiseAddress, the firewall, and"
                    + " that both sides have matching TLS settings");
        });
    }

    private void connected(ByteStream socket) {
        connecting = false;
        FrameConnection created = new FrameConnection(vertx, socket, limits, this);
        connection = created;
        if (enabled) {
            created.send(ownHello.get());
        } else {
            created.close(UNUSED);
        }
    }

    @Override
    public void helloReceived(FrameConnection candidate) {
        if (!candidate.closeIfRejected(listener.rejectionReason(this, candidate))) {
            openedNanos = environment.nanoTime();
            open = candidate;
            listener.opened(this, candidate);
        }
    }

    @Override
    public void received(FrameConnection from, Frame frame) {
        if (from == open) {
            listener.received(from, frame);
        }
    }

    @Override
    public void writable(FrameConnection drained) {
        if (drained == open) {
            listener.writable(this);
        }
    }

    @Override
    public void closed(FrameConnection ended, String reason) {
        if (ended == connection) {
            if (open != null
                    && environment.nanoTime() - openedNanos
                            > TimeUnit.MILLISECONDS.toNanos(limits.get().maxReconnectMillis())) {
                backoffs.forget(address); // only a connection that lasted resets the backoff
            }
            connection = null;
            open = null;
            lost(reason);
        }
    }

    private void lost(String reason) {
        backoffs.failed(address, environment.nanoTime());
        if (enabled) {
            dial();
        }
        listener.failed(this, reason);
    }
}
