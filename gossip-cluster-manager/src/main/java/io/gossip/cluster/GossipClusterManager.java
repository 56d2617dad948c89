/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.cluster.internal.keyed.KeyedMember;
import io.gossip.cluster.internal.kind.GuardedMap;
import io.gossip.cluster.internal.kind.MapKinds;
import io.gossip.common.internal.keys.BusKeys;
import io.gossip.core.identity.Utf8;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.address.StartupAddresses;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.internal.node.ClusterManagerMarker;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.vertx.CallbackDispatcher;
import io.gossip.transport.internal.vertx.VertxVersion;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Clusters Vert.x by gossip: who is on the event bus, who listens to which address, and shared maps. There is no server to
 * run and no data grid to load. Besides the TCP port of the bus, it uses one UDP port for gossip and one TCP peer port.
 *
 * <pre>{@code
 * GossipClusterManager manager = new GossipClusterManager(new GossipNodeOptions().addSeedNode("shop-members:7280"));
 * Vertx.builder().withClusterManager(manager).buildClustered().onSuccess(vertx -> …);
 * }</pre>
 *
 * <p>Maps are eventually consistent: every member has a copy of every entry, and the last write wins. A write that exceeds {@link
 * GossipNodeOptions#setMaxMapBytes} fails with {@link MapFullException}. The join fails rather than leave the member with only some of
 * the entries, and {@link ClusterHealthCheck} reports degraded states.
 *
 * <p>What needs members that agree with one another
 * is there with the module {@code gossip-consistent} and {@link GossipNodeOptions#setExpectedMembers}: locks, counters, and maps that
 * compare before they set. Else it fails with a sentence that says so. High availability ({@code setHAEnabled}) is not offered.
 *
 * <p><b>Threads:</b> thread-safe, as {@link ClusterManager} asks for. The node has an event loop of its own, so a blocked verticle does not
 * stop its heartbeats or cost it its locks. Futures complete on the caller's context, or on a shared one if the caller has none. A
 * {@link NodeListener} runs on the context that set it, or on a worker thread if it was set without one.
 */
public class GossipClusterManager implements ClusterManager {
    private static final Logger LOG = Loggers.of(GossipClusterManager.class);
    private static final String NOT_JOINED = "the cluster manager has not joined a cluster, or has left it";

    private final Supplier<GossipNodeOptions> options;
    private final ListenerDispatcher listeners;
    private volatile @Nullable Vertx vertx;
    private volatile @Nullable BusMembers members;
    private volatile @Nullable BusNode bus;
    private volatile @Nullable KeyedMember keyed;
    private volatile @Nullable BusSecurity security;
    private volatile @Nullable NodeInfo info;
    private volatile @Nullable AgreedData agreed;
    private volatile boolean lacksConsistentModule;
    private volatile Set<String> eventualMaps = Set.of(MapKinds.WEB_SESSIONS);

    /**
     * A cluster manager with the settings that its process has: {@code -Dgossip.seed=…} or {@code GOSSIP_SEED} and so on, or a
     * file of them that {@code -Dgossip.config} or {@code GOSSIP_CONFIG} names, see {@link GossipNodeOptions#ofProcess}.
     * Without any, it joins the other such managers on this machine's loopback. They are read when it joins, which fails if no node can have them:
     * Vert.x makes one of each manager on the class path, whether it uses it or not.
     */
    public GossipClusterManager() {
        VertxVersion.require(); // Vert.x 4 calls nothing else before it fails
        listeners = new ListenerDispatcher();
        options = () -> forBus(GossipNodeOptions.ofProcess());
    }

    /**
     * A cluster manager.
     *
     * @param options how its node takes part; copied. For a cluster of several machines, give it a seed. Unless set
     *     otherwise, a young member's heartbeats are expected every two gossip intervals instead of every 5 s: the bus must
     *     not send to a dead one for long
     */
    public GossipClusterManager(GossipNodeOptions options) {
        VertxVersion.require();
        listeners = new ListenerDispatcher();
        GossipNodeOptions own = forBus(options);
        this.options = () -> own;
    }

    private static GossipNodeOptions forBus(GossipNodeOptions options) {
        GossipNodeOptions own = new GossipNodeOptions(options);
        return options.getInitialIntervalMillis() == GossipNodeOptions.DEFAULT_INITIAL_INTERVAL_MILLIS
                ? own.setInitialIntervalMillis(Math.min(
                        GossipNodeOptions.DEFAULT_INITIAL_INTERVAL_MILLIS, 2 * options.getGossipIntervalMillis()))
                : own;
    }

    /**
     * Sets the maps that stay eventually consistent when consistent data is on. They are available on both sides of a network
     * partition, and the last write wins. Pass the same names on all members, before the start.
     *
     * <p>A name never stands for two kinds of map. Operations on a map that is not listed here fail with {@link
     * IllegalStateException} while it is the other kind of map at another member.
     *
     * @param names copied; they replace the default, which is {@code vertx-web.sessions}
     * @return this cluster manager
     */
    public GossipClusterManager setEventualMaps(Set<String> names) {
        eventualMaps = Set.copyOf(names);
        return this;
    }

    /**
     * The gossip node behind the cluster, for whoever wants to use it as well, such as {@code new GossipVerticle(options,
     * manager.node())}: one process is one member. It is ended with the Vert.x that it clusters. Its handlers run on the context
     * that set them. A function passed to {@link GossipNode#withState} runs on the node's own event loop and must not block.
     *
     * @return the node; null before the cluster was joined and after it was left
     */
    public @Nullable GossipNode node() {
        BusNode running = bus;
        return running == null ? null : running.node();
    }

    /** {@return the state of this member's keyed buses; null unless its event bus runs} */
    @Nullable
    KeyedMember keyedMember() {
        return isActive() && info != null ? keyed : null;
    }

    @Override
    public void init(Vertx vertx) {
        ClusterManagerMarker.mark(vertx);
        this.vertx = vertx;
        listeners.init(vertx);
    }

    @Override
    public void join(Completable<Void> promise) {
        Vertx owner = Objects.requireNonNull(vertx, "init first");
        KeyedMember keyedMember = new KeyedMember(owner.getOrCreateContext(), this);
        keyed = keyedMember;
        owner.executeBlocking(options::get) // which may read a file
                .compose(own -> BusNode.start(owner, own, book -> {
                    listeners.listenTo(book);
                    book.keyedRoutes(keyedMember.routes());
                    members = book;
                }))
                .compose(joined -> {
                    bus = joined;
                    security = BusSecurity.of(owner, joined.node());
                    return joined.listEventualMaps(eventualMaps)
                            .compose(listed -> joined.join())
                            .compose(ready -> joinGroup(joined));
                })
                .recover(failure -> Future.<Void>future(this::leave).transform(left -> Future.failedFuture(failure)))
                .onComplete(promise);
    }

    private Future<Void> joinGroup(BusNode joined) {
        GossipNode node = joined.node();
        if (node.options().getExpectedMembers() == null) {
            return Future.succeededFuture();
        }
        try {
            return GroupData.join(node).compose(data -> {
                agreed = data;
                // Members without consistent data stop serving these maps before this member begins.
                return joined.announce(MapKinds.CONSISTENT_KEY, "");
            });
        } catch (NoClassDefFoundError missing) {
            lacksConsistentModule = true;
            LOG.log(
                    Level.WARNING,
                    "expectedMembers is set, but gossip-consistent is not on the class path:"
                            + " locks, counters and all maps that are not listed in setEventualMaps will fail."
                            + " Add the dependency io.gossip:gossip-consistent, or remove the setting");
            return Future.succeededFuture();
        }
    }

    @Override
    public void leave(Completable<Void> promise) {
        BusNode left = bus;
        AgreedData data = agreed;
        bus = null;
        agreed = null;
        (data == null ? Future.<Void>succeededFuture() : data.leave())
                .transform(handedOver -> (left == null ? Future.<Void>succeededFuture() : left.leave())
                        .compose(stopped -> Future.<Void>future(result -> result.handle(handedOver))))
                .andThen(done -> listeners.release())
                .onComplete(promise);
    }

    @Override
    public boolean isActive() {
        return bus != null;
    }

    @Override
    public String getNodeId() {
        return book().ownNodeId();
    }

    @Override
    public List<String> getNodes() {
        BusMembers book = members;
        return book == null ? List.of() : book.present();
    }

    @Override
    public void nodeListener(NodeListener listener) {
        listeners.nodeListener(listener);
    }

    @Override
    public void registrationListener(RegistrationListener listener) {
        listeners.registrationListener(listener);
    }

    @Override
    public void setNodeInfo(NodeInfo own, Completable<Void> promise) {
        Objects.requireNonNull(security, "join first").verify();
        whileJoined(running -> announce(running, BusAddress.reachable(own, running.node())), promise);
    }

    private Future<Void> announce(BusNode running, NodeInfo own) {
        if (info == null) { // the last step of the start, and the first one that knows the port of the bus
            StartupAddresses report = NodeInternals.of(running.node())
                    .extension(StartupAddresses.class)
                    .orElseThrow();
            LOG.log(Level.INFO, report.logLine(BusAddress.text(own), getNodes().size()));
        }
        info = own;
        return running.announce(BusKeys.NODE, BusKeys.write(own));
    }

    @Override
    public @Nullable NodeInfo getNodeInfo() {
        return info;
    }

    @Override
    public void getNodeInfo(String nodeId, Completable<NodeInfo> promise) {
        Supplier<NodeInfo> lookUp = () -> book().info(nodeId)
                .orElseThrow(() -> new IllegalArgumentException("no member " + nodeId + " is on the event bus"));
        whileJoined(running -> running.onContext(lookUp), promise);
    }

    @Override
    public void addRegistration(String address, RegistrationInfo registration, Completable<Void> promise) {
        whileJoined(running -> afterUpdates(running, running.register(address, registration, true)), promise);
    }

    @Override
    public void removeRegistration(String address, RegistrationInfo registration, Completable<Void> promise) {
        BusNode running = bus;
        if (running == null) {
            promise.succeed(); // all have gone with the member
        } else {
            afterUpdates(running, running.register(address, registration, false))
                    .onComplete(promise);
        }
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
        whileJoined(running -> afterUpdates(running, running.onContext(() -> book().registrations(address))), promise);
    }

    private <T> Future<T> afterUpdates(BusNode running, Future<T> result) {
        return listeners.afterUpdates(
                result, NodeInternals.of(running.node()).callbacks().promise());
    }

    @Override
    public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> promise) {
        if (!Utf8.isWellFormed(name)) {
            promise.fail(new IllegalArgumentException("The name of a map must not contain an unpaired surrogate"));
            return;
        }
        whileJoined(running -> map(running, name), promise);
    }

    // A conflict fails the operations and not this call: it can end, and an application may need the map to start.
    private <K, V> Future<AsyncMap<K, V>> map(BusNode running, String name) {
        AsyncMap<K, V> eventual = new SharedMap<>(name, running.mapOperations());
        if (eventualMaps.contains(name)) {
            return Future.succeededFuture(eventual);
        }
        MapKinds kinds = running.mapKinds();
        CallbackDispatcher callbacks = NodeInternals.of(running.node()).callbacks();
        AgreedData data = agreed;
        if (data != null) {
            return Future.succeededFuture(
                    new GuardedMap<>(data.map(name), () -> kinds.conflictOfConsistentMap(name), callbacks));
        }
        if (running.node().options().getExpectedMembers() == null) {
            return Future.succeededFuture(
                    new GuardedMap<>(eventual, () -> kinds.conflictOfUnlistedMap(name), callbacks));
        }
        return Future.failedFuture(
                lacksConsistentModule ? Refusals.missingModule(name) : new IllegalStateException(NOT_JOINED));
    }

    /** Vert.x asks for one when high availability is enabled, and for nothing else. */
    @Override
    public <K, V> Map<K, V> getSyncMap(String name) {
        throw new UnsupportedOperationException(
                "high availability (setHAEnabled) is not offered. To run a verticle on one member with failover,"
                        + " deploy it in an io.gossip.consistent.ClusterSingleton, see docs/guides/singletons.md");
    }

    @Override
    public void getLockWithTimeout(String name, long timeoutMillis, Completable<Lock> promise) {
        AgreedData data = agreed;
        if (data == null) {
            promise.fail(Refusals.of("a lock"));
        } else {
            data.lock(name, timeoutMillis).onComplete(promise);
        }
    }

    @Override
    public void getCounter(String name, Completable<Counter> promise) {
        AgreedData data = agreed;
        if (data == null) {
            promise.fail(Refusals.of("a counter"));
        } else {
            promise.succeed(data.counter(name));
        }
    }

    @Override
    public String clusterHost() {
        return joined().node().listenAddress().host();
    }

    @Override
    public String clusterPublicHost() {
        return joined().node().self().gossipAddress().host();
    }

    private <T> void whileJoined(Function<BusNode, Future<T>> task, Completable<T> promise) {
        BusNode running = bus;
        if (running == null) {
            promise.fail(new IllegalStateException(NOT_JOINED));
        } else {
            task.apply(running).onComplete(promise);
        }
    }

    private BusNode joined() {
        BusNode running = bus;
        if (running == null) {
            throw new IllegalStateException(NOT_JOINED);
        }
        return running;
    }

    private BusMembers book() {
        return Objects.requireNonNull(members, "join first");
    }
}
