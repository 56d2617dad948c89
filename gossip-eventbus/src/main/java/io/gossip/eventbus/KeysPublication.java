/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import com.fasterxml.jackson.annotation.JsonValue;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * A publication of all changes that one protocol step made to the keys of one member.
 *
 * @param sequence the sequence number, which counts membership and key publications together
 * @param clusterId the id of the cluster
 * @param node the owner of the keys
 * @param reset whether to discard all keys of the member before applying the changes
 * @param maxVersion the member's max version after the step, unsigned
 * @param lastGcVersion the member's last GC version after the step, unsigned
 * @param changes the changes in version order; empty if only the versions changed
 */
public record KeysPublication(
        long sequence,
        String clusterId,
        NodeIdentity node,
        boolean reset,
        long maxVersion,
        long lastGcVersion,
        List<KeyChange> changes)
        implements ClusterPublication {
    public KeysPublication {
        changes = List.copyOf(changes);
    }

    @Override
    @JsonValue
    public JsonObject toJson() {
        return new JsonObject()
                .put("sequence", JsonFieldCodec.unsigned(sequence))
                .put("cluster_id", clusterId)
                .put("node", JsonFieldCodec.identity(node))
                .put("reset", reset)
                .put("max_version", JsonFieldCodec.unsigned(maxVersion))
                .put("last_gc_version", JsonFieldCodec.unsigned(lastGcVersion))
                .put(
                        "changes",
                        new JsonArray(
                                changes.stream().map(JsonFieldCodec::change).toList()));
    }

    /**
     * Parses the format of {@link #toJson()}.
     *
     * @throws IllegalArgumentException if a field is missing or malformed
     */
    public static KeysPublication fromJson(JsonObject json) {
        return new KeysPublication(
                JsonFieldCodec.unsigned(json, "sequence"),
                JsonFieldCodec.text(json, "cluster_id"),
                JsonFieldCodec.identity(JsonFieldCodec.object(json, "node")),
                JsonFieldCodec.bool(json, "reset"),
                JsonFieldCodec.unsigned(json, "max_version"),
                JsonFieldCodec.unsigned(json, "last_gc_version"),
                JsonFieldCodec.array(json, "changes", JsonFieldCodec::change));
    }
}
