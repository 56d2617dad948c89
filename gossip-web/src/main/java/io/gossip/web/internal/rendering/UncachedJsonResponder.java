/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.web.internal.routing.AcceptHeaderCheck;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/** Sends JSON responses that must not be cached. */
public final class UncachedJsonResponder {
    private UncachedJsonResponder() {}

    /** Sends a JSON object. */
    public static void send(RoutingContext context, JsonObject body) {
        send(context, Buffer.buffer(Utf8JsonWriter.bytes(body)));
    }

    /** Sends encoded JSON, or only the headers for HEAD. The status of the response is left unchanged. */
    public static void send(RoutingContext context, Buffer body) {
        context.response()
                .putHeader("Content-Type", AcceptHeaderCheck.JSON)
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Content-Type-Options", "nosniff");
        if (context.request().method().equals(HttpMethod.HEAD)) {
            context.response()
                    .putHeader("Content-Length", String.valueOf(body.length()))
                    .end();
        } else {
            context.response().end(body);
        }
    }
}
