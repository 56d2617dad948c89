/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.messaging.frame.Frame;
import io.gossip.transport.ByteStream;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.VertxTimers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The connection that this member made to an address, and makes again, with growing waits, for as long as it is wanted.
 * Each member connects for what it sends, so two that both do have two connections: nobody has to decide which of two
 * made at once is the one.
 *
 * <p>Confined to one event loop.
 */
public final class Link implements Connection.Owner {
    private final Vertx vertx;
    private final HostPort address;
    private final Supplier<Future<ByteStream>> connector;
    private final Supplier<Frame.Hello> ownHello;
    private final Supplier<Limits> limits;
    private final Backoffs backoffs;
    private final Owner owner;
    private boolean wanted;
    private boolean connecting;
    private TimerHandle retryTimer = TimerHandle.NONE;
    private long openedNanos;
    private @Nullable Connection connection;
    private @Nullable Connection open;

    /** Who uses a link; called on its event loop. */
    public interface Owner {
        /** The other side said hello: why it may not stay; null if it may. */
        @Nullable
        String objection(Link link, Connection connection);

        /** Frames may be sent. */
        void opened(Link link, Connection connection);

        /** More frames may be sent. */
        void writable(Link link);

        /** A frame came. */
        void received(Connection connection, Frame frame);

        /** Frames may not be sent any longer. Called for each attempt that failed as well. */
        void failed(Link link, String reason);
    }

    /** Not wanted yet. */
    public Link(
            Vertx vertx,
            HostPort address,
            Supplier<Future<ByteStream>> connector,
            Supplier<Frame.Hello> ownHello,
            Supplier<Limits> limits,
            Backoffs backoffs,
            Owner owner) {
        this.vertx = vertx;
        this.address = address;
        this.connector = connector;
        this.ownHello = ownHello;
        this.limits = limits;
        this.backoffs = backoffs;
        this.owner = owner;
    }

    public HostPort address() {
        return address;
    }

    /** The connection that frames may be sent on; null if there is none. */
    public @Nullable Connection open() {
        return open;
    }

    /** Connects, and again whenever the connection breaks, until {@link #close}. */
    public void want() {
        if (!wanted) {
            wanted = true;
            dial();
        }
    }

    /** Does not connect again until wanted; an open connection stays. */
    public void rest() {
        wanted = false;
        retryTimer.cancel();
        retryTimer = TimerHandle.NONE;
    }

    public void close(String reason) {
        rest();
        drop(reason);
    }

    /** Closes the connection; if wanted, another one follows. */
    public void drop(String reason) {
        if (connection != null) {
            connection.close(reason);
        }
    }

    /** Closes an open connection if who answered would not be accepted again. */
    public void reconsider() {
        if (open != null) {
            open.closeFor(owner.objection(this, open));
        }
    }

    private void dial() {
        if (connecting || connection != null || retryTimer != TimerHandle.NONE) {
            return;
        }
        long wait = backoffs.remainingMillis(address, System.nanoTime());
        if (wait == 0) {
            connect();
        } else {
            retryTimer = VertxTimers.setTimer(vertx, wait, () -> {
                retryTimer = TimerHandle.NONE;
                connect();
            });
        }
    }

    private void connect() {
        connecting = true;
        connector.get().onComplete(this::connected, failure -> {
            connecting = false;
            lost("no connection to " + address + ": " + failure.getMessage());
        });
    }

    private void connected(ByteStream socket) {
        connecting = false;
        Connection fresh = new Connection(vertx, socket, limits, this);
        connection = fresh;
        if (wanted) {
            fresh.send(ownHello.get());
        } else {
            fresh.close("no longer needed");
        }
    }

    @Override
    public void greeted(Connection greeting) {
        if (!greeting.closeFor(owner.objection(this, greeting))) {
            openedNanos = System.nanoTime();
            open = greeting;
            owner.opened(this, greeting);
        }
    }

    @Override
    public void received(Connection from, Frame frame) {
        if (from == open) {
            owner.received(from, frame);
        }
    }

    @Override
    public void writable(Connection free) {
        if (free == open) {
            owner.writable(this);
        }
    }

    @Override
    public void closed(Connection ended, String reason) {
        if (ended == connection) {
            if (open != null
                    && System.nanoTime() - openedNanos
                            > TimeUnit.MILLISECONDS.toNanos(limits.get().maxReconnectMillis())) {
                backoffs.forget(address); // one that breaks soon is no better than none
            }
            connection = null;
            open = null;
            lost(reason);
        }
    }

    private void lost(String reason) {
        backoffs.failed(address, System.nanoTime());
        if (wanted) {
            dial();
        }
        owner.failed(this, reason);
    }
}
