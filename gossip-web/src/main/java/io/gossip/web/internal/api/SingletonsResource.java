/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.transport.group.SingletonStatus;
import io.gossip.web.internal.cluster.CachedNodeQuery;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/**
 * {@code GET /api/v1/singletons}: the member that runs each cluster singleton.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class SingletonsResource {
    private final CachedNodeQuery<List<SingletonStatus>> statuses;

    public SingletonsResource(CachedNodeQuery<List<SingletonStatus>> statuses) {
        this.statuses = statuses;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json("/api/v1/singletons").read(this::show));
    }

    private void show(RoutingContext context) {
        RequestParameters.of(context);
        statuses.get()
                .map(all -> JsonObject.of(
                        "singletons",
                        new JsonArray(all.stream().map(SingletonsResource::json).toList())))
                .onComplete(body -> UncachedJsonResponder.send(context, body), FailureResponder.to(context));
    }

    private static JsonObject json(SingletonStatus status) {
        return new JsonObject()
                .put("name", status.name())
                .put("owner", status.owner())
                .put("token", status.owner() == null ? null : Long.valueOf(status.token()))
                .put("candidates", new JsonArray(status.candidates()))
                .put("failed", new JsonArray(status.failed()));
    }
}
