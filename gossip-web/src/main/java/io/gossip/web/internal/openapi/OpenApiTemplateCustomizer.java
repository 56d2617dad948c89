/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.openapi;

import io.gossip.web.internal.routing.HttpResource;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Customizes the OpenAPI template in {@code openapi.json} for one node. It derives HEAD from GET, adds OPTIONS and the
 * responses to oversized requests everywhere, removes disabled operations, and fills in the node's constraints and
 * authentication requirements.
 *
 * <p>Generated clients must compile and parse every response. Therefore unsigned numbers are declared as {@code int64},
 * although the largest do not fit, and {@code /update_service} has three plain parameters, although only sharded
 * services have shards. Every object of a response declares {@code "additionalProperties": true}: without it, a
 * generated Java client throws at a field that a later release adds.
 */
final class OpenApiTemplateCustomizer {
    private static final Map<String, String> COMMON_ERRORS = Map.of("414", "UriTooLong", "431", "HeadersTooLarge");

    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");

    private final JsonObject template;
    private final OpenApiSecurityCustomizer access;

    /**
     * Creates a customizer for a node.
     *
     * @param template the content of {@code openapi.json}, which is copied
     * @param constraints the node's constraints on writes
     * @param access the authentication requirements
     */
    OpenApiTemplateCustomizer(
            JsonObject template, WriteSchemaConstraints constraints, OpenApiSecurityCustomizer access) {
        this.template = template.copy();
        this.access = access;
        constraints.describeIn(this.template);
        access.describeIn(this.template);
    }

    /** Returns the document, restricted to the given resources. */
    JsonObject limitedTo(List<HttpResource> resources) {
        Map<String, HttpResource> byPath = resources.stream()
                .collect(Collectors.toMap(resource -> resource.path().text(), resource -> resource));
        JsonObject paths = template.getJsonObject("paths");
        for (String path : List.copyOf(paths.fieldNames())) {
            HttpResource resource = byPath.get(path);
            if (resource == null || resource.methods().isEmpty()) {
                paths.remove(path);
            } else {
                complete(path, paths.getJsonObject(path), resource);
            }
        }
        String remaining = paths.encode(); // an unused link may name an operation that was removed
        template.getJsonObject("components")
                .getJsonObject("links")
                .fieldNames()
                .removeIf(name -> !remaining.contains("#/components/links/" + name + "\""));
        return template;
    }

    private void complete(String path, JsonObject operations, HttpResource resource) {
        Set<HttpMethod> methods = resource.methods();
        for (String name : List.copyOf(operations.fieldNames())) {
            if (!methods.contains(method(name))) {
                operations.remove(name);
            }
        }
        String anyId = operations.stream()
                .map(operation -> ((JsonObject) operation.getValue()).getString("operationId"))
                .findFirst()
                .orElse("none");
        if (methods.contains(HttpMethod.HEAD)) {
            operations.put("head", head(operations.getJsonObject("get")));
        }
        operations.put("options", options(path, anyId, operations));
        for (String name : operations.fieldNames()) {
            JsonObject operation = operations.getJsonObject(name);
            addCommonErrors(operation);
            access.describe(operation, resource.requiredAccess(method(name)));
        }
    }

    private static HttpMethod method(String name) {
        return HttpMethod.valueOf(name.toUpperCase(Locale.ROOT));
    }

    private static JsonObject head(JsonObject get) {
        JsonObject head = get.copy();
        head.put("operationId", get.getString("operationId") + "Head");
        head.put("summary", get.getString("summary") + " (headers only)");
        JsonObject responses = head.getJsonObject("responses");
        for (String status : responses.fieldNames()) {
            JsonObject response = responses.getJsonObject(status);
            if (status.startsWith("2")) {
                response.remove("content");
                response.remove("links");
            }
        }
        return head;
    }

    private static JsonObject options(String path, String id, JsonObject operations) {
        return new JsonObject()
                .put(
                        "tags",
                        operations.stream()
                                .map(operation -> ((JsonObject) operation.getValue()).getJsonArray("tags"))
                                .findFirst()
                                .orElse(new JsonArray()))
                .put("operationId", id + "Options")
                .put("summary", "List the allowed methods")
                .put("parameters", pathParameters(path))
                .put("responses", new JsonObject().put("204", reference("responses", "Options")));
    }

    // OPTIONS ignores the values of path variables, so any string is valid.
    private static JsonArray pathParameters(String path) {
        JsonArray parameters = new JsonArray();
        Matcher variables = VARIABLE.matcher(path);
        while (variables.find()) {
            parameters.add(new JsonObject()
                    .put("name", variables.group(1))
                    .put("in", "path")
                    .put("required", true)
                    .put("schema", new JsonObject().put("type", "string")));
        }
        return parameters;
    }

    private static void addCommonErrors(JsonObject operation) {
        JsonObject responses = operation.getJsonObject("responses");
        COMMON_ERRORS.forEach((status, name) -> responses.put(status, reference("responses", name)));
    }

    private static JsonObject reference(String kind, String name) {
        return new JsonObject().put("$ref", "#/components/" + kind + "/" + name);
    }
}
