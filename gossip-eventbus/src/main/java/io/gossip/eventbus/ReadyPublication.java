/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import com.fasterxml.jackson.annotation.JsonValue;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.internal.index.ImmutableSortedMemberTable;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * A change of the ready members, which {@code gossip.ready} and {@link ClusterView#onReady} report. It is the difference between
 * two states, and names at least one member. Apply {@code removed} before {@code added}. Each list is in identity order.
 *
 * <p>A member is <b>added</b> when it {@linkplain ClusterPicture#isReady is ready} and its keys have arrived, which includes the keys
 * with which its node started. A Rust member does not tell where those end, so some of them may follow as an update. So may a key that
 * its owner has changed since its start, and the initial keys of a {@link GossipVerticle} on a node that was already running.
 *
 * <p>It is <b>updated</b> when the value of one of its keys, its listed offers or its {@linkplain MemberPicture#isPaused pause} changes.
 * Heartbeats, other reserved keys and writes of an equal value cause no publication. While its keys are fetched again after a
 * reset, it keeps its last ones.
 *
 * <p>It is <b>removed</b> when it is no longer ready, or a higher generation of its node id is live. So no two members have the same node
 * id, and a restart removes the old one before it adds the new one.
 *
 * <p>A consumer of {@code gossip.ready} gets the changes from its registration on, so one that registers after the member has started
 * must use {@code members}. The first publication of a redeployed verticle removes all former members, and adds all current ones.
 *
 * @param clusterId the id of the cluster
 * @param added the members that have become ready, for the first time or again
 * @param updated the members that have changed, with all their keys
 * @param removed the members that are no longer ready, with the keys that they had before
 * @param members all ready members after the change, including the local one if it is ready
 */
public record ReadyPublication(
        String clusterId,
        List<MemberPicture> added,
        List<MemberPicture> updated,
        List<MemberPicture> removed,
        List<MemberPicture> members) {
    public ReadyPublication {
        added = List.copyOf(added);
        updated = List.copyOf(updated);
        removed = List.copyOf(removed);
        members = members instanceof ImmutableSortedMemberTable ? members : List.copyOf(members);
    }

    /**
     * Returns the publication as {@code {"cluster_id","added":[M…],"updated":[M…],"removed":[M…],"members":[ID…]}}, where M is
     * {@code {"id":ID,"paused","values":{KEY:VALUE…}}}. The values are the member's own keys, and the reserved keys of its offers.
     * Unchanged members appear only with their ids, so the publication cannot be parsed back.
     */
    @JsonValue
    public JsonObject toJson() {
        return new JsonObject()
                .put("cluster_id", clusterId)
                .put("added", json(added))
                .put("updated", json(updated))
                .put("removed", json(removed))
                .put(
                        "members",
                        JsonFieldCodec.identities(
                                members.stream().map(MemberPicture::identity).toList()));
    }

    private static JsonArray json(List<MemberPicture> members) {
        JsonArray json = new JsonArray();
        for (MemberPicture member : members) {
            JsonObject values = new JsonObject();
            member.values("").forEach(values::put);
            member.values(ReservedKeys.OFFERS).forEach(values::put);
            json.add(JsonObject.of(
                    "id", JsonFieldCodec.identity(member.identity()), "paused", member.isPaused(), "values", values));
        }
        return json;
    }
}
