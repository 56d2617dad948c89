/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import com.fasterxml.jackson.annotation.JsonValue;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The reply to the request {@code members}. Its JSON form is {@code {"sequence","cluster_id","members":[…]}}.
 *
 * @param sequence the sequence number of the last publication that the list includes
 * @param clusterId the id of the cluster
 * @param members all members in identity order, including those that are dead or have left
 */
public record MemberList(long sequence, String clusterId, List<MemberSummary> members) {
    public MemberList {
        members = List.copyOf(members);
    }

    /** {@return the reply as JSON} */
    @JsonValue
    public JsonObject toJson() {
        JsonArray array = new JsonArray();
        members.forEach(member -> array.add(member.toJson()));
        return new JsonObject()
                .put("sequence", JsonFieldCodec.unsigned(sequence))
                .put("cluster_id", clusterId)
                .put("members", array);
    }

    /**
     * Parses the format of {@link #toJson()}.
     *
     * @throws IllegalArgumentException if a field is missing or malformed
     */
    public static MemberList fromJson(JsonObject json) {
        return new MemberList(
                JsonFieldCodec.unsigned(json, "sequence"),
                JsonFieldCodec.text(json, "cluster_id"),
                JsonFieldCodec.array(json, "members", MemberSummary::fromJson));
    }
}
