/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.openapi;

import io.gossip.web.internal.dashboard.StaticContent;
import io.gossip.web.internal.routing.ContentNegotiation;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;

/** {@code /openapi.json} and, for people, {@code /docs}: a page that shows it and loads nothing from elsewhere. */
public final class OpenApiResources {
    private static final String CONTENT_POLICY = "default-src 'none'; style-src 'unsafe-inline';"
            + " script-src 'unsafe-inline'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final StaticContent document;
    private final StaticContent page = new StaticContent(
            StaticContent.load("docs.html"),
            Map.of("Content-Type", "text/html; charset=utf-8", "Content-Security-Policy", CONTENT_POLICY));

    private OpenApiResources(ResourceRouter resources, NodeConstraints rules, SecurityRequirements access) {
        resources.add(HttpResource.at("/openapi.json").readByAnyone(this::answerDocument));
        resources.add(HttpResource.at("/docs").readByAnyone(page::answerAsPage));
        JsonObject written = new JsonObject(StaticContent.load("openapi.json"));
        JsonObject described = new OpenApiDocument(written, rules, access).limitedTo(resources);
        document = new StaticContent(described.toBuffer(), Map.of("Content-Type", ContentNegotiation.JSON));
    }

    /** Describes all resources that there are, and itself. To be called when there are no more to come. */
    public static void addTo(ResourceRouter resources, NodeConstraints rules, SecurityRequirements access) {
        new OpenApiResources(resources, rules, access);
    }

    private void answerDocument(RoutingContext context) {
        document.answer(context);
    }
}
