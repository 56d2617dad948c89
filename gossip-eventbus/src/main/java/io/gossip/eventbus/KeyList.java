/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import com.fasterxml.jackson.annotation.JsonValue;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The reply to the requests {@code get} (one key) and {@code keys}. Its JSON form is
 * {@code {"node":ID,"keys":[{"key","value","version","status"}…]}}.
 *
 * @param node the owner of the keys
 * @param keys the entries that are not deleted, in UTF-8 order of their keys
 */
public record KeyList(NodeIdentity node, List<KeyMutation> keys) {
    public KeyList {
        keys = List.copyOf(keys);
    }

    /** {@return the reply as JSON} */
    @JsonValue
    public JsonObject toJson() {
        JsonArray array = new JsonArray();
        keys.forEach(entry -> array.add(JsonFieldCodec.entry(entry)));
        return new JsonObject().put("node", JsonFieldCodec.identity(node)).put("keys", array);
    }

    /**
     * Parses the format of {@link #toJson()}.
     *
     * @throws IllegalArgumentException if a field is missing or malformed
     */
    public static KeyList fromJson(JsonObject json) {
        return new KeyList(
                JsonFieldCodec.identity(JsonFieldCodec.object(json, "node")),
                JsonFieldCodec.array(json, "keys", JsonFieldCodec::entry));
    }
}
