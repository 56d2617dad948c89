/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.inprocess.LocalDelivery;
import io.gossip.eventbus.internal.inprocess.LocalMember;
import io.gossip.eventbus.internal.lifecycle.DefaultServiceAddress;
import io.gossip.eventbus.internal.lifecycle.GatedTransport;
import io.gossip.eventbus.internal.lifecycle.ReconfigurableMember;
import io.gossip.eventbus.internal.metrics.NodeMeters;
import io.gossip.eventbus.internal.publication.ChangePublisher;
import io.gossip.eventbus.internal.publication.JsonPublisher;
import io.gossip.eventbus.internal.service.JsonRequestHandler;
import io.gossip.eventbus.internal.service.LocalGossipService;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.Subscription;
import io.gossip.transport.Transport;
import io.gossip.transport.UdpTransport;
import io.gossip.transport.internal.node.ClusterManagerMarker;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.store.MemberStore;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one member: the node, its publications at {@code gossip.members} and {@code gossip.keys}, and the answers to
 * {@link GossipService}. The one verticle to deploy, by class name with the JSON of {@link GossipOptions} as its
 * configuration, or as an object with options.
 *
 * <p>Several may run in one Vert.x if their address prefixes differ. Undeploying says goodbye to the cluster, unless the node
 * was {@linkplain #GossipVerticle(GossipOptions, GossipNode) given}. Everything on the bus is local to the Vert.x instance.
 */
public class GossipVerticle extends VerticleBase {
    private final @Nullable GossipOptions givenOptions;
    private final @Nullable Transport givenTransport;
    private final @Nullable GossipNode givenNode;
    private final Deque<Supplier<Future<Void>>> undo =
            new ArrayDeque<>(); // of what the start has done, the latest first
    private @Nullable MeterRegistry registry;
    private @Nullable MemberStore store;
    private @Nullable Future<?> httpStarted;
    private volatile @Nullable ReconfigurableMember running;

    /**
     * A verticle that takes its options from the deployment's configuration. If that has no {@code node}, the node has the {@linkplain
     * GossipNodeOptions#ofProcess settings of the process}, such as {@code GOSSIP_SEED}. In a Vert.x that is clustered by {@code
     * GossipClusterManager}, those settings belong to the cluster manager, and the node has the defaults.
     */
    public GossipVerticle() {
        this(null, null, null);
    }

    /**
     * A verticle over UDP.
     *
     * @param options how it is set up; copied
     */
    public GossipVerticle(GossipOptions options) {
        this(new GossipOptions(options), null, null);
    }

    /**
     * A verticle over another transport.
     *
     * @param options how it is set up; copied
     * @param transport carries the datagrams
     */
    public GossipVerticle(GossipOptions options, Transport transport) {
        this(new GossipOptions(options), transport, null);
    }

    /**
     * A verticle for a node that somebody else has started, so that one process is one member. Beside a cluster manager:
     * {@code vertx.deployVerticle(new GossipVerticle(new GossipOptions(), manager.node()))}.
     *
     * <p>The node stays with whoever started it: what the options say of the node does not count, neither here nor in
     * {@link #reconfigure}, it can have no {@link #memberStore} of this verticle, and {@link GossipService#leave} is refused.
     * When the verticle stops, the member goes on without the service and the initial keys that it had from here.
     *
     * @param options how it is set up; copied
     * @param node runs already; null, as a cluster manager gives before Vert.x is clustered, is refused
     * @throws NullPointerException if there is no node yet
     */
    public GossipVerticle(GossipOptions options, @Nullable GossipNode node) {
        this(
                new GossipOptions(options),
                null,
                Objects.requireNonNull(
                        node, "the node has not started; a cluster manager has one once Vert.x is clustered"));
    }

    private GossipVerticle(@Nullable GossipOptions options, @Nullable Transport transport, @Nullable GossipNode node) {
        givenOptions = options;
        givenTransport = transport;
        givenNode = node;
    }

    /**
     * Has the meters {@code gossip.*} registered when the verticle starts, and removed when it stops. To be called before
     * the verticle is deployed; without it, Micrometer need not be on the class path.
     *
     * @param value where to register them; a registry takes one member of each cluster
     */
    public GossipVerticle meterRegistry(MeterRegistry value) {
        // No argument of a constructor: Vert.x looks at all of them when it is given the name of a class.
        registry = value;
        return this;
    }

    /**
     * Has the node remember its keys, its peers and which generations it used, across restarts. To be called before the
     * verticle is deployed. What {@link GossipService} writes is then acknowledged when it is stored.
     *
     * @param value opened when the verticle starts and closed when it stops; serves one verticle
     */
    public GossipVerticle memberStore(MemberStore value) {
        store = value;
        return this;
    }

    /**
     * Declares that this member serves HTTP for as long as it runs, so that a configured service without a host is never announced
     * at the gossip address. The member shares that service only once {@code started} has completed, and keeps its address when
     * HTTP stops. To be called before the verticle is deployed. {@code GossipServer} calls it by itself.
     *
     * @param started completes when the web verticle has been deployed, or {@link GossipService#serveHttp} has
     *     completed. A member that has such a service and starts its own node does not join the cluster until then
     */
    public GossipVerticle expectHttp(Future<?> started) {
        httpStarted = started;
        return this;
    }

    /** Returns what the configured service waits for, or null if it can be announced at once. */
    private @Nullable Future<?> serviceAwaits(GossipOptions options) {
        ServiceOffer offer = options.getService();
        return offer != null && offer.host() == null ? httpStarted : null;
    }

    /**
     * Starts the node and serves its prefix.
     *
     * @return completes when the member runs; fails with one line that says what to change, and leaves nothing behind
     */
    @Override
    public Future<?> start() {
        if (givenOptions != null) {
            return startWith(givenOptions);
        }
        GossipOptions configured = new GossipOptions(config());
        return readsProcessSettings(vertx, config())
                ? vertx.executeBlocking(GossipNodeOptions::ofProcess, false) // which may read a file
                        .compose(node -> startWith(configured.setNode(node)))
                : startWith(configured);
    }

    /** A second node with the settings of the cluster manager would take its address and its node id. */
    static boolean readsProcessSettings(Vertx vertx, JsonObject config) {
        return config.getValue("node") == null && !ClusterManagerMarker.isIn(vertx);
    }

    private Future<?> startWith(GossipOptions options) {
        GossipAddresses addresses = new GossipAddresses(options.getAddressPrefix());
        ServiceTypes types = ServiceTypes.KNOWN.with(options.getServiceTypes());
        check(options.getService(), types);
        if (givenNode != null && store != null) {
            throw new IllegalStateException("a store belongs to whoever starts the node, and this one runs already");
        }
        Transport transport = givenTransport != null ? givenTransport : UdpTransport.of(options.getNode());
        Future<?> awaited = serviceAwaits(options);
        LocalMember member = claim(addresses); // last of what may throw: from here on a failure releases it
        transport.streams().ifPresent(member::carryMessagesBy);
        return Future.<Void>succeededFuture()
                .compose(nothing -> givenNode != null
                        ? Future.succeededFuture(givenNode)
                        : GossipNode.start(
                                vertx,
                                options.getNode(),
                                self -> configuredKeys(self, options, types),
                                awaited == null ? transport : new GatedTransport(transport, awaited),
                                store))
                .compose(started -> serve(started, member, addresses, options, types))
                .recover(failure -> stop().transform(done -> Future.failedFuture(failure)));
    }

    /**
     * Says goodbye, stops the node, and takes everything off the bus.
     *
     * @return completes when prefix and address may be used again
     */
    @Override
    public Future<?> stop() {
        running = null;
        Future<Void> undone = Future.succeededFuture();
        while (!undo.isEmpty()) {
            undone = undone.eventually(undo.pop());
        }
        return undone;
    }

    /**
     * Has the member take part in another way, without stopping it. Everything is checked before anything is changed. What
     * changes live is changed; what does not is named in the result and left as it was.
     *
     * <p>Initial keys that are new or have another value are set; one that is no longer among them stays, as the
     * application may have written it since. A changed service is offered, or withdrawn. May be called from any thread;
     * changes follow one another. The future completes on the context of the caller, if it has one.
     *
     * @param wanted all options, also those that stay as they are; copied
     * @return what was changed and what needs a restart, named as in {@link GossipOptions#toJson()}, with {@code node.}
     *     before the options of the node. Fails, and changes nothing, for options that can never work or keys that must not
     *     be set, and if the member does not run. Keys that are set but could not be stored ({@link #memberStore}) do not
     *     make it fail: the change is in effect, and the log warns that a restart might undo it. Should the node
     *     not get back what it had when the keys cannot be written, the log has that as an error and the failure has why
     *     among what it {@linkplain Throwable#getSuppressed() suppressed}
     */
    public Future<Reconfiguration> reconfigure(GossipOptions wanted) {
        GossipOptions copy = new GossipOptions(wanted);
        ReconfigurableMember options = running;
        if (options == null) {
            return Future.failedFuture(new IllegalStateException("the member is not running"));
        }
        Context caller = Vertx.currentContext();
        Promise<Reconfiguration> changed = Promise.promise();
        context.runOnContext(ignored -> options.change(copy).onComplete(change -> tell(changed, change, caller)));
        return changed.future();
    }

    private static <T> void tell(Promise<T> promise, AsyncResult<T> result, @Nullable Context where) {
        if (where == null) {
            promise.handle(result);
        } else {
            where.runOnContext(ignored -> promise.handle(result));
        }
    }

    /**
     * Tells what {@link #reconfigure} would do, and does nothing. May be called from any thread.
     *
     * @return what would be changed and what needs a restart
     * @throws IllegalArgumentException for options that can never work
     * @throws io.gossip.core.engine.RefusedWriteException if one of the keys must not be set
     * @throws IllegalStateException if the member does not run
     */
    public Reconfiguration preview(GossipOptions wanted) {
        return requireRunning().preview(wanted);
    }

    /**
     * The options in force. May be called from any thread.
     *
     * @return a copy, with node id and generation filled in
     * @throws IllegalStateException if the member does not run
     */
    public GossipOptions options() {
        return requireRunning().inForce();
    }

    /**
     * The node behind this verticle, for exclusive access to its state ({@link GossipNode#withState}). Closing it is the
     * business of who started it. May be called from any thread.
     *
     * @return the node, until the verticle is undeployed
     * @throws IllegalStateException if the member does not run
     */
    public GossipNode node() {
        return requireRunning().node();
    }

    private ReconfigurableMember requireRunning() {
        ReconfigurableMember options = running;
        if (options == null) {
            throw new IllegalStateException("the member is not running");
        }
        return options;
    }

    private Future<?> serve(
            GossipNode node, LocalMember member, GossipAddresses addresses, GossipOptions options, ServiceTypes types) {
        DefaultServiceAddress host =
                new DefaultServiceAddress(node.self().gossipAddress(), node.formerConfiguration(), httpStarted != null);
        ReconfigurableMember serving = new ReconfigurableMember(
                node, givenNode == null, types, host, new GossipOptions(options), GossipOptions::differences);
        LocalGossipService service = new LocalGossipService(vertx, serving, member);
        JsonRequestHandler requests = new JsonRequestHandler(vertx, service);
        MessageConsumer<Object> consumer = vertx.eventBus().localConsumer(addresses.service(), requests::handle);
        undo.push(consumer::unregister);
        undo.push(() -> {
            requests.close();
            member.leave();
            return givenNode == null ? node.close() : serving.withdraw();
        });
        node.termination().onComplete(ended -> member.leave()); // whoever ends it
        member.protect(node.connectionSecurity());
        member.setService(service);
        // Publishing runs the application's interceptors, which must stay off the event loop of a cluster manager's
        // node.
        Executor publishing = NodeInternals.of(node).callbacks().executor();
        member.notifyOn(publishing);
        ChangePublisher publisher = new ChangePublisher(
                node.clusterId(), told(member, addresses, publishing, options.isJsonPublications()));
        return consumer.completion()
                .compose(registered -> node.configure(host.noted(Optional.empty()), access -> {
                    if (givenNode != null) {
                        Map<String, String> keys = configuredKeys(node.self(), options, types);
                        node.preview(node.options(), keys); // refuses before the first of them is written
                        Future<?> awaited = serviceAwaits(options);
                        if (awaited != null) { // the node gossips already, so the key has to wait
                            String key = Objects.requireNonNull(keys.remove(ServiceInfo.KEY));
                            awaited.onSuccess(started -> offerLate(serving, key, options));
                        }
                        keys.forEach(access::set);
                    }
                    host.configured(access, options.getService());
                    return true;
                }))
                .compose(told -> observeOnNode(
                        node,
                        snapshot -> {
                            publisher.announce(snapshot);
                            Instant now = Instant.now();
                            member.reset(ClusterPicture.of(
                                    publisher.sequence(), snapshot, options.getRequiredKeys(), identity -> now));
                        },
                        publisher::publish))
                .compose(observing -> {
                    if (givenNode != null) {
                        undo.push(observing::cancel);
                    }
                    return measure(node, service);
                })
                .onSuccess(measured -> running = serving);
    }

    private static void offerLate(ReconfigurableMember serving, String value, GossipOptions options) {
        serving.node().withState(access -> {
            if (access.get(ServiceInfo.KEY).isEmpty()) { // else the application has offered another meanwhile
                access.set(ServiceInfo.KEY, value);
                serving.host().configured(access, options.getService());
            }
            return true;
        });
    }

    /** The service reads the picture together with the state, so the picture changes within the node's step. */
    private static Future<Subscription> observeOnNode(
            GossipNode node, Handler<ClusterSnapshot> first, Handler<List<ClusterEvent>> changes) {
        return node.withState(access -> node.observe(first, changes)).compose(observing -> observing);
    }

    /** Who hears of each publication, in this order: whoever hears a record may look for the picture. */
    private Consumer<ClusterPublication> told(
            LocalMember member, GossipAddresses addresses, Executor publishing, boolean inJson) {
        Consumer<ClusterPublication> all = member::apply;
        all = all.andThen(publication -> publishing.execute(
                () -> vertx.eventBus().publish(address(addresses, publication), publication, LocalDelivery.once())));
        return inJson ? all.andThen(new JsonPublisher(vertx, addresses)) : all;
    }

    private Future<?> measure(GossipNode node, LocalGossipService service) {
        MeterRegistry meters = registry;
        return meters == null
                ? Future.succeededFuture()
                : NodeMeters.start(vertx, node, service::sample, meters)
                        .onSuccess(stop -> undo.push(() -> {
                            stop.run();
                            return Future.succeededFuture();
                        }));
    }

    private static Map<String, String> configuredKeys(NodeIdentity self, GossipOptions options, ServiceTypes types) {
        Map<String, String> keys = new LinkedHashMap<>(options.getInitialKeyValues());
        ServiceOffer offer = options.getService();
        if (offer != null) {
            keys.remove(ServiceInfo.KEY); // the service comes last
            keys.put(
                    ServiceInfo.KEY,
                    ReconfigurableMember.serviceKey(offer, self.gossipAddress().toString(), types));
        }
        return keys;
    }

    private static void check(@Nullable ServiceOffer offer, ServiceTypes types) {
        if (offer != null) {
            ReconfigurableMember.serviceKey(offer, "127.0.0.1:0", types);
        }
    }

    private static String address(GossipAddresses addresses, ClusterPublication publication) {
        return publication instanceof MembersPublication ? addresses.members() : addresses.keys();
    }

    private LocalMember claim(GossipAddresses addresses) {
        LocalMember member = LocalMember.claim(vertx, addresses);
        try {
            GossipCodecs.acquire(vertx);
        } catch (RuntimeException refused) {
            member.release();
            throw refused;
        }
        undo.push(() -> {
            GossipCodecs.release(vertx);
            member.release();
            return Future.succeededFuture();
        });
        return member;
    }
}
