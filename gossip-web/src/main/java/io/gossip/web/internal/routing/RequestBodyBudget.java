/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the memory that the bodies of all requests in progress take together.
 *
 * <p>A request reserves its announced length before its body is read, or the largest permitted length if it announces none. Once
 * the body is complete, it keeps the actual length until its response ends. An admitted request can therefore always finish, and
 * a refused one has cost nothing. Small bodies need no reservation, so that stalled uploads cannot block ordinary writes. Like
 * headers, they are bounded by the number of connections.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class RequestBodyBudget {
    static final int SMALL_BYTES = 4 * 1024;

    // A growing buffer and the decoder of a form can take four times the length of the body.
    private static final int HEAP_SHARE = 16;
    private static final String RESERVATION = "gossip.bodyReservation";

    private final long maxBytes;
    private final AtomicLong reserved = new AtomicLong();

    RequestBodyBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** {@return the budget that all servers and mounts of a Vert.x instance share, as they share its heap} */
    public static RequestBodyBudget of(Vertx vertx) {
        return PerVertx.get(
                vertx,
                "HTTP request bodies",
                RequestBodyBudget.class,
                () -> new RequestBodyBudget(Environment.of(vertx).maxHeapBytes() / HEAP_SHARE));
    }

    /**
     * Reserves room for the body of a request, and calls the next handler.
     *
     * @throws HttpProblemException 503 if there is no room
     */
    void admit(RoutingContext context) {
        long bytes = charge(expectedBytes(context.request()));
        if (bytes > 0) {
            if (reserved.getAndUpdate(sum -> sum + bytes > maxBytes ? sum : sum + bytes) + bytes > maxBytes) {
                throw new HttpProblemException(
                        503,
                        "the bodies of other requests in progress already take the " + maxBytes
                                + " bytes that they may use together; retry, or use another member");
            }
            AtomicLong held = new AtomicLong(bytes);
            context.put(RESERVATION, held);
            context.addEndHandler(ended -> shrink(held, 0));
            if (context.response().closed()) { // while a handler of the application was waiting
                shrink(held, 0);
            }
        }
        context.next();
    }

    /** Gives back what the complete body of a request does not need, and calls the next handler. */
    void settle(RoutingContext context) {
        AtomicLong held = context.get(RESERVATION);
        if (held != null) {
            shrink(held, charge(context.request().bytesRead()));
        }
        context.next();
    }

    long reservedBytes() {
        return reserved.get();
    }

    private void shrink(AtomicLong held, long bytes) {
        long before = held.getAndAccumulate(bytes, Math::min);
        reserved.addAndGet(Math.min(0, bytes - before));
    }

    private static long charge(long bodyBytes) {
        return bodyBytes <= SMALL_BYTES ? 0 : bodyBytes;
    }

    private static long expectedBytes(HttpServerRequest request) {
        if (request.isEnded()) {
            return 0; // a handler of the application has read it
        }
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        if (request.headers().contains(HttpHeaders.TRANSFER_ENCODING)) {
            return RequestBodyReader.MAX_BYTES;
        }
        if (length == null) {
            return request.version() == HttpVersion.HTTP_2 ? RequestBodyReader.MAX_BYTES : 0;
        }
        try {
            long announced = Long.parseLong(length);
            return announced > RequestBodyReader.MAX_BYTES ? 0 : announced; // it gets status 413 unread
        } catch (NumberFormatException malformed) {
            return RequestBodyReader.MAX_BYTES;
        }
    }
}
