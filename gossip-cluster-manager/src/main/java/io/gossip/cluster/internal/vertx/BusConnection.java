/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.cluster.internal.status.BusBacklog;
import io.gossip.common.internal.lifecycle.RunningClock;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.vertx.CloseSteps;
import io.gossip.transport.internal.vertx.Loops;
import io.gossip.transport.internal.vertx.Sockets;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One outgoing connection of the event bus, which Vert.x takes for a socket. Vert.x gets it before it is connected, because the queue in
 * which Vert.x would wait has no limit. Every message therefore passes the {@link BusBacklog}.
 *
 * <p>The connection is watched while a ping of Vert.x is unanswered. It makes progress when a pong arrives, or when the peer makes room in
 * a full send buffer. Without progress for the ping reply interval, it is <em>retired</em>: new messages use a new connection. A dead
 * connection looks like a blocked or very slow consumer, so a retired one gets more time to deliver its messages before it is aborted. It
 * gets none while the backlog is full, or its successors would use up the reserve of the healthy members.
 *
 * <p>Time is the running time of the connection's event loop, so a pause of this member is not held against the other.
 *
 * <p>A stalled event loop sends no pings, so a firewall may forget the connection. If it has been idle for longer than the ping interval,
 * messages are therefore held until the overdue ping is answered, on this socket or on a {@link SpareSocket} that then replaces it. No
 * message is written twice.
 *
 * <p>Under {@code keep-messages}, a {@link PatientDialer} gets the socket, and no connection runs out of time while its member is silent.
 * A retired connection then also {@linkplain Drains drains} before its successor connects. At most one ping is ever unanswered.
 *
 * <p><b>Threads:</b> thread-safe. The fields that are not volatile are confined to the context.
 */
final class BusConnection {
    static final String UNKNOWN_MEMBER = "(unknown)";

    private static final long TICK_MILLIS = 1_000;

    /** The time after the ping reply interval for which queued messages wait. Their senders may be waiting too. */
    private static final long GRACE_MILLIS = 100_000;

    /** The same if all messages are in the kernel. They take no heap there, and a slow reader's progress cannot be seen. */
    private static final long KERNEL_GRACE_MILLIS = 300_000;

    /** Vert.x closes the bus before the member hands over its data, so a slow member must not delay that for long. */
    private static final long SHUTDOWN_MILLIS = 10_000;

    /** The same for a connection that has waited for its predecessor until the shutdown, and has no socket yet. */
    private static final long LAST_DIAL_MILLIS = 2_000;

    /** A ping that is later than this shows a stall. */
    private static final long OVERDUE_MILLIS = 500;

    /** Vert.x encodes into buffers of at least 1 KiB that grow by doubling. A queue of this size keeps exact copies, and no bodies. */
    private static final long COMPACT_BYTES = 256 * 1024;

    private enum State {
        IN_USE,
        RETIRED,
        SHUTTING_DOWN,
        CLOSED
    }

    private final BusConnections.Client client;
    private final ContextInternal context;
    private final Environment environment;
    private final BusBacklog backlog;
    private final BusBacklog.Account account;
    private final long pingMillis;
    private final long pingReplyMillis;
    private final Supplier<Future<NetSocket>> dialer;
    private final SocketWriter writer = new SocketWriter();
    private final Promise<Void> closed;
    private final Promise<Void> drained = Promise.promise();
    private final AtomicLong messages = new AtomicLong();
    private volatile String member = UNKNOWN_MEMBER;
    private volatile Handler<Buffer> holder = pong -> {};
    private volatile boolean awaitsPong;
    private volatile long lastTrafficMillis;
    private volatile @Nullable Buffer lastPing;
    private volatile @Nullable PatientDialer patientDialer;

    /** Whether only {@code keep-messages} has prevented an abort. A shutdown does not wait for such a connection. */
    private volatile boolean isInOvertime;

    /** From the beginning of a drain, the connection decides when to ping, and answers Vert.x's pings itself. */
    private volatile boolean ownsPings;

    /** Completes when the predecessors have drained. */
    private Future<?> turn = Future.succeededFuture();

    /** How many {@link #messages} precede the last ping, and the last one that was answered. */
    private long pingedMessages;

    private long confirmedMessages;
    private boolean isOwnPing;
    private boolean wasMemberSilent;
    private @Nullable SpareSocket spare;
    private State state = State.IN_USE;
    private boolean isWatched;
    private long silentMillis;
    private long shutdownMillis;

    BusConnection(
            BusConnections.Client client,
            ContextInternal context,
            BusBacklog backlog,
            EventBusOptions options,
            Supplier<Future<NetSocket>> dialer) {
        this.client = client;
        this.context = context;
        this.environment = Environment.of(context.owner());
        this.backlog = backlog;
        this.account = backlog.newAccount();
        this.pingMillis = options.getClusterPingInterval();
        this.pingReplyMillis = options.getClusterPingReplyInterval();
        this.dialer = dialer;
        this.closed = context.promise();
    }

    /** {@return the Vert.x node id of the recipient} */
    String member() {
        return member;
    }

    boolean serves(Object candidate) {
        return holder.equals(candidate);
    }

    Future<Void> closed() {
        return closed.future();
    }

    /** Begins to connect, and returns the socket for Vert.x on the context, where Vert.x then starts its ping timer. */
    Future<NetSocket> open() {
        Promise<NetSocket> opened = context.promise();
        context.runOnContext(now -> {
            // A proxy, because the interface differs between versions of Vert.x.
            opened.complete((NetSocket) Proxy.newProxyInstance(
                    NetSocket.class.getClassLoader(), new Class<?>[] {NetSocketInternal.class}, this::invoke));
            firstSocket().onComplete(this::connected, this::connectFailed);
        });
        return opened.future();
    }

    private Future<NetSocket> firstSocket() {
        Recipients recipients = client.recipients();
        if (!(recipients.keepsMessages() || recipients.isGivenUp(member)) || !recipients.isListed(member)) {
            return dial();
        }
        PatientDialer patient = new PatientDialer(
                context, this::monotonicMillis, recipients, member, turn, this::dialOnce, this::attemptFailed);
        patientDialer = patient;
        closed().onComplete(ended -> patient.cancel());
        return patient.start();
    }

    private boolean isMemberSilent() {
        return client.recipients().silent().contains(member);
    }

    @SuppressWarnings("unchecked") // the signatures of NetSocket
    private @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "write" -> forVertx(write((Buffer) arguments[0]));
            case "handler" -> {
                holder = (Handler<Buffer>) arguments[0];
                String recipient = client.memberOf(holder);
                turn = client.drains().ended(recipient); // before it can be retired, or it would wait for itself
                member = recipient;
                account.allowBursts(client.dropsBodies() && !backlog.wasSilent(member) && !isMemberSilent());
                yield proxy;
            }
            case "closeHandler" -> {
                closed().onSuccess((Handler<Void>) arguments[0]);
                yield proxy;
            }
            case "close" -> {
                if (!awaitsPong) { // Vert.x also gives up on a ping that only waits behind a slow transfer
                    retire();
                }
                yield closed();
            }
            default -> forward(method, arguments);
        };
    }

    private @Nullable Object forward(Method method, Object[] arguments) throws Throwable {
        Object target = method.getDeclaringClass() == Object.class ? this : writer.socket();
        if (target == null) {
            throw new IllegalStateException("The event bus called " + method.getName()
                    + " on a socket that is not connected yet. Use Vert.x 5.0 to 5.2");
        }
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
        }
    }

    /**
     * Vert.x passes the result of a write to a promise whose {@code fail} always throws "already completed". That would log a stack trace
     * for each lost message, or end a publication before its other recipients. The returned future uses {@code tryFail} instead.
     */
    private Object forVertx(Future<Void> written) {
        if (written.succeeded()) {
            return written;
        }
        return Proxy.newProxyInstance(
                Future.class.getClassLoader(), new Class<?>[] {Future.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("onComplete") && arguments[0] instanceof Promise<?> promise) {
                        if (account.bytes() > COMPACT_BYTES && !written.isComplete()) {
                            client.dropBody(promise);
                        }
                        return written.onComplete(done -> promise.tryComplete(), promise::tryFail);
                    }
                    return method.invoke(written, arguments);
                });
    }

    private Future<Void> write(Buffer frame) {
        if (Pings.isPing(frame)) {
            return ping(frame);
        }
        if (isPingOverdue()) {
            holdIfPingOverdue();
        }
        int length = frame.length();
        boolean isBehind = account.bytes() > COMPACT_BYTES;
        if (!account.tryAdd(length)) {
            // Only this type of exception makes Vert.x fail a request before its timeout. A failure in a later task
            // would keep the message until then, without a limit.
            return Future.failedFuture(new ReplyException(ReplyFailure.ERROR, backlog.rejected(member)));
        }
        Future<Void> result = writer.write(isBehind ? Buffer.buffer(length).appendBuffer(frame) : frame);
        messages.incrementAndGet(); // afterwards, so that no ping is taken to follow a message that it precedes
        return result.onComplete((written, failure) -> {
            lastTrafficMillis = monotonicMillis();
            account.remove(length);
            writer.countWrite();
        });
    }

    /** A socket with queued messages is never replaced, because later ones would overtake them. */
    private boolean isPingOverdue() {
        return !awaitsPong
                && !ownsPings
                && !writer.isHeld()
                && account.bytes() == 0
                && monotonicMillis() - lastTrafficMillis - OVERDUE_MILLIS > pingMillis;
    }

    /** The lock keeps a hold from beginning after the ping that would end it. */
    private synchronized void holdIfPingOverdue() {
        if (isPingOverdue()) {
            writer.hold();
        }
    }

    private Future<Void> ping(Buffer frame) {
        if (ownsPings && !writer.isHeld()) { // a hold needs this ping to end
            holder.handle(Pings.pong());
            return Future.succeededFuture();
        }
        lastPing = frame.copy();
        synchronized (this) {
            holdIfPingOverdue();
            awaitsPong = true;
        }
        context.runOnContext(now -> watch());
        NetSocket socket = writer.socket();
        if (socket == null || !writer.isHeld() || state == State.CLOSED) {
            pingedMessages = messages.get();
            return writer.write(frame);
        }
        spare = new SpareSocket(context, this::monotonicMillis, dial(), frame.copy());
        spare.won().onSuccess(winner -> {
            socket.handler(late -> {}).closeHandler(now -> {}).exceptionHandler(discarded -> {});
            socket.close();
            connected(winner.socket());
            ponged(winner.pong());
        });
        return socket.write(frame);
    }

    private void ponged(Buffer pong) {
        lastTrafficMillis = monotonicMillis();
        awaitsPong = false;
        account.allowBursts(client.dropsBodies());
        silentMillis = 0;
        client.stalled().remove(member);
        confirmedMessages = pingedMessages;
        if (!isOwnPing) {
            holder.handle(pong);
        }
        drain();
    }

    private Future<NetSocket> dialOnce() {
        Promise<NetSocket> dialed = context.promise();
        dialer.get().onComplete(dialed);
        return dialed.future();
    }

    /** A blocked consumer gets as much time for the TLS handshake as it would get without TLS. */
    private Future<NetSocket> dial() {
        return Loops.until(turn -> dialOnce()
                .map(Optional::of)
                .recover(cause -> isBlocked(cause) && isOpen() && writer.isHeld()
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(cause)));
    }

    private static boolean isBlocked(Throwable cause) {
        return cause instanceof SslHandshakeTimeoutException
                || cause.getCause() instanceof SslHandshakeTimeoutException;
    }

    private boolean isOpen() {
        return state == State.IN_USE || state == State.RETIRED;
    }

    private void connected(NetSocket socket) {
        if (state == State.CLOSED) {
            Sockets.abort(socket);
            return;
        }
        socket.handler(pong -> {
            if (spare != null) {
                use(socket);
            }
            ponged(pong);
        });
        socket.closeHandler(now -> {
            if (spare == null) {
                end(new ClosedChannelException());
            } else { // a firewall may reset a connection that it has forgotten
                spare.won().onFailure(this::end);
            }
        });
        use(socket);
    }

    private void use(NetSocket socket) {
        cancelSpare();
        silentMillis = 0;
        lastTrafficMillis = monotonicMillis();
        writer.connect(socket);
    }

    private void cancelSpare() {
        if (spare != null) {
            spare.cancel();
            spare = null;
        }
    }

    private void connectFailed(Throwable cause) {
        if (cause instanceof ReplyException) {
            client.logAbort(cause.getMessage() + " (" + account.bytes() + " bytes)");
        } else {
            attemptFailed(cause);
        }
        end(cause);
    }

    private void attemptFailed(Throwable cause) {
        if (isOpen() && !isBlocked(cause)) {
            client.logConnectFailure(member, cause);
            if (state == State.IN_USE) {
                reportStall();
            }
        }
    }

    private void reportStall() {
        client.stalled().add(member, context, this::dialOnce, lastPing);
    }

    /** Makes new messages use a new socket. Those that still wait for their first one stay ahead of them. */
    void reconnect() {
        PatientDialer patient = patientDialer;
        if (patient != null && writer.socket() == null) {
            context.runOnContext(now -> patient.restart());
        } else {
            retire();
        }
    }

    /** Makes new messages use another connection, and closes this one when it has delivered its own. */
    private void retire() {
        if (keepsOrder()) {
            beginDrain();
        }
        client.forget(member, holder);
        advanceTo(State.RETIRED);
    }

    private boolean keepsOrder() {
        return client.recipients().keepsOrder() && client.recipients().isListed(member);
    }

    private synchronized void beginDrain() {
        if (!ownsPings) {
            ownsPings = true;
            client.drains().add(member, drained.future());
        }
    }

    private boolean isDraining() {
        return ownsPings && !drained.future().isComplete();
    }

    /** Lets a drain proceed before the next tick. */
    void reviewDrain() {
        if (isDraining()) {
            context.runOnContext(now -> drain());
        }
    }

    /** A silent member gets no ping. If the messages arrived before the outage, only that ping would make TCP back off. */
    private void drain() {
        if (state == State.IN_USE || !isDraining()) {
            return;
        }
        boolean isSilent = isMemberSilent();
        if (!keepsOrder() || (!isSilent && confirmedMessages == messages.get())) {
            drained.complete();
        } else if (silentMillis >= Drains.MAX_MILLIS) {
            if (!isSilent && !backlog.wasSilent(member)) {
                backlog.silent(member);
            }
            drained.complete();
        } else if (!isSilent && !awaitsPong && !writer.isHeld()) {
            awaitsPong = true;
            isOwnPing = true;
            pingedMessages = messages.get();
            writer.write(Pings.ping());
        }
    }

    /** Completes when the queued messages have been written or have failed. Closing the client would discard them. */
    Future<Void> shutDown() {
        advanceTo(State.SHUTTING_DOWN);
        PatientDialer patient = patientDialer;
        boolean canDeliver = writer.socket() != null || (patient != null && patient.wasQueuedLast());
        return account.bytes() == 0 || !canDeliver || isInOvertime
                ? Future.succeededFuture()
                : CloseSteps.track(context, closed());
    }

    private void advanceTo(State next) {
        context.runOnContext(now -> {
            if (state.compareTo(next) < 0) {
                state = next;
                watch();
            }
        });
    }

    private void watch() {
        if (!isWatched && state != State.CLOSED) {
            isWatched = true;
            RunningClock clock = new RunningClock(TICK_MILLIS, monotonicMillis());
            context.setTimer(TICK_MILLIS, timer -> tick(clock.advance(monotonicMillis())));
        }
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(environment.nanoTime());
    }

    private void tick(long elapsedMillis) {
        isWatched = false;
        if (state == State.CLOSED || (state == State.IN_USE && !awaitsPong)) {
            writer.forgetPosition();
            return;
        }
        silentMillis = writer.hasAdvanced() || !turn.isComplete() ? 0 : silentMillis + elapsedMillis;
        shutdownMillis += state == State.SHUTTING_DOWN ? elapsedMillis : 0;
        NetSocket socket = writer.socket();
        if (isMemberSilent()) {
            wasMemberSilent = socket != null;
            silentMillis = socket == null ? 0 : silentMillis;
        }
        if (state == State.IN_USE && silentMillis >= pingReplyMillis) {
            backlog.silent(member);
            reportStall();
            retire();
            reviewDrain();
        }
        drain();
        boolean isOutOfTime = isOutOfTime();
        isInOvertime = isOutOfTime && awaitsMember();
        if ((isOutOfTime && !isInOvertime) || hasMemberLeft()) {
            abort();
        } else if (socket != null && account.bytes() == 0 && !awaitsPong && !isDraining()) {
            socket.close(); // a pong to a closed socket would reset it, and discard the messages behind the ping
        }
        watch();
    }

    /** After the member's return, TCP can take as long again as the outage, so a full backlog does not cut the grace short. */
    private boolean awaitsMember() {
        return isOpen() && (isMemberSilent() || (wasMemberSilent && silentMillis - pingReplyMillis < GRACE_MILLIS));
    }

    private boolean hasMemberLeft() {
        return wasMemberSilent && account.bytes() > 0 && !client.recipients().isListed(member);
    }

    private boolean isOutOfTime() {
        if (state == State.SHUTTING_DOWN) {
            return shutdownMillis >= (writer.socket() == null ? LAST_DIAL_MILLIS : SHUTDOWN_MILLIS);
        }
        long overdueMillis = silentMillis - pingReplyMillis;
        if (account.bytes() == 0) {
            return overdueMillis >= KERNEL_GRACE_MILLIS;
        }
        return overdueMillis >= (backlog.isFull() ? 0 : GRACE_MILLIS);
    }

    private void abort() {
        String waited = state == State.SHUTTING_DOWN
                ? shutdownMillis / 1_000 + " s of the shutdown"
                : silentMillis / 1_000 + " s without progress";
        String reason = "Aborted an event bus connection to member " + member + " after " + waited
                + ". The messages in its send buffer and " + account.bytes()
                + " queued bytes are lost";
        client.logAbort(reason);
        NetSocket socket = writer.socket();
        if (socket != null) {
            socket.exceptionHandler(discarded -> {}); // Vert.x would log the failed writes
            Sockets.abort(socket);
        }
        end(new IOException(reason));
    }

    private void end(Throwable cause) {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            account.close();
            cancelSpare();
            closed.complete(); // first, so that a sender that retries at once gets a new connection
            writer.fail(cause);
            drained.tryComplete();
        }
    }
}
