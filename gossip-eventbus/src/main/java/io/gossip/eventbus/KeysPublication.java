/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.internal.json.JsonFields;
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
    public JsonObject toJson() {
        return new JsonObject()
                .put("sequence", JsonFields.unsigned(sequence))
                .put("cluster_id", clusterId)
                .put("node", JsonFields.identity(node))
                .put("reset", reset)
                .put("max_version", JsonFields.unsigned(maxVersion))
                .put("last_gc_version", JsonFields.unsigned(lastGcVersion))
                .put(
                        "changes",
                        new JsonArray(changes.stream().map(JsonFields::change).toList()));
    }

    /**
     * Parses the format of {@link #toJson()}.
     *
     * @throws IllegalArgumentException if a field is missing or malformed
     */
    public static KeysPublication fromJson(JsonObject json) {
        return new KeysPublication(
                JsonFields.unsigned(json, "sequence"),
                JsonFields.text(json, "cluster_id"),
                JsonFields.identity(JsonFields.object(json, "node")),
                JsonFields.bool(json, "reset"),
                JsonFields.unsigned(json, "max_version"),
                JsonFields.unsigned(json, "last_gc_version"),
                JsonFields.array(json, "changes", JsonFields::change));
    }
}
