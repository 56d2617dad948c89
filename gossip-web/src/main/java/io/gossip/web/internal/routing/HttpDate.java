/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** When an answer was made (RFC 9110 §6.6.1): held answers are not of the time of their request. */
public final class HttpDate {
    private static final DateTimeFormatter FORM = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);

    private HttpDate() {}

    /** Has the answer to a request say it, and lets the request go on. */
    public static void handle(RoutingContext context) {
        context.addHeadersEndHandler(end -> put(context.response()));
        context.next();
    }

    /** For answers to what does not get as far as a handler. */
    static void put(HttpServerResponse response) {
        response.putHeader("Date", FORM.format(Instant.now()));
    }
}
