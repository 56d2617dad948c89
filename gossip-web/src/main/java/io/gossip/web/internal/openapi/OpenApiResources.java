/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.openapi;

import io.gossip.web.internal.dashboard.ETaggedStaticResponse;
import io.gossip.web.internal.routing.AcceptHeaderCheck;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;

/** Serves {@code /openapi.json}, and {@code /docs}, a self-contained page that displays it. */
public final class OpenApiResources {
    private static final String CONTENT_POLICY = "default-src 'none'; style-src 'unsafe-inline';"
            + " script-src 'unsafe-inline'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final ETaggedStaticResponse document;
    private final ETaggedStaticResponse page = new ETaggedStaticResponse(
            ETaggedStaticResponse.load("docs.html"),
            Map.of("Content-Type", "text/html; charset=utf-8", "Content-Security-Policy", CONTENT_POLICY));

    private OpenApiResources(
            ResourceRouter resources, WriteSchemaConstraints constraints, OpenApiSecurityCustomizer access) {
        resources.add(HttpResource.at("/openapi.json").readByAnyone(this::sendDocument));
        resources.add(HttpResource.at("/docs").readByAnyone(page::respondAsPage));
        JsonObject template = new JsonObject(ETaggedStaticResponse.load("openapi.json"));
        JsonObject described = new OpenApiTemplateCustomizer(template, constraints, access).limitedTo(resources);
        document = new ETaggedStaticResponse(described.toBuffer(), Map.of("Content-Type", AcceptHeaderCheck.JSON));
    }

    /**
     * Adds both resources. Must be called last, because the document describes the resources that exist at that time.
     */
    public static void addTo(
            ResourceRouter resources, WriteSchemaConstraints constraints, OpenApiSecurityCustomizer access) {
        new OpenApiResources(resources, constraints, access);
    }

    private void sendDocument(RoutingContext context) {
        document.respond(context);
    }
}
