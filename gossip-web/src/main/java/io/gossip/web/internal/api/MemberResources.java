/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.event.MemberState;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.picture.PictureInternals;
import io.gossip.web.internal.cluster.ConditionalLongPollHandler;
import io.gossip.web.internal.cluster.DataSelection;
import io.gossip.web.internal.cluster.Interest;
import io.gossip.web.internal.cluster.LocalNodeViewTracker;
import io.gossip.web.internal.rendering.CoalescingRenderer;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.QueryDocumentCache;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Serves the membership resources {@code /api/v1/cluster}, {@code /api/v1/members} and
 * {@code /api/v1/members/{nodeId}}.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class MemberResources {
    private static final List<String> STATES = Arrays.stream(MemberSummaryRenderer.State.values())
            .map(JsonFieldCodec::enumName)
            .toList();

    private final LocalNodeViewTracker cluster;
    private final ConditionalLongPollHandler reads;
    private final MemberSummaryRenderer summaries = new MemberSummaryRenderer();
    private final CoalescingRenderer<Source, RenderedJsonDocument> clusterSummary;
    private final QueryDocumentCache<ListQuery, SnapshotUpdate> lists;

    private record ListQuery(MemberSummaryRenderer.Filter filter, boolean onData) {}

    /** The input from which {@code /api/v1/cluster} is rendered. */
    private record Source(ClusterPicture picture, ProtocolVersion protocolVersion) {
        EntityTag tag() {
            return EntityTag.of(
                    picture,
                    protocolVersion == ProtocolVersion.V0
                            ? "cluster"
                            : "cluster-" + JsonFieldCodec.enumName(protocolVersion));
        }
    }

    public MemberResources(Vertx vertx, LocalNodeViewTracker cluster, ConditionalLongPollHandler reads) {
        this.cluster = cluster;
        this.reads = reads;
        clusterSummary = new CoalescingRenderer<>(vertx, MemberResources::summary);
        lists = new QueryDocumentCache<>(
                vertx,
                update -> List.of(
                        PictureInternals.epoch(update.picture()),
                        update.picture().sequence(),
                        update.unsettled().size()),
                query -> summaries.list(query.filter(), query.onData()));
    }

    public void addTo(ResourceRouter resources, MemberRemovalResource removal) {
        resources.add(HttpResource.json("/api/v1/cluster").read(this::cluster));
        resources.add(
                HttpResource.json("/api/v1/members").read(this::members).write(HttpMethod.DELETE, removal::remove));
        resources.add(HttpResource.json("/api/v1/members/{nodeId}")
                .read(this::member)
                .write(HttpMethod.DELETE, removal::remove));
    }

    /** Returns the number of member fragments rendered so far. */
    public long fragmentsRendered() {
        return summaries.fragmentsRendered();
    }

    /** Returns the member with a node id. Among several generations, it prefers the live one and then the highest. */
    static MemberPicture find(ClusterPicture picture, String nodeId) {
        return picture.member(nodeId)
                .orElseThrow(() -> new HttpProblemException(404, "no member has this node id; see /api/v1/members"));
    }

    private void cluster(RoutingContext context) {
        RequestParameters parameters = RequestParameters.of(context, RequestParameters.WAIT);
        reads.respondWithSettings(context, parameters.waitMillis(), picture -> {
            Source source = new Source(picture, cluster.protocolVersion());
            return new ConditionalLongPollHandler.Selected(source.tag(), () -> clusterSummary.of(source));
        });
    }

    private static RenderedJsonDocument summary(Source source) {
        ClusterPicture picture = source.picture();
        Map<MemberState, Integer> counts = new EnumMap<>(MemberState.class);
        long keys = 0;
        for (MemberPicture member : picture.members()) {
            counts.merge(member.state(), 1, Integer::sum);
            keys += member.keyCount();
        }
        JsonObject members = new JsonObject();
        for (MemberState state : MemberState.values()) {
            members.put(JsonFieldCodec.enumName(state), counts.getOrDefault(state, 0));
        }
        JsonObject json = new JsonObject()
                .put("sequence", JsonFieldCodec.unsigned(picture.sequence()))
                .put("cluster_id", picture.clusterId())
                .put("self", JsonFieldCodec.identity(picture.self()))
                .put("protocol_version", JsonFieldCodec.enumName(source.protocolVersion()))
                .put(
                        "protocol_versions",
                        new JsonArray(Arrays.stream(ProtocolVersion.values())
                                .map(JsonFieldCodec::enumName)
                                .toList()))
                .put("members", members)
                .put("keys", keys);
        return RenderedJsonDocument.of(source.tag(), json);
    }

    private void members(RoutingContext context) {
        RequestParameters parameters = RequestParameters.of(
                context, "state", "service", "node_id", "keys", RequestParameters.WAIT, RequestParameters.ON);
        MemberSummaryRenderer.Filter filter = new MemberSummaryRenderer.Filter(
                MemberSummaryRenderer.State.valueOf(
                        parameters.oneOf("state", STATES).toUpperCase(Locale.ROOT)),
                parameters.get("service"),
                parameters.get("node_id"),
                parameters.get("keys"));
        ListQuery query = new ListQuery(filter, parameters.onData());
        if (query.onData()) {
            reads.respondOnData(context, parameters.waitMillis(), new Interest.Members(filter.keys()), picture -> {
                reads.requireCompleteView();
                SnapshotUpdate update = cluster.currentUpdate();
                return new DataSelection(
                        List.of(filter, picture, update.unsettled().size()),
                        () -> summaries.dataTag(filter, update),
                        () -> lists.of(query, update));
            });
            return;
        }
        reads.respond(context, parameters.waitMillis(), picture -> {
            SnapshotUpdate update = cluster.currentUpdate();
            return new ConditionalLongPollHandler.Selected(filter.tag(update), () -> lists.of(query, update));
        });
    }

    private void member(RoutingContext context) {
        RequestParameters parameters = RequestParameters.of(context, RequestParameters.WAIT, RequestParameters.ON);
        String nodeId = parameters.required("node_id");
        if (parameters.onData()) {
            reads.respondOnData(context, parameters.waitMillis(), new Interest.Members(), picture -> {
                reads.requireCompleteView(picture, nodeId);
                MemberPicture member = find(picture, nodeId);
                Supplier<EntityTag> tag =
                        () -> MemberSummaryRenderer.digest(member).tag();
                return new DataSelection(
                        List.of(member),
                        tag,
                        () -> Future.succeededFuture(MemberSummaryRenderer.one(tag.get(), member)));
            });
            return;
        }
        reads.respond(context, parameters.waitMillis(), picture -> {
            MemberPicture member = find(picture, nodeId);
            EntityTag tag = EntityTag.of(picture, MemberSummaryRenderer.ONE);
            return new ConditionalLongPollHandler.Selected(
                    tag, () -> Future.succeededFuture(MemberSummaryRenderer.one(tag, member)));
        });
    }
}
