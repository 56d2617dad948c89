/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.common.internal.status.BackupOrigin;
import io.gossip.common.internal.status.StorageAdmin;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.MemberPicture;
import io.gossip.transport.group.GroupStatus;
import io.gossip.web.internal.cluster.CachedNodeQuery;
import io.gossip.web.internal.cluster.LocalNodeViewTracker;
import io.gossip.web.internal.diagnosis.Facts;
import io.gossip.web.internal.rendering.FailureResponder;
import io.gossip.web.internal.rendering.UncachedJsonResponder;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Serves {@code GET /api/v1/group}, {@code POST /api/v1/group/backup} and {@code POST /api/v1/group/restart?node_id=ID}:
 * the status and the recovery of the Raft group.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class RaftGroupResources {
    private final GossipService service;
    private final LocalNodeViewTracker cluster;
    private final CachedNodeQuery<Optional<GroupStatus>> statuses;
    private final StorageAccess storage;

    public RaftGroupResources(
            GossipService service,
            LocalNodeViewTracker cluster,
            CachedNodeQuery<Optional<GroupStatus>> statuses,
            StorageAccess storage) {
        this.service = service;
        this.cluster = cluster;
        this.statuses = statuses;
        this.storage = storage;
    }

    public void addTo(ResourceRouter resources) {
        resources.add(HttpResource.json("/api/v1/group").read(this::show));
        resources.add(HttpResource.json("/api/v1/group/backup").write(HttpMethod.POST, this::backup));
        resources.add(HttpResource.json("/api/v1/group/restart").write(HttpMethod.POST, this::restart));
    }

    private void show(RoutingContext context) {
        RequestParameters.of(context);
        statuses.get()
                .map(status -> status.map(this::json).orElseGet(() -> JsonObject.of("takes_part", false)))
                .onComplete(body -> UncachedJsonResponder.send(context, body), FailureResponder.to(context));
    }

    private JsonObject json(GroupStatus status) {
        return JsonObject.of("takes_part", true)
                .put("group", status.group())
                .put("leader", status.leader())
                .put("voters", new JsonArray(status.voters()))
                .put("live_voters", new JsonArray(liveVoters(status)))
                .put("voter_zones", voterZones(status))
                .put("votes", status.isVoter())
                .put("split", status.isSplit())
                .put("refused", status.refused())
                .put("trouble", status.trouble())
                .put("warnings", new JsonArray(status.warnings()))
                .mergeIn(NodeStatusResource.ownRole(cluster))
                .mergeIn(storage.fields());
    }

    private List<String> liveVoters(GroupStatus status) {
        return Facts.liveVoters(status, cluster.current().liveMembers().stream().map(MemberPicture::identity));
    }

    private JsonObject voterZones(GroupStatus status) {
        ClusterPicture picture = cluster.current();
        JsonObject zones = new JsonObject();
        for (String voter : status.voters()) {
            picture.member(voter).flatMap(MemberPicture::zone).ifPresent(zone -> zones.put(voter, zone));
        }
        return zones;
    }

    // The file stays at the member, so this needs no setting.
    private void backup(RoutingContext context) {
        RequestParameters.of(context);
        service.status()
                .compose(status -> storage.call(StorageAdmin::backup)
                        .map(file -> JsonObject.of("node_id", status.self().nodeId(), "file", file.toString())))
                .onComplete(body -> UncachedJsonResponder.send(context, body), FailureResponder.to(context));
    }

    // Requiring node_id ensures that the operator, not a load balancer, chooses whose data survives.
    private void restart(RoutingContext context) {
        RequestParameters parameters = RequestParameters.of(context, "node_id", "allow_empty", "from");
        String requestedNodeId = parameters.required("node_id");
        boolean allowEmpty = parameters.flag("allow_empty");
        String file = parameters.get("from").orElse(null);
        service.status()
                .compose(status -> {
                    String self = status.self().nodeId();
                    if (!self.equals(requestedNodeId)) {
                        throw new HttpProblemException(
                                409,
                                "this member is " + self
                                        + ", which does not match 'node_id'; send the request to the member"
                                        + " whose data the new group should keep (--url), with that member's id in 'node_id' (--node)");
                    }
                    return file == null
                            ? service.restartGroup(allowEmpty).map(kept -> JsonObject.of("data_kept", kept))
                            : storage.call(own -> own.restore(file))
                                    .map(origin -> JsonObject.of("data_kept", true, "backup", json(origin)));
                })
                .onComplete(body -> UncachedJsonResponder.send(context, body), FailureResponder.to(context));
    }

    private JsonObject json(BackupOrigin origin) {
        return JsonObject.of("cluster_id", origin.isLog() ? null : origin.clusterId())
                .put("group", origin.group())
                .put(
                        "time",
                        origin.isLog()
                                ? null
                                : Instant.ofEpochMilli(origin.millis()).toString())
                .put("stale", origin.isStale())
                .put("other_cluster", origin.isForeignTo(cluster.current().clusterId()));
    }
}
