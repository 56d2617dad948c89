/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.openapi;

import io.gossip.core.engine.Profile;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.ServiceTypes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a node lets its own member write, as schemas say it.
 *
 * <p>Keys and values have no {@code maxLength}: what counts is the sum of both in bytes of UTF-8. At that limit a
 * schema would call valid what is refused once a character takes two bytes; at a quarter of it, invalid what the node
 * takes. So the limit stands beside the schema, and more is 413.
 *
 * @param types the services that it may offer
 * @param profile decides which keys it may set
 * @param maxEntryBytes the most that key and value may take together, in bytes of UTF-8
 * @param maxDatagramBytes the most that a datagram of the node may take
 */
public record NodeConstraints(ServiceTypes types, Profile profile, int maxEntryBytes, int maxDatagramBytes) {
    private static final String MAX_ENTRY_BYTES = "x-max-entry-bytes"; // no schema knows of bytes, or of sums

    /** The rules of a node with these options. */
    public static NodeConstraints of(GossipOptions options) {
        return new NodeConstraints(
                ServiceTypes.KNOWN.with(options.getServiceTypes()),
                options.getNode().getProfile(),
                options.getNode().getMaxEntryBytes(),
                options.getNode().getMaxDatagramBytes());
    }

    /** Puts the rules into the OpenAPI document, in place of the ones that were written by hand. */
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
        String whole = types.names().stream().filter(name -> !isSharded(name)).collect(Collectors.joining(", "));
        parameters
                .getJsonObject("Shard")
                .put("description", "Which shard; 0 if left out, and always for types without shards (" + whole + ").");
    }

    private boolean isSharded(String type) {
        return types.service(type, 0, "127.0.0.1:0").sharded();
    }
}
