/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.event.MemberState;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.json.JsonFields;
import io.gossip.web.internal.cluster.FollowedCluster;
import io.gossip.web.internal.cluster.TaggedReads;
import io.gossip.web.internal.rendering.Document;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.Renderings;
import io.gossip.web.internal.rendering.SharedRendering;
import io.gossip.web.internal.routing.Parameters;
import io.gossip.web.internal.routing.ProblemException;
import io.gossip.web.internal.routing.Resource;
import io.gossip.web.internal.routing.Resources;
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
import java.util.Optional;

/**
 * {@code /api/v1/cluster}, {@code /api/v1/members} and {@code /api/v1/members/{nodeId}}: who is there.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class MemberResources {
    private static final List<String> STATES = List.of("all", "live", "dead", "left");

    private final FollowedCluster cluster;
    private final TaggedReads reads;
    private final SummaryRenderer summaries = new SummaryRenderer();
    private final SharedRendering<Source, Document> clusterSummary;
    private final Renderings<SummaryRenderer.Filter, ClusterPicture> lists;

    /** What {@code /api/v1/cluster} shows. */
    private record Source(ClusterPicture picture, ProtocolVersion protocolVersion) {
        EntityTag tag() {
            return EntityTag.of(
                    picture,
                    protocolVersion == ProtocolVersion.V0 ? "cluster" : "cluster-" + JsonFields.word(protocolVersion));
        }
    }

    public MemberResources(Vertx vertx, FollowedCluster cluster, TaggedReads reads) {
        this.cluster = cluster;
        this.reads = reads;
        clusterSummary = new SharedRendering<>(vertx, MemberResources::summary);
        lists = new Renderings<>(
                vertx,
                picture -> EntityTag.of(picture, SummaryRenderer.LIST),
                filter -> picture -> summaries.list(filter, picture));
    }

    public void addTo(Resources resources, MemberRemoval removal) {
        resources.add(Resource.json("/api/v1/cluster").read(this::cluster));
        resources.add(Resource.json("/api/v1/members").read(this::members).write(HttpMethod.DELETE, removal::remove));
        resources.add(
                Resource.json("/api/v1/members/{nodeId}").read(this::member).write(HttpMethod.DELETE, removal::remove));
    }

    /** How many members' fragments were written so far. */
    public long fragmentsMade() {
        return summaries.fragmentsMade();
    }

    /** The member of a name, of several generations the live one, or the highest. */
    static MemberPicture find(ClusterPicture picture, String nodeId) {
        return picture.member(nodeId).orElseThrow(() -> new ProblemException(404, "there is no member of this name"));
    }

    private void cluster(RoutingContext context) {
        Parameters parameters = Parameters.of(context, Parameters.WAIT);
        reads.answerSettled(context, parameters.waitMillis(), picture -> {
            Source source = new Source(picture, cluster.protocolVersion());
            return new TaggedReads.Selected(source.tag(), () -> clusterSummary.of(source));
        });
    }

    private static Document summary(Source source) {
        ClusterPicture picture = source.picture();
        Map<MemberState, Integer> counts = new EnumMap<>(MemberState.class);
        long keys = 0;
        for (MemberPicture member : picture.members()) {
            counts.merge(member.state(), 1, Integer::sum);
            keys += member.keyCount();
        }
        JsonObject members = new JsonObject();
        for (MemberState state : MemberState.values()) {
            members.put(JsonFields.word(state), counts.getOrDefault(state, 0));
        }
        JsonObject json = new JsonObject()
                .put("sequence", JsonFields.unsigned(picture.sequence()))
                .put("cluster_id", picture.clusterId())
                .put("self", JsonFields.identity(picture.self()))
                .put("protocol_version", JsonFields.word(source.protocolVersion()))
                .put(
                        "protocol_versions",
                        new JsonArray(Arrays.stream(ProtocolVersion.values())
                                .map(JsonFields::word)
                                .toList()))
                .put("members", members)
                .put("keys", keys);
        return Document.of(source.tag(), json);
    }

    private void members(RoutingContext context) {
        Parameters parameters = Parameters.of(context, "state", "service", "node_id", Parameters.WAIT);
        SummaryRenderer.Filter filter = new SummaryRenderer.Filter(
                state(parameters.oneOf("state", STATES)), parameters.get("service"), parameters.get("node_id"));
        reads.answer(
                context,
                parameters.waitMillis(),
                picture -> new TaggedReads.Selected(
                        EntityTag.of(picture, SummaryRenderer.LIST), () -> lists.of(filter, picture)));
    }

    private void member(RoutingContext context) {
        Parameters parameters = Parameters.of(context, Parameters.WAIT);
        String nodeId = parameters.required("node_id");
        reads.answer(context, parameters.waitMillis(), picture -> {
            MemberPicture member = find(picture, nodeId);
            return new TaggedReads.Selected(
                    EntityTag.of(picture, SummaryRenderer.ONE),
                    () -> Future.succeededFuture(SummaryRenderer.one(picture, member)));
        });
    }

    private static Optional<MemberState> state(String name) {
        return name.equals("all") ? Optional.empty() : Optional.of(MemberState.valueOf(name.toUpperCase(Locale.ROOT)));
    }
}
