/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.transport.internal.timer.ExponentialBackoff;
import io.gossip.transport.internal.vertx.ConnectFailure;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetSocket;
import java.nio.channels.ClosedChannelException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gets the socket of a {@link BusConnection} under {@code keep-messages}. Nothing has been written yet, so another attempt can neither lose
 * nor repeat a message.
 *
 * <p>A silent member is never dialed, and an attempt that began before its silence is abandoned: it would back off for longer than the
 * outage, or reach the next owner of the address. An attempt that the network fails is repeated, because an outage begins before it is
 * detected. A prompt refusal is final. The connection limits the wait for a member that stays live.
 *
 * <p>The first attempt waits for the connection's turn, when its predecessors have {@linkplain Drains drained}. A socket that waited
 * instead would be idle, and a firewall might forget it too. A closing member cannot wait, and prefers a wrong order to a loss.
 *
 * <p><b>Threads:</b> confined to the context, except for {@link #wasQueuedLast}.
 */
final class PatientDialer {
    private static final long FIRST_RETRY_MILLIS = 100;
    private static final long MAX_RETRY_MILLIS = 2_000;

    /** A later failure may be the peer's timeout for the TLS handshake, which looks like a refusal. */
    private static final long PROMPT_MILLIS = 5_000;

    private enum State {
        DUE,
        QUEUED,
        DIALING,
        BACKING_OFF
    }

    private final ContextInternal context;
    private final LongSupplier monotonicMillis;
    private final Recipients recipients;
    private final String member;
    private final Future<?> turn;
    private final Supplier<Future<NetSocket>> dialer;
    private final Consumer<Throwable> onRetry;
    private final Promise<NetSocket> result = Promise.promise();
    private final ExponentialBackoff backoff = new ExponentialBackoff(FIRST_RETRY_MILLIS, MAX_RETRY_MILLIS);

    /** The number of the only attempt whose outcome counts. */
    private long attempt;

    private State state = State.DUE;
    private volatile boolean wasQueuedLast;

    PatientDialer(
            ContextInternal context,
            LongSupplier monotonicMillis,
            Recipients recipients,
            String member,
            Future<?> turn,
            Supplier<Future<NetSocket>> dialer,
            Consumer<Throwable> onRetry) {
        this.context = context;
        this.monotonicMillis = monotonicMillis;
        this.recipients = recipients;
        this.member = member;
        this.turn = turn;
        this.dialer = dialer;
        this.onRetry = onRetry;
    }

    /** {@return the socket; fails with a {@link ReplyException} if the wait was given up} Only that type fails a request early. */
    Future<NetSocket> start() {
        Runnable unobserve = recipients.observe(() -> context.runOnContext(now -> step()));
        result.future().onComplete(ended -> unobserve.run());
        if (!turn.isComplete()) {
            turn.onComplete(ended -> context.runOnContext(now -> step()));
        }
        step();
        return result.future();
    }

    /** Abandons the current attempt, and makes the next one due. */
    void restart() {
        abandon();
        step();
    }

    private void abandon() {
        attempt++;
        wasQueuedLast = false;
        state = State.DUE;
    }

    /** {@return whether it waits only for its turn, or makes the first attempt after that} */
    boolean wasQueuedLast() {
        return wasQueuedLast;
    }

    void cancel() {
        result.tryFail(new ClosedChannelException());
    }

    private void step() {
        if (!review() || (state != State.DUE && state != State.QUEUED)) {
            return;
        }
        if (turn.isComplete() || !recipients.keepsMessages()) {
            dial();
        } else {
            state = State.QUEUED;
            wasQueuedLast = true;
        }
    }

    /** {@return whether a socket is wanted now} */
    private boolean review() {
        if (recipients.silent().contains(member)) {
            abandon();
            return false;
        }
        if (!recipients.isListed(member)) {
            giveUp("it has left the cluster");
        } else if (state != State.DIALING && state != State.QUEUED && !recipients.keepsMessages()) {
            giveUp("this member is closing");
        }
        return !result.future().isComplete();
    }

    private void giveUp(String reason) {
        result.tryFail(new ReplyException(
                ReplyFailure.ERROR,
                "Discarded the event bus messages that waited for member " + member + ", because " + reason));
    }

    private void dial() {
        long own = ++attempt;
        long startMillis = monotonicMillis.getAsLong();
        state = State.DIALING;
        dialer.get().onComplete((socket, failure) -> {
            if (!review() || own != attempt) {
                if (failure == null) {
                    socket.close();
                }
            } else if (failure != null
                    && (isTransient(failure) || monotonicMillis.getAsLong() - startMillis > PROMPT_MILLIS)) {
                state = State.BACKING_OFF;
                context.setTimer(backoff.nextMillis(), timer -> {
                    if (own == attempt) {
                        restart();
                    }
                });
                onRetry.accept(failure);
                step();
            } else {
                result.complete(socket, failure);
            }
        });
    }

    private static boolean isTransient(Throwable failure) {
        return switch (ConnectFailure.of(failure)) {
            case UNREACHABLE, NO_RESOURCES -> true;
            case REFUSED, OTHER -> false;
        };
    }
}
