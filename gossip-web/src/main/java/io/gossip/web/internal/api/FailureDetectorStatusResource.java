/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.internal.json.NodeStatusJsonWriter;
import io.gossip.web.internal.cluster.CachedNodeQuery;
import io.gossip.web.internal.rendering.CoalescingRenderer;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.rendering.Utf8JsonWriter;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;

/**
 * Serves the failure detector's values for each member, which are not part of the snapshot, at
 * {@code GET /api/v1/vitals}. Requests that arrive close together share one query of the node and one rendering.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class FailureDetectorStatusResource {
    private final CachedNodeQuery<NodeStatus> statuses;
    private final CoalescingRenderer<NodeStatus, Buffer> vitals;

    public FailureDetectorStatusResource(Vertx vertx, CachedNodeQuery<NodeStatus> statuses) {
        this.statuses = statuses;
        vitals = new CoalescingRenderer<>(vertx, FailureDetectorStatusResource::render);
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json("/api/v1/vitals").read(this::respond));
    }

    private void respond(RoutingContext context) {
        RequestParameters.of(context);
        statuses.get()
                .compose(vitals::of)
                .onComplete(body -> UncachedJsonResponder.send(context, body), FailureResponder.to(context));
    }

    private static Buffer render(NodeStatus status) {
        return Buffer.buffer(
                Utf8JsonWriter.bytes(NodeStatusJsonWriter.header(status.sequence(), status.clusterId(), status.self())
                        .put("members", NodeStatusJsonWriter.vitals(status.vitals()))));
    }
}
