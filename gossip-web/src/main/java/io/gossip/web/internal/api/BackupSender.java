/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.common.internal.status.BackupDownload;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.gossip.web.internal.routing.CallerContext;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Sends one backup. A worker encodes each piece when the previous one has reached the socket, so a slow client holds one piece.
 * A client that takes none for too long is given up, which releases the state and admits the next download.
 *
 * <p><b>Threads:</b> confined to the context that creates it.
 */
final class BackupSender {
    static final String MEDIA_TYPE = "application/octet-stream";

    private final Vertx vertx;
    private final HttpServerResponse response;
    private final BackupDownload download;
    private final long stallMillis;
    private final Executor own = CallerContext.executor();
    private TimerHandle timer = TimerHandle.NONE;
    private long sentBytes;
    private boolean isEnded;

    BackupSender(Vertx vertx, HttpServerResponse response, BackupDownload download, long stallMillis) {
        this.vertx = vertx;
        this.response = response;
        this.download = download;
        this.stallMillis = stallMillis;
    }

    void start() {
        attempt(() -> {
            response.putHeader("Content-Type", MEDIA_TYPE)
                    .putHeader("Content-Length", String.valueOf(download.length()))
                    .putHeader("Content-Disposition", "attachment; filename=\"backup\"")
                    .putHeader("Cache-Control", "no-store")
                    .putHeader("X-Content-Type-Options", "nosniff");
            encodeNext();
        });
    }

    private void encodeNext() {
        Workers.RENDER
                .call(vertx, download::next)
                .onComplete(
                        piece -> attempt(() -> write(Objects.requireNonNull(piece))),
                        failure -> abort("it cannot be encoded: " + failure));
    }

    private void write(byte[] piece) {
        boolean isLast = sentBytes + piece.length == download.length();
        timer = TimerHandleFactory.setTimer(
                vertx, stallMillis, () -> abort("the client has read too little for " + stallMillis + " ms"));
        Future<Void> written = isLast ? response.end(Buffer.buffer(piece)) : response.write(Buffer.buffer(piece));
        int length = piece.length;
        written.onComplete(outcome -> own.execute(() -> attempt(() -> {
            timer.cancel();
            if (outcome.failed()) {
                abort("the connection was closed");
            } else if (isLast) {
                end(null);
            } else {
                sentBytes += length;
                encodeNext();
            }
        })));
    }

    /** Whatever fails, such as a response that a handler of the application has ended, the download must end. */
    private void attempt(Runnable step) {
        try {
            if (!isEnded) {
                step.run();
            }
        } catch (RuntimeException failure) {
            abort(response.closed() ? "the connection was closed" : failure.toString());
        }
    }

    /** Ends the download, and breaks the response off, so that the client cannot take it for a whole one. */
    void abort(String cause) {
        if (!isEnded) {
            end(cause + " after " + sentBytes + " of " + download.length() + " bytes");
            var _ = response.reset();
        }
    }

    private void end(@Nullable String failure) {
        isEnded = true;
        timer.cancel();
        download.end(failure);
    }
}
