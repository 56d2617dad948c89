/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.gossip.transport.internal.logging.Loggers;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Why a request is not answered, as RFC 9457 {@code application/problem+json} shows it. The type is always {@code
 * about:blank}: the status says it all, the detail is for people.
 */
public final class ProblemException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final System.Logger LOGGER = Loggers.of(ProblemException.class);
    private static final Set<Integer> CODES_OF_THE_SERVICE = Set.of(400, 403, 404, 412, 413, 422, 503, 507);

    private final int status;
    private final String detail;

    /** {@code detail} says what was wrong with this request. */
    public ProblemException(int status, String detail) {
        super(detail, null, false, false); // it is an answer, nobody reads its stack
        this.status = status;
        this.detail = detail;
    }

    public int status() {
        return status;
    }

    public String detail() {
        return detail;
    }

    /** What the failure of a request means to its client. A failure that is nobody's answer is logged, not shown. */
    public static ProblemException of(@Nullable Throwable failure, int status) {
        if (failure instanceof ProblemException known) {
            return known;
        }
        if (failure instanceof ReplyException reply) {
            return of(reply);
        }
        if (failure instanceof HttpClosedException) {
            return new ProblemException(400, "the request ended early");
        }
        if (status >= 400 && status < 500) {
            return new ProblemException(
                    status,
                    status == 413
                            ? "the body must not exceed " + RequestBody.MAX_BYTES + " bytes"
                            : "the request cannot be understood");
        }
        LOGGER.log(System.Logger.Level.ERROR, "request failed", failure);
        return new ProblemException(500, "unexpected failure, see the log of the node");
    }

    private static ProblemException of(ReplyException reply) {
        boolean answered = reply.failureType() == ReplyFailure.RECIPIENT_FAILURE;
        int status = answered && CODES_OF_THE_SERVICE.contains(reply.failureCode()) ? reply.failureCode() : 503;
        String message = reply.getMessage();
        return new ProblemException(status, message == null ? "the node gave no reason" : message);
    }

    public void answer(RoutingContext context) {
        answer(context.request(), context.response());
    }

    public void answer(HttpServerRequest request, HttpServerResponse response) {
        if (response.headWritten()) {
            request.connection().close(); // half an answer: only a broken connection tells the client
            return;
        }
        HttpDate.put(response);
        response.setStatusCode(status)
                .setStatusMessage(title())
                .putHeader("Content-Type", "application/problem+json")
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Content-Type-Options", "nosniff");
        if (status == 429 || status == 503) {
            response.putHeader("Retry-After", "1");
        }
        if (status == 413) {
            response.putHeader("Connection", "close"); // the rest of the body is not read
        }
        response.end(toJson().toBuffer());
    }

    /** As RFC 9110 has it; Netty knows these by older names. */
    private String title() {
        return switch (status) {
            case 413 -> "Content Too Large";
            case 414 -> "URI Too Long";
            case 422 -> "Unprocessable Content";
            default -> HttpResponseStatus.valueOf(status).reasonPhrase();
        };
    }

    private JsonObject toJson() {
        return new JsonObject()
                .put("type", "about:blank")
                .put("title", title())
                .put("status", status)
                .put("detail", detail);
    }
}
