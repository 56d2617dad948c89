/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Sets the {@code Date} header (RFC 9110 §6.6.1) when a response is sent, which for a long poll is well after the
 * request.
 */
public final class DateHeaderSetter {
    private static final DateTimeFormatter FORM = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);
    private static final CharSequence DATE = HttpHeaders.createOptimized("Date");
    private static final LastResult<Long, CharSequence> TEXTS =
            new LastResult<>(second -> HttpHeaders.createOptimized(FORM.format(Instant.ofEpochSecond(second))));

    private DateHeaderSetter() {}

    /** Arranges for the response to get the header, and calls the next handler. */
    public static void handle(RoutingContext context) {
        context.addHeadersEndHandler(end -> put(context.response()));
        context.next();
    }

    /** Sets the header directly, for requests that do not reach the router. */
    static void put(HttpServerResponse response) {
        response.putHeader(DATE, TEXTS.of(Instant.now().getEpochSecond()));
    }
}
