/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

/**
 * A rendered JSON response that can be sent to any number of clients.
 *
 * @param tag the entity tag
 * @param body the encoded JSON
 */
public record RenderedJsonDocument(EntityTag tag, SharedResponseChunks body) {
    /** Encodes any JSON value. */
    public static RenderedJsonDocument of(EntityTag tag, Object json) {
        ChunkedBodyBuilder target = new ChunkedBodyBuilder();
        target.append(Utf8JsonWriter.bytes(json));
        return new RenderedJsonDocument(tag, target.finish());
    }
}
