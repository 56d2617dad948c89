/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.dashboard;

import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.EntityTagCondition;
import io.gossip.web.internal.routing.HttpResource;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32;

/**
 * A constant response with an entity tag that is derived from its content, and so differs between releases and
 * configurations. The {@code StaticHandler} of Vert.x has no such tags, and copies jar resources into a temporary
 * directory.
 */
public final class ETaggedStaticResponse {
    private final Buffer body;
    private final Map<String, String> headers;
    private final EntityTag tag;

    /**
     * Creates the content.
     *
     * @param body the response body
     * @param headers the response headers, including {@code Content-Type}
     */
    public ETaggedStaticResponse(Buffer body, Map<String, String> headers) {
        this.body = body;
        this.headers = Map.copyOf(headers);
        CRC32 sum = new CRC32();
        sum.update(body.getBytes());
        tag = new EntityTag("W/\"" + Long.toHexString(sum.getValue()) + "-" + body.length() + "\"");
    }

    /** Reads a class path resource of this module. */
    public static Buffer load(String name) {
        try (InputStream in = ETaggedStaticResponse.class.getResourceAsStream("/io/gossip/web/" + name)) {
            return Buffer.buffer(Objects.requireNonNull(
                            in,
                            name
                                    + " is missing from the jar; if you repackage gossip-web, keep its resources under io/gossip/web")
                    .readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Serves an HTML page. A path with trailing slashes is redirected, because it would break relative links. */
    public void respondAsPage(RoutingContext context) {
        String path = context.request().path();
        int slashes = path.length() - path.replaceAll("/+$", "").length();
        if (slashes == 0) {
            respond(context);
        } else {
            redirect(
                    context,
                    "../".repeat(slashes)
                            + HttpResource.pattern(context).orElseThrow().substring(1));
        }
    }

    /** Redirects to another path. The query is kept, because it holds the filters of the page. */
    static void redirect(RoutingContext context, String path) {
        String query = context.request().query();
        context.response().headers().add("Vary", "Accept");
        context.response()
                .setStatusCode(303)
                .putHeader("Location", query == null ? path : path + "?" + query)
                .end();
    }

    /** Responds to GET and HEAD. */
    public void respond(RoutingContext context) {
        EntityTagCondition.requireMatch(context, tag);
        HttpServerResponse response = context.response()
                .putHeader("ETag", tag.text())
                .putHeader("Cache-Control", "no-cache")
                .putHeader("X-Content-Type-Options", "nosniff");
        response.headers().add("Vary", "Accept");
        if (EntityTagCondition.isNotModified(context, tag)) {
            response.setStatusCode(304).end();
            return;
        }
        headers.forEach(response::putHeader);
        if (context.request().method().equals(HttpMethod.HEAD)) {
            response.putHeader("Content-Length", String.valueOf(body.length())).end();
        } else {
            response.end(body);
        }
    }
}
