/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.engine.WriteResult;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/**
 * The result of a write to the local member's keys. Its JSON form is {@code {"version","outcome"}}, with the outcome in
 * lower case.
 *
 * @param version the key's version after the write, unsigned; 0 if the key is absent
 * @param outcome the effect of the write
 */
public record WriteReply(long version, WriteResult.Outcome outcome) {
    /** {@return the reply as JSON} */
    public JsonObject toJson() {
        return new JsonObject()
                .put("version", JsonFieldCodec.unsigned(version))
                .put("outcome", JsonFieldCodec.enumName(outcome));
    }

    /**
     * Parses the format of {@link #toJson()}.
     *
     * @throws IllegalArgumentException if a field is missing or malformed
     */
    public static WriteReply fromJson(JsonObject json) {
        String outcome = JsonFieldCodec.text(json, "outcome").toUpperCase(Locale.ROOT);
        return new WriteReply(JsonFieldCodec.unsigned(json, "version"), WriteResult.Outcome.valueOf(outcome));
    }
}
