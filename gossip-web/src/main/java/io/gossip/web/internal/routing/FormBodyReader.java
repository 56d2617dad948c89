/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;

/** Reads a request body that must be a URL-encoded form, for {@link RequestParameters} to decode. */
public final class FormBodyReader {
    private static final String FORM = "application/x-www-form-urlencoded";

    private FormBodyReader() {}

    /**
     * Returns the encoded form with one char per byte, or an empty string if there is no body.
     *
     * @throws HttpProblemException 415 if the body is not a form
     */
    public static String read(RoutingContext context) {
        Buffer body = RequestBodyReader.read(context);
        if (body.length() > 0
                && !context.parsedHeaders().contentType().mediaType().equalsIgnoreCase(FORM)) {
            throw new HttpProblemException(
                    415,
                    "the body must be " + FORM
                            + "; send a form with that Content-Type, or put the parameters into the URL");
        }
        return body.toString(StandardCharsets.ISO_8859_1);
    }
}
