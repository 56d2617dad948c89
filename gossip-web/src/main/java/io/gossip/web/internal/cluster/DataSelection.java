/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The data that a request with {@code on=data} selects in one snapshot.
 *
 * @param inputs all that the tag depends on, cheap to compare; selections with equal inputs share one computation
 * @param tag computes the tag
 * @param document renders this or a later state, with the tag of the state that it shows
 * @param isSmall whether the tag is cheap enough for the event loop; otherwise a worker computes it
 */
public record DataSelection(
        List<?> inputs,
        Supplier<EntityTag> tag,
        Supplier<Future<RenderedJsonDocument>> document,
        BooleanSupplier isSmall) {
    /** Selects data of any size. */
    public DataSelection(List<?> inputs, Supplier<EntityTag> tag, Supplier<Future<RenderedJsonDocument>> document) {
        this(inputs, tag, document, () -> false);
    }
}
