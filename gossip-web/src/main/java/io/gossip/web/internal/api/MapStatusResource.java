/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.common.internal.status.ClusterManagerProblemsJson;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.MapUsage;
import io.gossip.core.internal.text.Utf8;
import io.gossip.web.internal.cluster.CachedNodeQuery;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Comparator;
import java.util.Optional;

/**
 * {@code GET /api/v1/maps}: the size of the cluster manager's eventually consistent maps, and its problems. Only the
 * largest maps are listed, which bounds the response.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class MapStatusResource {
    private static final int MAX_LIMIT = 1_000;
    private static final Comparator<MapUsage> LARGEST_FIRST =
            Comparator.comparingLong(MapUsage::bytes).reversed().thenComparing(MapUsage::name, Utf8::compare);

    private final CachedNodeQuery<Optional<ClusterManagerStatus>> statuses;

    public MapStatusResource(CachedNodeQuery<Optional<ClusterManagerStatus>> statuses) {
        this.statuses = statuses;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json("/api/v1/maps").read(this::show));
    }

    private void show(RoutingContext context) {
        int limit = RequestParameters.of(context, "limit").limit(MAX_LIMIT).orElse(MAX_LIMIT);
        statuses.get()
                .map(found -> found.map(status -> json(status, limit))
                        .orElseGet(() -> JsonObject.of("cluster_manager", false)))
                .onComplete(body -> UncachedJsonResponder.send(context, body), FailureResponder.to(context));
    }

    private static JsonObject json(ClusterManagerStatus status, int limit) {
        JsonArray maps = new JsonArray();
        status.maps().stream()
                .sorted(LARGEST_FIRST)
                .limit(limit)
                .forEach(map ->
                        maps.add(JsonObject.of("name", map.name(), "entries", map.entries(), "bytes", map.bytes())));
        JsonObject timeouts = new JsonObject();
        status.timeouts().forEach((operation, count) -> timeouts.put(operation.label(), count));
        return JsonObject.of("cluster_manager", true)
                .put("up", status.isUp())
                .put("problems", ClusterManagerProblemsJson.problems(status.problems()))
                .put(
                        "entries",
                        status.maps().stream().mapToLong(MapUsage::entries).sum())
                .put("bytes", status.bytes())
                .put("limit_bytes", status.limitBytes())
                .put("maps", maps)
                .put("more", status.maps().size() > limit)
                .put("lagging_members", new JsonArray(status.laggingMembers()))
                .put("rejected_writes", status.rejectedWrites())
                .put("timeouts", timeouts);
    }
}
