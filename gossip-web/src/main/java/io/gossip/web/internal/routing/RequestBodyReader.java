/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;

/** Reads the bytes of a request body that a {@link BodyHandler} has buffered. */
public final class RequestBodyReader {
    public static final int MAX_BYTES = 256 * 1024;

    private RequestBodyReader() {}

    /**
     * Returns the whole body, or an empty buffer if there is none.
     *
     * @throws HttpProblemException 400 if the request is a partial write, or 413 if the body is too large
     */
    static Buffer read(RoutingContext context) {
        if (context.request().headers().contains("Content-Range")) { // RFC 9110 §14.5: reject partial writes
            throw new HttpProblemException(
                    400, "partial writes are not supported: send the whole value, without Content-Range");
        }
        if (context.body().length() > MAX_BYTES) { // the application's handler has read it, with its own limit
            throw HttpProblemException.of(null, 413);
        }
        Buffer body = context.body().buffer();
        return body == null ? Buffer.buffer() : body;
    }
}
