/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.openapi;

import io.gossip.core.engine.Profile;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.internal.lifecycle.ServiceTypes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The node's constraints on writes, for the schemas of the OpenAPI document.
 *
 * <p>Keys and values have no {@code maxLength}, because the limit applies to their combined size in UTF-8 bytes. Using
 * that limit would accept invalid multi-byte text, and using a quarter of it would reject valid text. An extension
 * field states the limit instead, and larger entries get status 413.
 *
 * @param types the allowed service types
 * @param profile the profile, which determines the allowed keys
 * @param maxEntryBytes the maximum combined size of a key and its value, in UTF-8 bytes
 * @param maxDatagramBytes the maximum size of the node's datagrams
 */
public record WriteSchemaConstraints(ServiceTypes types, Profile profile, int maxEntryBytes, int maxDatagramBytes) {
    private static final String MAX_ENTRY_BYTES = "x-max-entry-bytes"; // JSON Schema cannot limit bytes or sums

    /** Returns the constraints of a node with the given options. */
    public static WriteSchemaConstraints of(GossipOptions options) {
        return new WriteSchemaConstraints(
                ServiceTypes.KNOWN.with(options.getServiceTypes()),
                options.getNode().getProfile(),
                options.getNode().getMaxEntryBytes(),
                options.getNode().getMaxDatagramBytes());
    }

    /** Replaces the default constraints in the OpenAPI document with these. */
    void describeIn(JsonObject document) {
        JsonObject components = document.getJsonObject("components");
        JsonObject schemas = components.getJsonObject("schemas");
        JsonObject key = schemas.getJsonObject("OwnKey").put(MAX_ENTRY_BYTES, maxEntryBytes);
        if (profile == Profile.JVM) {
            key.remove("pattern");
        }
        schemas.getJsonObject("NewValue").put(MAX_ENTRY_BYTES, maxEntryBytes);
        JsonObject parameters = components.getJsonObject("parameters");
        parameters
                .getJsonObject("ServiceType")
                .getJsonObject("schema")
                .put("enum", new JsonArray(List.copyOf(types.names())));
        String unsharded =
                types.names().stream().filter(name -> !isSharded(name)).collect(Collectors.joining(", "));
        parameters
                .getJsonObject("Shard")
                .put(
                        "description",
                        "The shard. Defaults to 0, and must be 0 for types without shards (" + unsharded + ").");
    }

    private boolean isSharded(String type) {
        return types.service(type, 0, "127.0.0.1:0").sharded();
    }
}
