/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import com.fasterxml.jackson.annotation.JsonValue;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * A publication of membership changes. Apply the lists in the order in which they are declared. A member is in several
 * lists only if its changes happened in that order: it can join and become live in one publication, but it cannot die
 * and become live again.
 *
 * <p>A publication without changes means that a {@linkplain MemberPicture#isPaused pause} has changed, which the snapshot shows.
 *
 * <p>A live member is always reported as dead or left before it is removed. A new member also reports members that left
 * before it joined, so {@code left} can list a member that {@code alive} never did. A departed member can be removed
 * early, to make room for others.
 *
 * <p>A redeployed verticle starts again at sequence 1, with the members that it knows. Unlike a {@link ClusterView}, a
 * plain consumer is not told which members have gone meanwhile, so it should use {@code liveNodes}.
 *
 * @param sequence the sequence number, which counts membership and key publications together
 * @param clusterId the id of the cluster
 * @param joined the members that are listed for the first time, initially as dead and without keys
 * @param alive the members that became live, for the first time or again
 * @param dead the members that are considered failed, or have a newer live generation
 * @param left the members that left gracefully
 * @param removed the members that are no longer listed
 * @param liveNodes all live members after the change, including the local one, in identity order
 */
public record MembersPublication(
        long sequence,
        String clusterId,
        List<NodeIdentity> joined,
        List<NodeIdentity> alive,
        List<NodeIdentity> dead,
        List<NodeIdentity> left,
        List<NodeIdentity> removed,
        List<NodeIdentity> liveNodes)
        implements ClusterPublication {
    public MembersPublication {
        joined = List.copyOf(joined);
        alive = List.copyOf(alive);
        dead = List.copyOf(dead);
        left = List.copyOf(left);
        removed = List.copyOf(removed);
        liveNodes = List.copyOf(liveNodes);
    }

    @Override
    @JsonValue
    public JsonObject toJson() {
        return new JsonObject()
                .put("sequence", JsonFieldCodec.unsigned(sequence))
                .put("cluster_id", clusterId)
                .put("joined", JsonFieldCodec.identities(joined))
                .put("alive", JsonFieldCodec.identities(alive))
                .put("dead", JsonFieldCodec.identities(dead))
                .put("left", JsonFieldCodec.identities(left))
                .put("removed", JsonFieldCodec.identities(removed))
                .put("live_nodes", JsonFieldCodec.identities(liveNodes));
    }

    /**
     * Parses the format of {@link #toJson()}.
     *
     * @throws IllegalArgumentException if a field is missing or malformed
     */
    public static MembersPublication fromJson(JsonObject json) {
        return new MembersPublication(
                JsonFieldCodec.unsigned(json, "sequence"),
                JsonFieldCodec.text(json, "cluster_id"),
                JsonFieldCodec.array(json, "joined", JsonFieldCodec::identity),
                JsonFieldCodec.array(json, "alive", JsonFieldCodec::identity),
                JsonFieldCodec.array(json, "dead", JsonFieldCodec::identity),
                JsonFieldCodec.array(json, "left", JsonFieldCodec::identity),
                JsonFieldCodec.array(json, "removed", JsonFieldCodec::identity),
                JsonFieldCodec.array(json, "live_nodes", JsonFieldCodec::identity));
    }
}
