/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP error that is sent as {@code application/problem+json} (RFC 9457). The type is always {@code about:blank}:
 * programs use the status, and the detail is human-readable.
 */
public final class HttpProblemException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(HttpProblemException.class);
    private static final Set<Integer> SERVICE_ERROR_CODES = Set.of(400, 403, 404, 412, 413, 422, 503, 507);

    private final int status;

    /** Creates a problem. The detail says what was wrong with the request and how to correct it. */
    public HttpProblemException(int status, String detail) {
        super(ErrorTextSanitizer.forReply(detail), null, false, false); // an expected response needs no stack trace
        this.status = status;
    }

    public int status() {
        return status;
    }

    public String detail() {
        return String.valueOf(getMessage());
    }

    /** Converts a failure to the problem for the client. An unexpected failure is logged and not disclosed. */
    public static HttpProblemException of(@Nullable Throwable failure, int status) {
        if (failure instanceof HttpProblemException known) {
            return known;
        }
        if (failure instanceof ReplyException reply) {
            return of(reply);
        }
        if (failure instanceof HttpClosedException) {
            return new HttpProblemException(
                    400,
                    "the connection was closed before the request was complete; send it again, and check the timeouts of the client and any proxy");
        }
        if (status >= 400 && status < 500) {
            return new HttpProblemException(
                    status,
                    status == 413
                            ? "the body must not exceed " + RequestBodyReader.MAX_BYTES + " bytes; send a smaller value"
                            : "the request is malformed; check the percent-encoding of the URL and of any form body,"
                                    + " and the headers Content-Type, Content-Length and Expect");
        }
        LOGGER.log(
                System.Logger.Level.ERROR,
                "An HTTP request failed unexpectedly and got status 500. The node keeps running; please report this bug",
                failure);
        return new HttpProblemException(
                500, "internal error; please report this bug with the stack trace from the log of the node");
    }

    private static HttpProblemException of(ReplyException reply) {
        boolean hasFailureCode = reply.failureType() == ReplyFailure.RECIPIENT_FAILURE;
        int status = hasFailureCode && SERVICE_ERROR_CODES.contains(reply.failureCode()) ? reply.failureCode() : 503;
        String message = reply.getMessage();
        return new HttpProblemException(
                status,
                message == null
                        ? "the node failed without an error message; retry, and see its log if this persists"
                        : message);
    }

    public void respond(RoutingContext context) {
        respond(context.request(), context.response());
    }

    public void respond(HttpServerRequest request, HttpServerResponse response) {
        if (response.headWritten()) {
            request.connection().close(); // the only way to signal an error in a partial response
            return;
        }
        DateHeaderSetter.put(response);
        response.setStatusCode(status)
                .setStatusMessage(title())
                .putHeader("Content-Type", AcceptHeaderCheck.PROBLEM)
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Content-Type-Options", "nosniff");
        if (status == 429 || status == 503) {
            response.putHeader("Retry-After", "1");
        }
        if (status == 413 && request.version() == HttpVersion.HTTP_1_1) { // HTTP/2 forbids this header
            response.putHeader("Connection", "close"); // the rest of the body is not read
        }
        response.end(toJson().toBuffer());
    }

    /** Returns the reason phrase from RFC 9110. Netty uses older phrases for some statuses. */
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
                .put("detail", detail());
    }
}
