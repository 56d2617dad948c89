/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.vertx.core.json.JsonObject;

/**
 * A rendered JSON response that can be sent to any number of clients.
 *
 * @param tag the entity tag
 * @param body the encoded JSON
 */
public record RenderedJsonDocument(EntityTag tag, SharedResponseChunks body) {
    public static RenderedJsonDocument of(EntityTag tag, JsonObject json) {
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        target.append(Utf8JsonWriter.bytes(json));
        return new RenderedJsonDocument(tag, target.finish());
    }
}
