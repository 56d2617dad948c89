/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.json.JsonFields;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One listed member without its keys. As JSON {@code {"id":ID,"state","service","keys","max_version","last_gc_version"}}
 * with the state in lower case.
 *
 * @param identity who it is
 * @param state what the answering node thinks of it
 * @param service the service it offers; null if none, or if its key holds something else
 * @param keys how many keys it shows, reserved ones not counted
 * @param maxVersion unsigned
 * @param lastGcVersion unsigned
 */
public record MemberSummary(
        NodeIdentity identity,
        MemberState state,
        @Nullable ServiceInfo service,
        int keys,
        long maxVersion,
        long lastGcVersion) {
    /** {@return the summary as JSON} */
    public JsonObject toJson() {
        return new JsonObject()
                .put("id", JsonFields.identity(identity))
                .put("state", JsonFields.enumName(state))
                .put("service", service == null ? null : service.toJson())
                .put("keys", keys)
                .put("max_version", JsonFields.unsigned(maxVersion))
                .put("last_gc_version", JsonFields.unsigned(lastGcVersion));
    }

    /**
     * Reads what {@link #toJson()} wrote.
     *
     * @throws IllegalArgumentException if a field is missing or malformed
     */
    public static MemberSummary fromJson(JsonObject json) {
        return new MemberSummary(
                JsonFields.identity(JsonFields.object(json, "id")),
                MemberState.valueOf(JsonFields.text(json, "state").toUpperCase(Locale.ROOT)),
                json.getValue("service") == null ? null : ServiceInfo.fromJson(JsonFields.object(json, "service")),
                (int) JsonFields.unsigned(json, "keys"),
                JsonFields.unsigned(json, "max_version"),
                JsonFields.unsigned(json, "last_gc_version"));
    }
}
