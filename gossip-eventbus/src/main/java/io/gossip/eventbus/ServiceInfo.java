/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * The service that a member offers. It is stored in the member's key {@value #KEY} as
 * {@code {"type","sharded","shard","host"}}.
 *
 * @param type the service type; see {@link GossipOptions#setServiceTypes}
 * @param sharded whether services of this type are split into shards
 * @param shard 0 or greater; 0 for a type that is not sharded. For an offer of {@linkplain ServiceRegistry#shards several shards}, it is
 *     the first
 * @param host the address of the service as {@code host:port}, with a host name or an IP address (IPv6 in brackets)
 */
public record ServiceInfo(String type, boolean sharded, long shard, String host) {
    /** The key under which a member publishes its service. */
    public static final String KEY = "service";

    /** {@return the service as JSON} */
    public JsonObject toJson() {
        return new JsonObject()
                .put("type", type)
                .put("sharded", sharded)
                .put("shard", JsonFieldCodec.unsigned(shard))
                .put("host", host);
    }

    /**
     * Parses the value of the key {@value #KEY}. Other members can write any value, so this never throws.
     *
     * @return the service, or empty if the value does not describe one
     */
    public static Optional<ServiceInfo> parse(String value) {
        try {
            return Optional.of(fromJson(new JsonObject(value)));
        } catch (DecodeException | IllegalArgumentException foreignValue) {
            return Optional.empty();
        }
    }

    /**
     * Parses the format of {@link #toJson()}.
     *
     * @throws IllegalArgumentException if a field is missing or malformed
     */
    public static ServiceInfo fromJson(JsonObject json) {
        return new ServiceInfo(
                JsonFieldCodec.text(json, "type"),
                JsonFieldCodec.bool(json, "sharded"),
                JsonFieldCodec.unsigned(json, "shard"),
                JsonFieldCodec.text(json, "host"));
    }
}
