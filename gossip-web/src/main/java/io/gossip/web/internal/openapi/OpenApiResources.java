/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.openapi;

import io.gossip.transport.internal.environment.Workers;
import io.gossip.web.internal.dashboard.ETaggedStaticResponse;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.routing.AcceptHeaderCheck;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /openapi.json}, and {@code /docs}, a self-contained page that displays it. The first request renders the
 * document, because that would noticeably delay the start of a member.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class OpenApiResources {
    private static final String CONTENT_POLICY = "default-src 'none'; style-src 'unsafe-inline';"
            + " script-src 'unsafe-inline'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final List<HttpResource> described;
    private final WriteSchemaConstraints constraints;
    private final OpenApiSecurityCustomizer access;
    private final ETaggedStaticResponse page = new ETaggedStaticResponse(
            ETaggedStaticResponse.load("docs.html"),
            Map.of("Content-Type", "text/html; charset=utf-8", "Content-Security-Policy", CONTENT_POLICY));
    private @Nullable Future<ETaggedStaticResponse> document;

    private OpenApiResources(
            ResourceRouter resources, WriteSchemaConstraints constraints, OpenApiSecurityCustomizer access) {
        resources.add(HttpResource.at("/openapi.json").readByAnyone(this::sendDocument));
        resources.add(HttpResource.at("/docs").readByAnyone(page::respondAsPage));
        this.described = resources.all();
        this.constraints = constraints;
        this.access = access;
    }

    /**
     * Adds both resources. Must be called last, because the document describes the resources that exist at that time.
     */
    public static void addTo(
            ResourceRouter resources, WriteSchemaConstraints constraints, OpenApiSecurityCustomizer access) {
        new OpenApiResources(resources, constraints, access);
    }

    private void sendDocument(RoutingContext context) {
        if (document == null || document.failed()) {
            document = Workers.RENDER.call(context.vertx(), this::render);
        }
        // Unlike onSuccess, map passes on the exception of a failed precondition.
        document.map(rendered -> {
                    rendered.respond(context);
                    return rendered;
                })
                .onFailure(FailureResponder.to(context));
    }

    private ETaggedStaticResponse render() {
        JsonObject template = new JsonObject(ETaggedStaticResponse.load("openapi.json"));
        JsonObject customized = new OpenApiTemplateCustomizer(template, constraints, access).limitedTo(described);
        return new ETaggedStaticResponse(customized.toBuffer(), Map.of("Content-Type", AcceptHeaderCheck.JSON));
    }
}
