/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.sse;

import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.web.internal.rendering.ChunkedBodyBuilder;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.gossip.web.internal.rendering.Utf8JsonWriter;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;

/** Encodes Server-Sent Events. The data of an event is always a single line of JSON. */
final class SseEventEncoder {
    private SseEventEncoder() {}

    /** Encodes a publication with its time, in milliseconds since the epoch. */
    static SharedResponseChunks of(long generation, ClusterPublication publication, long timeMillis) {
        return event(
                publication instanceof MembersPublication ? "members" : "keys",
                id(generation, publication.sequence()),
                publication.toJson().put("time_ms", timeMillis));
    }

    /** Encodes the notification that events may be missing. */
    static SharedResponseChunks reset(long generation, long sequence, String reason) {
        return event(
                "reset",
                id(generation, sequence),
                new JsonObject()
                        .put("sequence", JsonFieldCodec.unsigned(sequence))
                        .put("reason", reason));
    }

    /** Encodes the last event of a stream. It has no id, so the client can resume from the event before it. */
    static SharedResponseChunks end(String reason) {
        return event("end", "", new JsonObject().put("reason", reason));
    }

    /** Returns the preamble of a stream. It is not an event, but it gives the client an id to resume from. */
    static String preamble(long generation, long sequence) {
        return "retry: 1000\n" + id(generation, sequence) + "\n";
    }

    private static String id(long generation, long sequence) {
        return "id: " + Long.toUnsignedString(generation) + "-" + Long.toUnsignedString(sequence) + "\n";
    }

    private static SharedResponseChunks event(String name, String id, JsonObject data) {
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        target.append(("event: " + name + "\n" + id + "data: ").getBytes(StandardCharsets.US_ASCII));
        target.append(Utf8JsonWriter.bytes(data));
        target.append("\n\n".getBytes(StandardCharsets.US_ASCII));
        return target.finish();
    }
}
