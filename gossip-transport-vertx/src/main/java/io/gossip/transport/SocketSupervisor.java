/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.config.internal.text.ErrorText;
import io.gossip.core.engine.Effect.Purpose;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.TransportHealth.State;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.security.KeyringManager;
import io.gossip.transport.internal.timer.Backoff;
import io.gossip.transport.internal.timer.Timers;
import io.gossip.transport.tls.ConnectionSecurity;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node connected: one socket at a time, and when it breaks another one on the same address, tried again with
 * back-off for ever. Confined, except {@link #health}.
 */
final class SocketSupervisor {
    private static final long FIRST_REOPEN_MILLIS = 100;
    private static final long LONGEST_REOPEN_MILLIS = 30_000;
    private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Transport transport;
    private final @Nullable KeyringManager secrets;
    private final Vertx vertx;
    private final Timers timers;
    private final Logger logger;
    private final RateLimitedLog limited;
    private final GossipAddress address;
    private final Backoff backoff = new Backoff(FIRST_REOPEN_MILLIS, LONGEST_REOPEN_MILLIS);
    private @Nullable GossipSocket socket;
    private Handler<Datagram> received = datagram -> {};
    private Future<Void> underWay = Future.succeededFuture();
    private State state = State.OPEN;
    private long reopens;
    private long sendFailures;
    private long engineFailures;
    private Optional<String> lastError = Optional.empty();
    private volatile TransportHealth health = new TransportHealth(State.OPEN, 0, 0, 0, Optional.empty());

    /** Takes over an open socket; {@code secrets} is null for a node that seals nothing. */
    SocketSupervisor(
            Transport transport,
            @Nullable KeyringManager secrets,
            GossipSocket socket,
            Vertx vertx,
            Timers timers,
            Logger logger) {
        this.transport = transport;
        this.secrets = secrets;
        this.vertx = vertx;
        this.timers = timers;
        this.logger = logger;
        this.limited = new RateLimitedLog(logger, System::nanoTime, LOG_PERIOD_NANOS);
        this.address = socket.localAddress();
        this.socket = socket;
    }

    /** Has each datagram handed over, from this and all later sockets. {@code teller} writes reserved keys. */
    void begin(Handler<Datagram> handler, BiConsumer<String, String> teller) {
        if (secrets != null) {
            secrets.start(teller);
        }
        received = handler;
        GossipSocket current = socket;
        if (current != null) {
            adopt(current);
        }
    }

    void reconfigured(GossipNodeOptions options) {
        if (secrets != null) {
            secrets.setPlaintextPolicy(options.getPlain());
        }
    }

    Transport transport() {
        return transport;
    }

    ConnectionSecurity security() {
        return KeyringManager.security(secrets);
    }

    GossipAddress address() {
        return address;
    }

    TransportHealth health() {
        return secrets == null ? health : health.refusing(secrets.transport().refused());
    }

    /** Counts an exception of the engine, so that all that is wrong with a node stands in one place. */
    void engineFailed() {
        engineFailures++;
        publishHealth();
    }

    private void publishHealth() {
        health = new TransportHealth(state, reopens, sendFailures, engineFailures, lastError);
    }

    Future<Void> send(byte[] datagram, GossipAddress target, Purpose purpose) {
        GossipSocket current = socket;
        if (isClosed()) {
            return Future.failedFuture(new IllegalStateException("the node is closed"));
        }
        Future<Void> sent = current == null
                ? Future.failedFuture(new IOException("the socket is being re-opened"))
                : current.send(datagram, target);
        return sent.succeeded() ? sent : sent.onFailure(failure -> sendFailed(target, purpose, failure));
    }

    Future<Void> close() {
        GossipSocket current = socket;
        socket = null;
        if (secrets != null) {
            secrets.stop();
        }
        become(State.CLOSED);
        return current == null ? underWay : current.close();
    }

    private boolean isClosed() {
        return state == State.CLOSED;
    }

    private void become(State now) {
        state = now;
        publishHealth();
    }

    private void adopt(GossipSocket opened) {
        socket = opened;
        opened.datagramHandler(received).brokenHandler(failure -> broke(opened, failure));
    }

    private void broke(GossipSocket which, Throwable failure) {
        if (isClosed() || socket != which) {
            return;
        }
        socket = null;
        String reason = ErrorText.oneLine(failure);
        lastError = Optional.of(reason);
        become(State.REOPENING);
        logger.log(Level.WARNING, "the socket on " + address + " broke, re-opening it: " + reason);
        underWay = which.close().onComplete(ignored -> reopenLater());
    }

    private void reopenLater() {
        if (!isClosed()) {
            timers.setTimer(backoff.nextMillis(), this::reopen);
        }
    }

    private void reopen() {
        if (!isClosed()) {
            underWay = transport.open(vertx, address).transform(this::reopened);
        }
    }

    /** Completes when nothing is open that nobody wants any more. */
    private Future<Void> reopened(AsyncResult<GossipSocket> opening) {
        if (opening.failed()) {
            reopenFailed(opening.cause());
        } else if (isClosed()) {
            return opening.result().close();
        } else {
            reopened(opening.result());
        }
        return Future.succeededFuture();
    }

    private void reopened(GossipSocket opened) {
        backoff.reset();
        adopt(opened);
        reopens++;
        become(State.OPEN);
        logger.log(Level.INFO, "the socket on " + address + " is open again");
    }

    private void reopenFailed(Throwable failure) {
        if (!isClosed()) {
            String reason = ErrorText.oneLine(failure);
            lastError = Optional.of(reason);
            publishHealth();
            limited.log(
                    Level.WARNING,
                    state,
                    () -> "cannot re-open the socket on " + address + ", will keep trying: " + reason);
            reopenLater();
        }
    }

    private void sendFailed(GossipAddress target, Purpose purpose, Throwable failure) {
        String line = "cannot send " + text(purpose) + " at " + target + ": " + ErrorText.oneLine(failure);
        sendFailures++;
        lastError = Optional.of(line);
        publishHealth();
        limited.log(level(purpose), purpose, () -> line);
    }

    private static String text(Purpose purpose) {
        return switch (purpose) {
            case LIVE -> "to live member";
            case DEAD -> "to dead member";
            case SEED -> "to seed node";
            case REQUESTED -> "the requested SYN to the member";
            case FAREWELL -> "the goodbye to the member";
            case REPLY -> "the answer to the member";
            case PUSH -> "news to live member";
            case RECEIPT -> "a receipt, or a question for one, to live member";
        };
    }

    // What reaches nobody anyway is no reason to wake an operator.
    private static Level level(Purpose purpose) {
        return switch (purpose) {
            case LIVE, SEED, REQUESTED, FAREWELL -> Level.WARNING;
            case DEAD, REPLY, PUSH, RECEIPT -> Level.DEBUG;
        };
    }
}
