/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.engine.RefusedWriteException;
import io.gossip.transport.store.NotStoredException;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;

/** Creates the exceptions of failed service calls, whose failure codes are HTTP status codes. */
final class ReplyExceptionFactory {
    private ReplyExceptionFactory() {}

    static ReplyException badRequest(String message) {
        return of(400, message);
    }

    static ReplyException notFound(String message) {
        return of(404, message);
    }

    static ReplyException unavailable(String message) {
        return of(503, message);
    }

    static ReplyException of(int code, String message) {
        return new ReplyException(ReplyFailure.RECIPIENT_FAILURE, code, ErrorTextSanitizer.forReply(message));
    }

    /** Maps a failure to a reply. Every failure other than a rejected request or write becomes a 503. */
    static ReplyException of(Throwable failure) {
        if (failure instanceof ReplyException known) {
            return known;
        }
        if (failure instanceof RefusedWriteException refused) {
            return of(code(refused.reason()), messageOf(refused));
        }
        if (failure instanceof NotStoredException) {
            return unavailable(messageOf(failure));
        }
        return unavailable("the node could not process the request: " + messageOf(failure));
    }

    static String messageOf(Throwable failure) {
        String message = failure.getMessage();
        return message == null ? failure.getClass().getSimpleName() : message;
    }

    private static int code(RefusedWriteException.Reason reason) {
        return switch (reason) {
            case NOT_TEXT -> 400;
            case RESERVED -> 403;
            case TOO_LARGE -> 413;
            case HARMS_PEERS -> 422;
            case STATE_FULL -> 507;
        };
    }
}
