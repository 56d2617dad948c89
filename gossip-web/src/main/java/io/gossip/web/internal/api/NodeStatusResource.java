/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.engine.EngineCounter;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.json.NodeStatusJsonWriter;
import io.gossip.transport.TransportHealth;
import io.gossip.transport.store.StoreHealth;
import io.gossip.web.internal.cluster.CachedNodeQuery;
import io.gossip.web.internal.cluster.LocalNodeViewTracker;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.function.LongSupplier;

/**
 * Serves the node's status, which is not part of the snapshot, at {@code GET /api/v1/node}. Requests that arrive close
 * together share one query of the node.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class NodeStatusResource {
    private final CachedNodeQuery<NodeStatus> statuses;
    private final LocalNodeViewTracker cluster;
    private final int maxDatagramBytes;
    private final LongSupplier wallClockMillis;

    public NodeStatusResource(
            CachedNodeQuery<NodeStatus> statuses,
            LocalNodeViewTracker cluster,
            int maxDatagramBytes,
            LongSupplier wallClockMillis) {
        this.statuses = statuses;
        this.cluster = cluster;
        this.maxDatagramBytes = maxDatagramBytes;
        this.wallClockMillis = wallClockMillis;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json("/api/v1/node").read(this::respond));
    }

    private void respond(RoutingContext context) {
        RequestParameters.of(context);
        statuses.get()
                .map(this::render)
                .onComplete(body -> UncachedJsonResponder.send(context, body), FailureResponder.to(context));
    }

    private JsonObject render(NodeStatus status) {
        EngineStats stats = status.stats();
        TransportHealth transport = status.transport();
        StoreHealth store = status.store();
        return NodeStatusJsonWriter.header(status.sequence(), status.clusterId(), status.self())
                .put("time_ms", wallClockMillis.getAsLong())
                .put("protocol_version", JsonFieldCodec.enumName(status.protocolVersion()))
                .put(
                        "transport",
                        NodeStatusJsonWriter.health(transport.state(), transport.lastError())
                                .put("send_failures", transport.sendFailures()))
                .put(
                        "store",
                        NodeStatusJsonWriter.health(store.state(), store.lastError())
                                .put("failures", store.failures()))
                .put("readiness", NodeStatusJsonWriter.write(status.readiness()))
                .put(
                        "seed_nodes",
                        new JsonArray(status.seedAddresses().stream()
                                .map(GossipAddress::toString)
                                .toList()))
                .put(
                        "digest",
                        new JsonObject()
                                .put("bytes", stats.digestBytes())
                                .put("limit", maxDatagramBytes)
                                .put("partial", stats.count(EngineCounter.DIGESTS_PARTIAL)))
                .put("rounds", stats.rounds())
                .put("bad_clusters", stats.count(EngineCounter.BAD_CLUSTERS))
                .put("bad_cluster_answers", badClusterResponses(stats))
                .put("answered", stats.answered())
                .put("superseded", stats.superseded())
                .mergeIn(ownRole(cluster));
    }

    /** {@return the field {@code role} of this member as the member list has it, or no field} */
    static JsonObject ownRole(LocalNodeViewTracker cluster) {
        return cluster.self()
                .flatMap(MemberSummaryRenderer::role)
                .map(role -> JsonObject.of("role", role))
                .orElseGet(JsonObject::new);
    }

    static long badClusterResponses(EngineStats stats) {
        EngineStats.Traffic rejections = stats.received().get(EngineStats.DatagramType.BAD_CLUSTER);
        return rejections == null ? 0 : rejections.datagrams();
    }
}
