/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.vertx.core.json.JsonObject;

/**
 * One representation, ready to be sent to any number of readers.
 *
 * @param tag its entity tag
 * @param body its JSON
 */
public record Document(EntityTag tag, Chunks body) {
    public static Document of(EntityTag tag, JsonObject json) {
        ChunkedBytes target = new ChunkedBytes();
        target.append(JsonText.bytes(json));
        return new Document(tag, target.finish());
    }
}
