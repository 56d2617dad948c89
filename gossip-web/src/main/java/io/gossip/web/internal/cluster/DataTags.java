/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.web.internal.rendering.EntityTag;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Computes the tags of {@code on=data} on worker threads, once for each selection and snapshot, however many clients
 * poll it.
 *
 * <p><b>Threads:</b> confined to one context.
 */
final class DataTags {
    private static final int MAX_SELECTIONS = 1_024;

    private final Vertx vertx;
    private final Map<List<?>, Future<EntityTag>> byInputs = new HashMap<>();
    private @Nullable ClusterPicture latest;

    DataTags(Vertx vertx) {
        this.vertx = vertx;
    }

    Future<EntityTag> of(ClusterPicture picture, DataSelection selection) {
        if (!picture.equals(latest) || byInputs.size() > MAX_SELECTIONS) {
            byInputs.clear();
            latest = picture;
        }
        return byInputs.compute(
                selection.inputs(),
                (inputs, known) ->
                        known == null || known.failed() ? Workers.RENDER.call(vertx, selection.tag()::get) : known);
    }
}
