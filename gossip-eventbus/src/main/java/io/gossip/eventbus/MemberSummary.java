/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import com.fasterxml.jackson.annotation.JsonValue;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A summary of one member without its keys. Its JSON form is
 * {@code {"id":ID,"state","service","keys","max_version","last_gc_version"}}, with the state in lower case.
 *
 * @param identity the member's identity
 * @param state the member's state as the local node sees it
 * @param service the member's service, or null if its key {@code service} is absent or does not describe a service
 * @param keys the number of keys, without tombstones and reserved keys
 * @param maxVersion the version of the member's latest known change, unsigned
 * @param lastGcVersion the highest version among its garbage-collected entries, unsigned
 */
public record MemberSummary(
        NodeIdentity identity,
        MemberState state,
        @Nullable ServiceInfo service,
        int keys,
        long maxVersion,
        long lastGcVersion) {
    /** {@return the summary as JSON} */
    @JsonValue
    public JsonObject toJson() {
        return new JsonObject()
                .put("id", JsonFieldCodec.identity(identity))
                .put("state", JsonFieldCodec.enumName(state))
                .put("service", service == null ? null : service.toJson())
                .put("keys", keys)
                .put("max_version", JsonFieldCodec.unsigned(maxVersion))
                .put("last_gc_version", JsonFieldCodec.unsigned(lastGcVersion));
    }

    /**
     * Parses the format of {@link #toJson()}.
     *
     * @throws IllegalArgumentException if a field is missing or malformed
     */
    public static MemberSummary fromJson(JsonObject json) {
        return new MemberSummary(
                JsonFieldCodec.identity(JsonFieldCodec.object(json, "id")),
                MemberState.valueOf(JsonFieldCodec.text(json, "state").toUpperCase(Locale.ROOT)),
                json.getValue("service") == null ? null : ServiceInfo.fromJson(JsonFieldCodec.object(json, "service")),
                (int) JsonFieldCodec.unsigned(json, "keys"),
                JsonFieldCodec.unsigned(json, "max_version"),
                JsonFieldCodec.unsigned(json, "last_gc_version"));
    }
}
