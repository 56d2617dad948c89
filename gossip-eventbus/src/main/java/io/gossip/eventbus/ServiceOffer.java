/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * The service that a member is configured to offer from startup. Its JSON form is {@code {"type","shard","host"}}.
 *
 * @param type one of the node's {@linkplain GossipOptions#setServiceTypes service types}
 * @param shard 0 or greater; 0 for a type that is not sharded
 * @param host the address of the service as {@code host:port}. Null selects the member's HTTP address, or its gossip
 *     address while it does not serve HTTP
 */
public record ServiceOffer(
        String type, long shard, @Nullable String host) {
    /** {@return the offer as JSON, which omits a null host} */
    public JsonObject toJson() {
        JsonObject json = new JsonObject().put("type", type).put("shard", shard);
        return host == null ? json : json.put("host", host);
    }

    /**
     * Parses the format of {@link #toJson()}. The shard defaults to 0.
     *
     * @throws IllegalArgumentException if a field is missing or malformed
     */
    public static ServiceOffer fromJson(JsonObject json) {
        return new ServiceOffer(
                JsonFieldCodec.text(json, "type"),
                json.getValue("shard") == null ? 0 : JsonFieldCodec.unsigned(json, "shard"),
                json.getValue("host") == null ? null : JsonFieldCodec.text(json, "host"));
    }
}
