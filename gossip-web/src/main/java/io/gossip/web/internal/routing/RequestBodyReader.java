/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.Locale;
import java.util.Objects;

/** Reads the bytes of a request body that a {@link BodyHandler} has buffered. */
public final class RequestBodyReader {
    public static final int MAX_BYTES = 256 * 1024;

    private RequestBodyReader() {}

    /**
     * Returns the whole body, or an empty buffer if there is none.
     *
     * @throws HttpProblemException 400 if the request is a partial write, 413 if the body is too large, or 500 if a
     *     handler of the application has lost a part of it
     */
    static Buffer read(RoutingContext context) {
        if (context.request().headers().contains("Content-Range")) { // RFC 9110 §14.5: reject partial writes
            throw new HttpProblemException(
                    400, "partial writes are not supported: send the whole value, without Content-Range");
        }
        if (context.body().length() > MAX_BYTES) { // the application's handler has read it, with its own limit
            throw HttpProblemException.of(null, 413);
        }
        Buffer body = Objects.requireNonNullElseGet(context.body().buffer(), Buffer::buffer);
        if (body.length() < context.request().bytesRead() && !isMultipart(context)) {
            throw new HttpProblemException(
                    500,
                    "a part of the body was lost before it reached the GossipRouter, so nothing was written;"
                            + " the application must put a BodyHandler before its asynchronous handlers");
        }
        return body;
    }

    // A BodyHandler never buffers such a body.
    private static boolean isMultipart(RoutingContext context) {
        String type = context.request().getHeader("Content-Type");
        return type != null && type.toLowerCase(Locale.ROOT).startsWith("multipart/");
    }
}
