/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.json;

import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.MemberVitals;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.Readiness;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes the parts of a node's status as JSON. */
public final class NodeStatusJsonWriter {
    private NodeStatusJsonWriter() {}

    /** Writes the fields that identify the node and the sequence number. */
    public static JsonObject header(long sequence, String clusterId, NodeIdentity self) {
        return new JsonObject()
                .put("sequence", JsonFieldCodec.unsigned(sequence))
                .put("cluster_id", clusterId)
                .put("self", JsonFieldCodec.identity(self));
    }

    public static JsonArray vitals(List<MemberVitals> vitals) {
        return new JsonArray(vitals.stream().map(NodeStatusJsonWriter::write).toList());
    }

    public static JsonObject health(Enum<?> state, Optional<String> lastError) {
        return new JsonObject().put("state", JsonFieldCodec.enumName(state)).put("last_error", lastError.orElse(null));
    }

    public static JsonObject write(EngineStats.Members members) {
        return new JsonObject()
                .put("live", members.live())
                .put("dead", members.dead())
                .put("left", members.left());
    }

    public static JsonObject write(Readiness readiness) {
        return new JsonObject().put("ready", readiness.ready()).put("reason", readiness.reason());
    }

    private static JsonObject write(MemberVitals member) {
        JsonObject json = new JsonObject()
                .put("id", JsonFieldCodec.identity(member.identity()))
                .put("state", JsonFieldCodec.enumName(member.state()))
                .put("phi", finite(member.phi()))
                .put("silence_ms", millis(member.silenceNanos()))
                .put("detection_timeout_ms", millis(member.detectionTimeoutNanos()))
                .put("removed_in_ms", millis(member.removedInNanos()))
                .put("heartbeat", JsonFieldCodec.unsigned(member.heartbeat()));
        member.notBelieved().ifPresent(why -> json.put("not_believed", why));
        return json;
    }

    // JSON cannot represent infinity.
    private static @Nullable Double finite(OptionalDouble value) {
        return value.isPresent() && Double.isFinite(value.getAsDouble()) ? value.getAsDouble() : null;
    }

    private static @Nullable Long millis(OptionalLong nanos) {
        return nanos.isPresent() ? TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong()) : null;
    }
}
