/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.NodeStatus;
import io.gossip.transport.group.GroupStatus;
import io.gossip.web.internal.api.BusResource;
import io.gossip.web.internal.api.ChitchatReadRoutes;
import io.gossip.web.internal.api.ChitchatWriteRoutes;
import io.gossip.web.internal.api.GroupResources;
import io.gossip.web.internal.api.KeyResources;
import io.gossip.web.internal.api.LeaveResource;
import io.gossip.web.internal.api.MapsResource;
import io.gossip.web.internal.api.MemberRemoval;
import io.gossip.web.internal.api.MemberResources;
import io.gossip.web.internal.api.NodeResource;
import io.gossip.web.internal.api.OwnersResource;
import io.gossip.web.internal.api.ReloadResource;
import io.gossip.web.internal.api.SingletonsResource;
import io.gossip.web.internal.cluster.CachedQuery;
import io.gossip.web.internal.cluster.ConditionalReads;
import io.gossip.web.internal.cluster.ConditionalWrites;
import io.gossip.web.internal.cluster.HeartbeatSnapshot;
import io.gossip.web.internal.cluster.LongPolls;
import io.gossip.web.internal.cluster.SnapshotListener;
import io.gossip.web.internal.cluster.SnapshotTracker;
import io.gossip.web.internal.compare.DiffResource;
import io.gossip.web.internal.dashboard.DashboardPage;
import io.gossip.web.internal.monitoring.HealthResources;
import io.gossip.web.internal.monitoring.HttpAnnouncement;
import io.gossip.web.internal.monitoring.HttpMeters;
import io.gossip.web.internal.monitoring.MetricsResource;
import io.gossip.web.internal.openapi.NodeConstraints;
import io.gossip.web.internal.openapi.OpenApiResources;
import io.gossip.web.internal.openapi.SecurityRequirements;
import io.gossip.web.internal.rendering.BodyWriters;
import io.gossip.web.internal.rendering.EntityTagCondition;
import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.routing.HttpDate;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.ProblemException;
import io.gossip.web.internal.routing.ResourceRouter;
import io.gossip.web.internal.security.AllowedHosts;
import io.gossip.web.internal.security.ConnectionLimit;
import io.gossip.web.internal.security.FileDescriptorBudget;
import io.gossip.web.internal.sse.EventResource;
import io.gossip.web.internal.sse.EventStreams;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All that is shown of one node, to whom, and what keeps it up to date.
 *
 * <p><b>Threads:</b> confined to one context.
 */
final class WebApi implements SnapshotListener {
    private static final long KEEP_ALIVE_MILLIS = 15_000; // proxies close what is silent for 30 s or more
    private static final long WATCH_MILLIS = 1_000;
    private static final Duration STATUS_KEPT = Duration.ofMillis(100); // documented in docs/reference/http-api.md
    private static final String STOPPING = "the web interface is stopping";

    private final Vertx vertx;
    private final IntSupplier port;
    private final CachedQuery<HeartbeatSnapshot> heartbeats;
    private final SnapshotTracker cluster;
    private final LongPolls held;
    private final BodyWriters writers;
    private final EventStreams streams;
    private final ChitchatReadRoutes state;
    private final MemberResources members;
    private final HealthResources health;
    private final HttpAnnouncement announcement;
    private final @Nullable HttpMeters meters;
    private final ResourceRouter resources = new ResourceRouter((context, needed) -> entry().check(context, needed));
    private AccessPolicy entry; // replaced as a whole: no request is judged by half of the old and half of the new ones
    private NodeConstraints rules;

    /**
     * Shows a node.
     *
     * @param port where is listened, once a node serves
     * @param owner what else is known of the node
     */
    WebApi(Vertx vertx, GossipWebOptions options, IntSupplier port, Owner owner) {
        this.vertx = vertx;
        this.port = port;
        entry = new AccessPolicy(options);
        rules = owner.rules();
        GossipService service = GossipService.create(vertx, options.getAddressPrefix());
        CachedQuery<NodeStatus> statuses = new CachedQuery<>(service::status, STATUS_KEPT, System::nanoTime);
        Duration interval = Duration.ofMillis(options.getGossipIntervalMillis());
        heartbeats =
                new CachedQuery<>(() -> service.snapshot().map(HeartbeatSnapshot::new), interval, System::nanoTime);
        held = new LongPolls(vertx, FileDescriptorBudget.longConnections(options.getMaxHeldAnswers()));
        writers = new BodyWriters(vertx);
        streams = new EventStreams(
                vertx, FileDescriptorBudget.longConnections(options.getMaxEventStreams()), options.getEventLogBytes());
        cluster = new SnapshotTracker(vertx, options.getAddressPrefix(), service, interval, System::nanoTime)
                .tell(held)
                .tell(streams)
                .tell(this);
        WebSecurityOptions security = options.getSecurity();
        announcement =
                new HttpAnnouncement(service, options.getHost(), options.getAdvertiseAddress(), security.isTls());
        MeterRegistry registry = owner.registry();
        meters = registry == null ? null : new HttpMeters(registry, streams::size);

        ConditionalReads reads = new ConditionalReads(cluster, held, writers);
        ConditionalWrites writes = new ConditionalWrites(cluster, service);
        state = new ChitchatReadRoutes(vertx, cluster, reads, heartbeats);
        members = new MemberResources(vertx, cluster, reads);
        health = new HealthResources(
                statuses,
                interval,
                System::nanoTime,
                security.isHealthNeedsToken() ? AccessLevel.READ : AccessLevel.ANYONE);
        state.addTo(resources);
        new ChitchatWriteRoutes(writes, options.isSetKeyByGet()).addTo(resources);
        members.addTo(resources, new MemberRemoval(cluster, service));
        new KeyResources(vertx, reads, writes).addTo(resources);
        new OwnersResource(reads).addTo(resources);
        new NodeResource(vertx, statuses, rules.maxDatagramBytes(), System::currentTimeMillis).addTo(resources);
        new BusResource(new CachedQuery<>(service::bus, STATUS_KEPT, System::nanoTime)).addTo(resources);
        new MapsResource(new CachedQuery<>(service::clusterManagerStatus, STATUS_KEPT, System::nanoTime))
                .addTo(resources);
        new LeaveResource(service, owner.afterLeave()).addTo(resources);
        new ReloadResource(owner.reloader()).addTo(resources);
        new EventResource(cluster, streams).addTo(resources);
        new DiffResource(vertx, cluster, options.isCompareMembers()).addTo(resources);
        new DashboardPage().addTo(resources);
        health.addTo(resources);
        CachedQuery<Optional<GroupStatus>> groups = new CachedQuery<>(service::group, STATUS_KEPT, System::nanoTime);
        health.addGroupTo(resources, groups);
        new GroupResources(service, cluster, groups).addTo(resources);
        new SingletonsResource(new CachedQuery<>(service::singletons, STATUS_KEPT, System::nanoTime)).addTo(resources);
        new MetricsResource(vertx, registry).addTo(resources);
        describe();
    }

    /**
     * What is known of the node apart from the bus.
     *
     * @param rules what it lets its member write
     * @param registry where to register meters; null for nowhere
     * @param reloader has the configuration read again; null if nobody does that
     * @param afterLeave is run when the member has left
     */
    record Owner(
            NodeConstraints rules,
            @Nullable MeterRegistry registry,
            @Nullable Supplier<Future<JsonObject>> reloader,
            Runnable afterLeave) {}

    /** What answers requests; {@code connections} is told of each. */
    Router router(ConnectionLimit connections) {
        Router router = Router.router(vertx);
        router.route().handler(HttpDate::handle);
        router.route().handler(connections::handle);
        router.route().handler(this::count);
        router.route().handler(AllowedHosts::requireOne);
        router.route().failureHandler(WebApi::answerFailure);
        router.errorHandler(404, context -> new ProblemException(404, "there is nothing at this path").answer(context));
        router.errorHandler(400, WebApi::answerFailure);
        router.errorHandler(500, WebApi::answerFailure);
        router.route().handler(context -> entry.crossOrigin(context));
        resources.addTo(router);
        return router;
    }

    private static void answerFailure(RoutingContext context) {
        boolean isForNobody =
                context.failure() instanceof VertxException && context.request().authority() == null;
        ProblemException problem = isForNobody
                ? new ProblemException(400, AllowedHosts.ONE_HOST)
                : ProblemException.of(context.failure(), context.statusCode());
        EntityTagCondition.explained(context, problem).answer(context);
    }

    /** Counts a request when it is answered, then lets it go on. */
    private void count(RoutingContext context) {
        context.addEndHandler(ended -> {
            if (context.response().headWritten()) { // else the client went before there was an answer
                count(
                        context.request(),
                        HttpResource.pattern(context),
                        context.response().getStatusCode());
            }
        });
        context.next();
    }

    /** Counts an answer; one that came from the decoder has no route. */
    void count(HttpServerRequest request, Optional<String> route, int status) {
        if (meters != null) {
            meters.answered(request.method(), route, status);
        }
    }

    /** Takes over what may change while this runs. */
    void reconfigure(GossipWebOptions wanted) {
        entry = new AccessPolicy(wanted);
        describe();
        held.limit(FileDescriptorBudget.longConnections(wanted.getMaxHeldAnswers()));
        streams.limit(FileDescriptorBudget.longConnections(wanted.getMaxEventStreams()));
        Duration interval = Duration.ofMillis(wanted.getGossipIntervalMillis());
        cluster.interval(interval);
        heartbeats.keep(interval);
        health.interval(interval);
    }

    /** Tells other rules of the node from now on, and finds out what else of it has changed that no publication tells. */
    void rules(NodeConstraints present) {
        rules = present;
        describe();
        cluster.askAgain();
        watch();
    }

    private void describe() {
        OpenApiResources.addTo(resources, rules, new SecurityRequirements(entry.needsTokens()));
    }

    private AccessPolicy entry() {
        return entry;
    }

    /** Ends all event streams: their readers come again, and are let in by the rules of then. */
    void endStreams(String reason) {
        streams.lost(reason);
    }

    /** Follows the node; completes after the first attempt, whatever came of it. */
    Future<Void> start() {
        vertx.setPeriodic(KEEP_ALIVE_MILLIS, timer -> streams.keepAlive());
        vertx.setPeriodic(BodyWriters.CHECK_MILLIS, timer -> writers.check());
        vertx.setPeriodic(WATCH_MILLIS, timer -> watch());
        return cluster.start().compose(following -> announcement.settled());
    }

    @Override
    public void started(ClusterPicture picture) {
        announcement.announce(picture.self(), port.getAsInt());
        if (meters != null) {
            meters.register(picture.clusterId());
        }
    }

    /** Tells the others that nothing is served here any longer, ends what is held and what streams, and stops to follow. */
    Future<Void> close() {
        if (meters != null) {
            meters.close();
        }
        // Who unfollows while the node publishes the withdrawal has Vert.x warn of a message that nobody takes.
        return announcement.withdraw().eventually(() -> {
            streams.close(STOPPING);
            Future<Void> closed = cluster.close(STOPPING);
            held.release();
            return closed;
        });
    }

    /** How many members' fragments were written so far. */
    long fragmentsMade() {
        return state.fragmentsMade() + members.fragmentsMade();
    }

    /** How many event streams are open. */
    int openStreams() {
        return streams.size();
    }

    /** How many answers are held. */
    int heldAnswers() {
        return held.size();
    }

    // Who waits asks nothing, so somebody else must find out that the node is gone.
    private void watch() {
        if (streams.size() + held.size() > 0) {
            cluster.settled();
        }
    }
}
