/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetSocket;
import java.nio.channels.ClosedChannelException;
import java.util.function.LongSupplier;

/**
 * A second socket that competes with one that a firewall may have forgotten. Both get the same ping.
 *
 * <p>A pong on the old socket proves that all earlier messages have been read, and the owner then cancels this one. A dead socket
 * cannot prove that. But a pong on this one shows that the peer reads, and how fast. The old socket, which needs no handshake, then
 * gets several times as long, so that a slow peer can finish what is left in it.
 *
 * <p><b>Threads:</b> confined to the context.
 */
final class SpareSocket {
    /** Between these bounds, the grace follows the measured response time. Held messages are sent whichever socket wins. */
    private static final long MIN_GRACE_MILLIS = 100;

    private static final long MAX_GRACE_MILLIS = 5_000;
    private static final int GRACE_FACTOR = 4;

    /** A socket that has won, and its response to the ping. */
    record Winner(NetSocket socket, Buffer pong) {}

    private final Promise<Winner> won = Promise.promise();

    SpareSocket(ContextInternal context, LongSupplier monotonicMillis, Future<NetSocket> dialed, Buffer ping) {
        long startMillis = monotonicMillis.getAsLong();
        dialed.onFailure(won::tryFail).onSuccess(socket -> {
            socket.closeHandler(closed -> won.tryFail(new ClosedChannelException()));
            socket.handler(pong -> context.setTimer(
                    graceMillis(monotonicMillis.getAsLong() - startMillis),
                    timer -> won.tryComplete(new Winner(socket, pong))));
            if (!won.future().isComplete()) {
                socket.write(ping);
            }
            won.future().onFailure(lost -> {
                socket.exceptionHandler(discarded -> {}); // Vert.x would log the failed write
                socket.close(); // the peer would log a reset as an error
            });
        });
    }

    private static long graceMillis(long responseMillis) {
        return Math.min(MAX_GRACE_MILLIS, MIN_GRACE_MILLIS + GRACE_FACTOR * responseMillis);
    }

    /** {@return fails if the socket has ended or was cancelled} */
    Future<Winner> won() {
        return won.future();
    }

    /** Closes the socket, unless it has won. */
    void cancel() {
        won.tryFail(new ClosedChannelException());
    }
}
