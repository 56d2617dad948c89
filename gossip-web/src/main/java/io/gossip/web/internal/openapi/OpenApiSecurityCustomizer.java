/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.openapi;

import io.gossip.web.internal.routing.AccessLevel;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Set;

/**
 * Adds the authentication requirements to the OpenAPI document.
 *
 * @param tokens the access levels that require a bearer token
 */
public record OpenApiSecurityCustomizer(Set<AccessLevel> tokens) {
    private static final String SCHEME = "bearer";

    /** Declares the bearer scheme if tokens are required, and otherwise removes the 401 response. */
    void describeIn(JsonObject document) {
        JsonObject components = document.getJsonObject("components");
        if (tokens.isEmpty()) {
            components.getJsonObject("responses").remove("Unauthorized");
            return;
        }
        JsonObject scheme = new JsonObject()
                .put("type", "http")
                .put("scheme", SCHEME)
                .put(
                        "description",
                        "One of the tokens that are configured on the node. The role 'write' includes the role 'read'.");
        components.put("securitySchemes", new JsonObject().put(SCHEME, scheme));
    }

    /** Declares the role that an operation requires, and its 401 and 403 responses. */
    void describe(JsonObject operation, AccessLevel requiredAccess) {
        JsonObject responses = operation.getJsonObject("responses");
        if (requiredAccess != AccessLevel.ANYONE) {
            responses.put("403", response("Forbidden"));
        }
        if (tokens.isEmpty()) {
            return;
        }
        JsonArray security = new JsonArray();
        if (tokens.contains(requiredAccess)) {
            String role = requiredAccess.name().toLowerCase(Locale.ROOT);
            security.add(new JsonObject().put(SCHEME, new JsonArray().add(role)));
            responses.put("401", response("Unauthorized"));
        }
        operation.put("security", security);
    }

    private static JsonObject response(String name) {
        return new JsonObject().put("$ref", "#/components/responses/" + name);
    }
}
