/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.web.internal.rendering.EntityTag;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Computes the tags of {@code on=data} once for each selection and snapshot, however many clients
 * poll it.
 *
 * <p>Workers do that, except for the first few selections of a snapshot if they are small: two changes of thread would
 * take longer than such a tag. It still waits for a later task of this context, so that a burst of changes is read
 * first, and polls skip its snapshots.
 *
 * <p><b>Threads:</b> confined to one context.
 */
final class DataTags {
    private static final int MAX_SELECTIONS = 1_024;
    private static final int MAX_ON_CONTEXT = 8;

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
        Future<EntityTag> tag = byInputs.get(selection.inputs());
        if (tag == null || tag.failed()) {
            tag = compute(selection);
            byInputs.put(selection.inputs(), tag);
        }
        return tag;
    }

    private Future<EntityTag> compute(DataSelection selection) {
        if (byInputs.size() >= MAX_ON_CONTEXT || !selection.isSmall().getAsBoolean()) {
            return Workers.RENDER.call(vertx, selection.tag()::get);
        }
        Promise<Void> later = Promise.promise();
        vertx.runOnContext(nothing -> later.complete());
        return later.future().map(nothing -> selection.tag().get());
    }
}
