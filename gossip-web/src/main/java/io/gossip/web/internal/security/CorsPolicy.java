/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.transport.internal.option.WebOrigin;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Allows cross-origin requests (CORS) from the configured origins. Requests from other origins pass through without
 * CORS headers.
 *
 * <p>The {@code CorsHandler} of Vert.x does not support host names with underscores.
 */
public final class CorsPolicy {
    private final Set<WebOrigin> origins;

    public CorsPolicy(Set<WebOrigin> origins) {
        this.origins = Set.copyOf(origins);
    }

    public void handle(RoutingContext context) {
        if (origins.isEmpty()) {
            context.next();
            return;
        }
        HttpServerResponse response = context.response();
        context.addHeadersEndHandler(end -> vary(response));
        String origin = context.request().getHeader("Origin");
        if (!Optional.ofNullable(origin)
                .flatMap(WebOrigin::parse)
                .filter(origins::contains)
                .isPresent()) {
            context.next();
            return;
        }
        response.putHeader("Access-Control-Allow-Origin", origin);
        boolean isPreflight = context.request().method().equals(HttpMethod.OPTIONS)
                && context.request().headers().contains("Access-Control-Request-Method");
        if (isPreflight) {
            response.putHeader("Access-Control-Allow-Methods", "GET, HEAD, POST, PUT, DELETE")
                    .putHeader(
                            "Access-Control-Allow-Headers",
                            "Authorization, Content-Type, If-Match, If-None-Match, Last-Event-ID")
                    .putHeader("Access-Control-Max-Age", "600")
                    .setStatusCode(204)
                    .end();
        } else {
            response.putHeader("Access-Control-Expose-Headers", "ETag, Retry-After, WWW-Authenticate");
            context.next();
        }
    }

    // Caches must not serve the response for one origin to another.
    private static void vary(HttpServerResponse response) {
        List<String> vary = response.headers().getAll("Vary");
        if (vary.stream().noneMatch(value -> value.toLowerCase(Locale.ROOT).contains("origin"))) {
            response.headers().add("Vary", "Origin");
        }
    }
}
