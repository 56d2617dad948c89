/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.engine.Effect.Purpose;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.Transport;
import io.gossip.transport.TransportHealth;
import io.gossip.transport.TransportHealth.State;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.gossip.transport.internal.security.ReplayProtectedDatagramEncryption;
import io.gossip.transport.internal.security.SharedSecretManager;
import io.gossip.transport.internal.timer.ExponentialBackoff;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.gossip.transport.internal.vertx.NodeContextInvoker;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node's socket open. If the socket breaks, it opens another one on the same address, and retries indefinitely
 * with exponential backoff. Confined to the node's context, except for {@link #health}.
 */
public final class SocketReopenSupervisor {
    private static final long FIRST_REOPEN_MILLIS = 100;
    private static final long MAX_REOPEN_MILLIS = 30_000;
    private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Transport transport;
    private final @Nullable SharedSecretManager keyring;
    private final Vertx vertx;
    private final TimerScheduler timers;
    private final Logger logger;
    private final RateLimitedLog rateLimitedLog;
    private final GossipAddress address;
    private final ExponentialBackoff backoff = new ExponentialBackoff(FIRST_REOPEN_MILLIS, MAX_REOPEN_MILLIS);
    private @Nullable GossipSocket socket;
    private Handler<Datagram> received = datagram -> {};
    private Consumer<GossipAddress> mismatchHandler = source -> {};
    private Future<Void> pending = Future.succeededFuture();
    private State state = State.OPEN;
    private long reopens;
    private long sendFailures;
    private long engineFailures;
    private Optional<String> lastError = Optional.empty();
    private volatile TransportHealth health = new TransportHealth(State.OPEN, 0, 0, 0, Optional.empty(), Map.of());

    /** Takes ownership of an open socket. {@code keyring} is null for a node without encryption. */
    public SocketReopenSupervisor(
            Transport transport,
            @Nullable SharedSecretManager keyring,
            GossipSocket socket,
            Vertx vertx,
            TimerScheduler timers,
            Logger logger) {
        this.transport = transport;
        this.keyring = keyring;
        this.vertx = vertx;
        this.timers = timers;
        this.logger = logger;
        this.rateLimitedLog = new RateLimitedLog(logger, Environment.of(vertx)::nanoTime, LOG_PERIOD_NANOS);
        this.address = socket.localAddress();
        this.socket = socket;
    }

    /** Sets the receiver of the unverified sources of datagrams that suggest differing secrets, or a secret on one side only. */
    public void onMismatch(Consumer<GossipAddress> handler) {
        mismatchHandler = handler;
        if (keyring != null) {
            keyring.transport().onMismatch(handler);
        }
    }

    /** Sets the receiver of the unverified sources of datagrams that this node has encrypted itself. */
    public void onEcho(Consumer<GossipAddress> handler) {
        if (keyring != null) {
            keyring.transport().onEcho(handler);
        }
    }

    /** Passes the datagrams of this and all later sockets to the handler. {@code keyWriter} writes reserved keys. */
    public void begin(Handler<Datagram> handler, BiConsumer<String, String> keyWriter) {
        if (keyring != null) {
            keyring.start(keyWriter);
        }
        received = datagram -> {
            handler.handle(datagram);
            if (keyring == null && ReplayProtectedDatagramEncryption.isEncrypted(datagram.bytes())) {
                mismatchHandler.accept(datagram.source());
            }
        };
        GossipSocket current = socket;
        if (current != null) {
            adopt(current);
        }
    }

    public void setPlaintextPolicy(PlainDatagrams plain) {
        if (keyring != null) {
            keyring.setPlaintextPolicy(plain);
        }
    }

    public Transport transport() {
        return transport;
    }

    public ConnectionSecurity security() {
        return SharedSecretManager.security(keyring);
    }

    /** {@return the setting of the secret file if its latest change was rejected} May be called on any thread. */
    public List<String> rejectedFiles() {
        return keyring == null ? List.of() : keyring.rejected();
    }

    public GossipAddress address() {
        return address;
    }

    public TransportHealth health() {
        TransportHealth now = health;
        return keyring == null
                ? now
                : new TransportHealth(
                        now.state(),
                        now.reopens(),
                        now.sendFailures(),
                        now.engineFailures(),
                        now.lastError(),
                        keyring.transport().rejectionCounts());
    }

    /** Counts an exception of the engine, so that one health record covers all failures of the node. */
    public void engineFailed() {
        engineFailures++;
        publishHealth();
    }

    private void publishHealth() {
        health = new TransportHealth(state, reopens, sendFailures, engineFailures, lastError, Map.of());
    }

    public Future<Void> send(byte[] datagram, GossipAddress target, Purpose purpose) {
        GossipSocket current = socket;
        if (isClosed()) {
            return Future.failedFuture(NodeContextInvoker.closedFailure());
        }
        Future<Void> sent = current == null
                ? Future.failedFuture(new IOException("the UDP socket broke and is being re-opened; try again shortly"))
                : current.send(datagram, target);
        return sent.succeeded() ? sent : sent.onFailure(failure -> sendFailed(target, purpose, failure));
    }

    public Future<Void> close() {
        GossipSocket current = socket;
        socket = null;
        if (keyring != null) {
            keyring.stop();
        }
        setState(State.CLOSED);
        return current == null ? pending : current.close();
    }

    public boolean isClosed() {
        return state == State.CLOSED;
    }

    private void setState(State now) {
        state = now;
        publishHealth();
    }

    private void adopt(GossipSocket opened) {
        socket = opened;
        opened.datagramHandler(received).brokenHandler(failure -> onBroken(opened, failure));
    }

    @SuppressWarnings("ReferenceEquality") // each socket has its own instance
    private void onBroken(GossipSocket which, Throwable failure) {
        if (isClosed() || socket != which) {
            return;
        }
        socket = null;
        String reason = ErrorTextSanitizer.oneLine(failure);
        lastError = Optional.of(reason);
        setState(State.REOPENING);
        logger.log(
                Level.WARNING,
                "The UDP socket on " + address + " broke: " + reason
                        + ". The member re-opens it by itself. If this repeats, check the network interface");
        pending = which.close().onComplete(ignored -> reopenLater());
    }

    private void reopenLater() {
        if (!isClosed()) {
            timers.setTimer(backoff.nextMillis(), this::reopen);
        }
    }

    private void reopen() {
        if (!isClosed()) {
            pending = transport.open(vertx, address).transform(this::reopened);
        }
    }

    /**
     * Handles the result of reopening. If the node has closed meanwhile, completes when the new socket is closed too.
     */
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
        setState(State.OPEN);
        logger.log(Level.INFO, "the socket on " + address + " is open again");
    }

    private void reopenFailed(Throwable failure) {
        if (!isClosed()) {
            String reason = ErrorTextSanitizer.oneLine(failure);
            lastError = Optional.of(reason);
            publishHealth();
            rateLimitedLog.log(
                    Level.WARNING,
                    state,
                    () -> "Cannot re-open the UDP socket on " + address
                            + ", so this member cannot gossip. It keeps trying."
                            + " Check that the machine still has this address, and that no other process took the port. Cause: "
                            + reason);
            reopenLater();
        }
    }

    private void sendFailed(GossipAddress target, Purpose purpose, Throwable failure) {
        String line = "cannot send " + text(purpose) + " at " + target + ": " + ErrorTextSanitizer.oneLine(failure);
        sendFailures++;
        lastError = Optional.of(line);
        publishHealth();
        rateLimitedLog.log(
                level(purpose),
                purpose,
                () -> line + ". If this repeats, check the route and the firewall to that address");
    }

    private static String text(Purpose purpose) {
        return switch (purpose) {
            case LIVE -> "to live member";
            case DEAD -> "to dead member";
            case SEED -> "to seed node";
            case REQUESTED -> "the requested SYN to the member";
            case FAREWELL -> "the leave announcement to the member";
            case REPLY -> "the response to the member";
            case PUSH -> "an eager push to live member";
            case RECEIPT -> "an acknowledgement, or a request for one, to live member";
        };
    }

    // Failures to reach dead members, and of best-effort messages, are expected and do not deserve a warning.
    private static Level level(Purpose purpose) {
        return switch (purpose) {
            case LIVE, SEED, REQUESTED, FAREWELL -> Level.WARNING;
            case DEAD, REPLY, PUSH, RECEIPT -> Level.DEBUG;
        };
    }
}
