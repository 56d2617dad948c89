/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.picture;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.json.NodeStatusJsonWriter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;

/** Writes a cluster snapshot as JSON. */
public final class SnapshotJsonWriter {
    private SnapshotJsonWriter() {}

    public static JsonObject write(ClusterPicture picture) {
        JsonArray members = new JsonArray();
        picture.members().forEach(member -> members.add(write(member)));
        return header(picture).put("members", members);
    }

    /** Writes all fields except the members. */
    public static JsonObject header(ClusterPicture picture) {
        JsonArray seeds = new JsonArray();
        picture.seedAddresses().forEach(seed -> seeds.add(seed.toString()));
        return NodeStatusJsonWriter.header(picture.sequence(), picture.clusterId(), picture.self())
                .put("seed_addrs", seeds)
                .put("required_keys", new JsonArray(picture.requiredKeys()));
    }

    private static JsonObject write(MemberPicture member) {
        JsonArray entries = new JsonArray();
        member.entries().forEach(entry -> entries.add(JsonFieldCodec.entry(entry)));
        return header(member).put("entries", entries);
    }

    /** Writes all fields except the entries. */
    public static JsonObject header(MemberPicture member) {
        JsonObject json = new JsonObject()
                .put("id", JsonFieldCodec.identity(member.identity()))
                .put("state", JsonFieldCodec.enumName(member.state()))
                .put("since_ms", member.since().map(Instant::toEpochMilli).orElse(null))
                .put("heartbeat", JsonFieldCodec.unsigned(member.heartbeat()))
                .put("max_version", JsonFieldCodec.unsigned(member.maxVersion()))
                .put("last_gc_version", JsonFieldCodec.unsigned(member.lastGcVersion()));
        return member.isPaused() ? json.put("paused", true).put("overdue", member.isOverdue()) : json;
    }
}
