/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetSocket;
import java.net.ConnectException;
import java.net.SocketException;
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
 * <p><b>Threads:</b> confined to the context.
 */
final class PatientDialer {
    private static final long POLL_MILLIS = 100;
    private static final long MAX_RETRY_MILLIS = 2_000;

    /** A later failure may be the peer's timeout for the TLS handshake, which looks like a refusal. */
    private static final long PROMPT_MILLIS = 5_000;

    private final ContextInternal context;
    private final LongSupplier monotonicMillis;
    private final Recipients recipients;
    private final String member;
    private final Supplier<Future<NetSocket>> dialer;
    private final Consumer<Throwable> onRetry;
    private final Promise<NetSocket> result = Promise.promise();

    /** The number of the only attempt whose outcome counts. */
    private long attempt;

    private boolean isDialing;
    private long retryMillis = POLL_MILLIS;
    private long dueMillis = Long.MIN_VALUE;

    PatientDialer(
            ContextInternal context,
            LongSupplier monotonicMillis,
            Recipients recipients,
            String member,
            Supplier<Future<NetSocket>> dialer,
            Consumer<Throwable> onRetry) {
        this.context = context;
        this.monotonicMillis = monotonicMillis;
        this.recipients = recipients;
        this.member = member;
        this.dialer = dialer;
        this.onRetry = onRetry;
    }

    /** {@return the socket; fails with a {@link ReplyException} if the wait was given up} Only that type fails a request early. */
    Future<NetSocket> start() {
        poll();
        return result.future();
    }

    /** Abandons the current attempt, and makes the next one due. */
    void restart() {
        attempt++;
        isDialing = false;
        dueMillis = Long.MIN_VALUE;
    }

    void cancel() {
        result.tryFail(new ClosedChannelException());
    }

    private void poll() {
        if (result.future().isComplete()) {
            return;
        }
        review();
        if (!isDialing && !result.future().isComplete() && monotonicMillis.getAsLong() >= dueMillis && !isSilent()) {
            dial();
        }
        context.setTimer(POLL_MILLIS, timer -> poll());
    }

    private boolean isSilent() {
        return recipients.silent().contains(member);
    }

    private void review() {
        if (isSilent()) {
            restart();
        } else if (!recipients.isListed(member)) {
            giveUp("it has left the cluster");
        } else if (!isDialing && !recipients.keepsMessages()) {
            giveUp("this member is closing");
        }
    }

    private void giveUp(String reason) {
        result.tryFail(new ReplyException(
                ReplyFailure.ERROR,
                "Discarded the event bus messages that waited for member " + member + ", because " + reason));
    }

    private void dial() {
        long own = ++attempt;
        long startMillis = monotonicMillis.getAsLong();
        isDialing = true;
        dialer.get().onComplete((socket, failure) -> {
            review();
            if (own != attempt || result.future().isComplete()) {
                if (failure == null) {
                    socket.close();
                }
            } else if (failure != null
                    && (isUnreachable(failure) || monotonicMillis.getAsLong() - startMillis > PROMPT_MILLIS)) {
                isDialing = false;
                dueMillis = monotonicMillis.getAsLong() + retryMillis;
                retryMillis = Math.min(MAX_RETRY_MILLIS, 2 * retryMillis);
                onRetry.accept(failure);
            } else {
                result.complete(socket, failure);
            }
        });
    }

    /** A refusal is a {@link ConnectException}, and a missing route is any other {@link SocketException}. */
    private static boolean isUnreachable(Throwable failure) {
        return failure instanceof ConnectTimeoutException
                || (failure instanceof SocketException && !(failure instanceof ConnectException));
    }
}
