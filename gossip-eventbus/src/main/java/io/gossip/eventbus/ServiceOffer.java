/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.eventbus.internal.json.JsonFields;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * The service that a member is configured to offer from its start. As JSON {@code {"type","shard","host"}}.
 *
 * @param type one of the node's {@link ServiceTypes}
 * @param shard 0 or above; 0 for a type that is not sharded
 * @param host where it answers, {@code host:port}; null for where the member serves HTTP, or gossips while it does not
 */
public record ServiceOffer(
        String type, long shard, @Nullable String host) {
    /** {@return the offer as JSON, without a host if it has none} */
    public JsonObject toJson() {
        JsonObject json = new JsonObject().put("type", type).put("shard", shard);
        return host == null ? json : json.put("host", host);
    }

    /**
     * Reads what {@link #toJson()} wrote; the shard may be left out.
     *
     * @throws IllegalArgumentException if a field is missing or malformed
     */
    public static ServiceOffer fromJson(JsonObject json) {
        return new ServiceOffer(
                JsonFields.text(json, "type"),
                json.getValue("shard") == null ? 0 : JsonFields.unsigned(json, "shard"),
                json.getValue("host") == null ? null : JsonFields.text(json, "host"));
    }
}
