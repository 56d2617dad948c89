/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.Input;
import io.gossip.core.engine.WriteResult;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.PrefixListeners;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.transport.group.GroupPart;
import io.gossip.transport.group.Handover;
import io.gossip.transport.internal.address.HostEnvironment;
import io.gossip.transport.internal.node.MailFactory;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.peer.PeerChannel;
import io.gossip.transport.internal.peer.PeerPort;
import io.gossip.transport.internal.peer.PeerStreams;
import io.gossip.transport.internal.persistence.NodePersistence;
import io.gossip.transport.internal.vertx.CallbackDispatcher;
import io.gossip.transport.internal.vertx.EventDelivery;
import io.gossip.transport.internal.vertx.NodeContext;
import io.gossip.transport.internal.vertx.NodeInvoker;
import io.gossip.transport.internal.vertx.VertxVersion;
import io.gossip.transport.lifeline.Mail;
import io.gossip.transport.store.MemberStore;
import io.gossip.transport.store.StoreHealth;
import io.gossip.transport.tls.ConnectionSecurity;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One running member: an engine, its socket and its timer on one Vert.x event loop.
 *
 * <p>Handlers are called on the context of the node, one after another; an exception in one is logged and contained.
 *
 * <p>The node of a cluster manager is different, because its event loop is reserved for it. Its handlers run in order on the context
 * that set them, and its futures complete on the caller's context. A caller without a context gets a shared one of Vert.x. Only the
 * functions passed to {@link #withState} and {@link #configure}, and the liveness predicate, run on that loop.
 *
 * <p><b>Threads:</b> thread-safe; what touches the state is run on the context of the node.
 */
@SuppressWarnings("deprecation") // Handover is deprecated only for applications
public final class GossipNode {
    static {
        NodeInternals.install(new InternalsProvider());
    }

    private final NodeContext context;
    private final NodeIdentity self;
    private final SocketSupervisor socket;
    private final @Nullable NodePersistence memory;
    private final EngineDriver loop;
    private final @Nullable PeerPort port;
    private final NodeInvoker calls;
    private final Handover handover;
    private final NodeInternals internals = new Internals();

    GossipNode(
            NodeContext context,
            NodeIdentity self,
            SocketSupervisor socket,
            @Nullable NodePersistence memory,
            EngineDriver loop,
            @Nullable PeerPort port) {
        this.context = context;
        this.self = self;
        this.socket = socket;
        this.memory = memory;
        this.loop = loop;
        this.port = port;
        calls = new NodeInvoker(context, loop::isRunning, loop.ended());
        handover = new Handover(loop.ended());
    }

    /**
     * Starts a member on the current context if that is one of an event loop, else on a new one.
     *
     * @param vertx the instance to run on
     * @param options how it takes part; copied
     * @param initialKeyValues its first keys, versions 1, 2, 3 … in iteration order
     * @param transport carries its datagrams
     * @return the running node. Fails with one line that says what to change: {@link IllegalArgumentException} for
     *     options or keys that can never work, any other exception for what the environment refuses (address in use,
     *     unknown host)
     */
    public static Future<GossipNode> start(
            Vertx vertx, GossipNodeOptions options, Map<String, String> initialKeyValues, Transport transport) {
        Map<String, String> copy = Collections.unmodifiableMap(new LinkedHashMap<>(initialKeyValues));
        return start(vertx, options, self -> copy, transport, null);
    }

    /**
     * Starts a member that remembers: its keys, its node id, the members it met, and which generations it has used.
     *
     * <p>A function that writes one of the node's own keys ({@link #withState}) has its result handed out when the store
     * has the change; if that fails, the change stays in effect and the future fails with a
     * {@link io.gossip.transport.store.NotStoredException}.
     *
     * @param vertx the instance to run on
     * @param options how it takes part; copied. Without a node id it takes the remembered one, without a generation one
     *     that is greater than any it ever used
     * @param initialKeyValues what keys are configured for the identity that the node will have. A key whose configured
     *     value has not changed since the last start is as it was when the node stopped
     * @param transport carries its datagrams
     * @param store what it remembers by; opened now, closed when the node has stopped; null for a node that forgets
     * @return the running node, or why there is none, as for {@link #start(Vertx, GossipNodeOptions, Map, Transport)};
     *     also if the store cannot be opened or belongs to another node
     */
    public static Future<GossipNode> start(
            Vertx vertx,
            GossipNodeOptions options,
            Function<NodeIdentity, Map<String, String>> initialKeyValues,
            Transport transport,
            @Nullable MemberStore store) {
        VertxVersion.require();
        return NodeStarter.on(
                vertx, new GossipNodeOptions(options), initialKeyValues, transport, store, HostEnvironment.NONE);
    }

    /** Starts a member over UDP without keys; else as {@link #start(Vertx, GossipNodeOptions, Map, Transport)}. */
    public static Future<GossipNode> start(Vertx vertx, GossipNodeOptions options) {
        return start(vertx, options, Map.of());
    }

    /**
     * Starts a member over UDP, with the receive buffer that its options ask for; else as {@link #start(Vertx,
     * GossipNodeOptions, Map, Transport)}.
     */
    public static Future<GossipNode> start(
            Vertx vertx, GossipNodeOptions options, Map<String, String> initialKeyValues) {
        return start(vertx, options, initialKeyValues, UdpTransport.of(options));
    }

    /** {@return the identity of this node} */
    public NodeIdentity self() {
        return self;
    }

    /** {@return the cluster this node belongs to} */
    public String clusterId() {
        return loop.options().getClusterId();
    }

    /** {@return where the socket listens, with the port that was really bound} */
    public GossipAddress listenAddress() {
        return socket.address();
    }

    /** {@return a copy of the options in force, with node id and generation filled in} */
    public GossipNodeOptions options() {
        return new GossipNodeOptions(loop.options());
    }

    /**
     * Has the node take part in another way, without stopping it. Everything is checked before anything is changed. What
     * changes live is changed; what does not is named in the result and left as it was. Nobody is found dead, and nothing
     * that is held beyond a lower limit is dropped, because of the change.
     *
     * <p>New seed nodes are gossiped with at once, host names among them looked up at once; whether a name resolves decides
     * nothing here. A node id or generation of null stands for those in use. The liveness predicate and the seed source stay.
     *
     * @param wanted all options, also those that stay as they are; copied
     * @return what was changed and what needs a restart. Fails, and changes nothing, with {@link
     *     IllegalArgumentException} for options that can never work, {@link IllegalStateException} if the node is closed
     */
    public Future<Reconfiguration> reconfigure(GossipNodeOptions wanted) {
        GossipNodeOptions copy = new GossipNodeOptions(wanted);
        return calls.whileRunning(() -> Future.succeededFuture(loop.reconfigure(copy)));
    }

    /**
     * Tells what {@link #reconfigure} would do, and does nothing.
     *
     * @param keyValues keys that are to be set afterwards
     * @return what would be changed and what needs a restart
     * @throws IllegalArgumentException for options that can never work
     * @throws io.gossip.core.engine.RefusedWriteException if one of the keys could not be set then
     */
    public Reconfiguration preview(GossipNodeOptions wanted, Map<String, String> keyValues) {
        return ReconfigurationPlan.of(loop.options(), wanted, self, socket.transport())
                .outcomeWith(keyValues);
    }

    /**
     * Runs a function with the state, on the node's context. That holds for the node of a cluster manager too: a function that blocks
     * stops its heartbeats, and callbacks that the function registers also run on the node's event loop.
     *
     * @param function gets access for the time of the call; must not block
     * @param <T> what it returns
     * @return what it returned or threw. After the node was closed the state can still be read, as long as Vert.x is
     *     running; writes then throw {@link IllegalStateException}
     */
    public <T> Future<T> withState(Function<? super ClusterAccess, ? extends T> function) {
        return context.call(() -> loop.withState(Map.of(), function));
    }

    /**
     * Runs a function that writes what is configured now, as {@link #withState} does; and has a node that remembers take
     * note of the configuration together with what is written. At the next start, a key whose configured value is still
     * this one is as it was when the node stopped.
     *
     * @param configured the keys whose configuration has changed; null for one that is no longer configured. Copied. A reserved
     *     name among them is no key, but a note for the next start
     * @param function gets access for the time of the call; must not block
     * @param <T> what it returns
     * @return what it returned or threw; if it threw, the former configuration is remembered. Fails with
     *     {@link IllegalStateException} if the node is closed
     */
    public <T> Future<T> configure(
            Map<String, @Nullable String> configured, Function<? super ClusterAccess, ? extends T> function) {
        Map<String, @Nullable String> copy = new LinkedHashMap<>(configured);
        return calls.whileRunning(() -> loop.withState(copy, function));
    }

    /** {@return what was {@linkplain #configure configured} when the node ran last; empty if it does not remember} */
    public Map<String, String> formerConfiguration() {
        return memory == null ? Map.of() : memory.formerlyConfigured();
    }

    /**
     * Waits until others know this node's own state up to a version, as a {@link WriteResult} has it. Each of them is asked, so
     * that takes one way there and back as a rule. Members of other programs, and of releases before this was there, are
     * confirmed by what they tell in their rounds.
     *
     * @param version a version of this node's own state, unsigned
     * @param members for whom to wait; empty for all that are live now. Who does not live any more is not waited for
     * @param patience how long to wait at most, above 0
     * @return the members that did not confirm in time; empty when all did. Fails with {@link IllegalStateException} if the
     *     node is closed
     * @throws IllegalArgumentException if there is no patience
     */
    public Future<Set<NodeIdentity>> awaitKnown(long version, Set<NodeIdentity> members, Duration patience) {
        if (patience.isNegative() || patience.isZero()) {
            throw new IllegalArgumentException("patience must be above 0, was " + patience);
        }
        return calls.whileRunning(() -> loop.awaitKnown(version, members, patience.toNanos()));
    }

    /**
     * Opens a handshake with an address now.
     *
     * @param target where to send a SYN
     * @return completes when it was sent; fails if it could not be or the node is closed
     */
    public Future<Void> gossip(GossipAddress target) {
        return calls.whileRunning(() -> loop.handle(new Input.GossipRequested(target)));
    }

    /** {@return this node and all live members, in identity order} */
    public Future<List<NodeIdentity>> liveNodes() {
        return withState(ClusterAccess::liveNodes);
    }

    /** {@return all listed members that are dead or left, in identity order} */
    public Future<List<NodeIdentity>> deadNodes() {
        return withState(ClusterAccess::deadNodes);
    }

    /** {@return the whole picture} */
    public Future<ClusterSnapshot> snapshot() {
        return withState(ClusterAccess::snapshot);
    }

    /** {@return counters and gauges of the engine} */
    public Future<EngineStats> stats() {
        return withState(ClusterAccess::stats);
    }

    /**
     * Sets who is told of changes from now on; {@link #observe} for who needs the state before them as well (called
     * with all changes of one step, in order; null for nobody).
     */
    public GossipNode changeHandler(@Nullable Handler<List<ClusterEvent>> handler) {
        loop.listeners().changeHandler(callbacks().bind(handler));
        return this;
    }

    /**
     * Hands out a snapshot and then, without a gap, every later change.
     *
     * @param first called once, with the picture that the changes start from
     * @param changes called with all changes of one step, in order
     * @return completes after {@code first} returned, or fails with what it threw and then hands out no changes; cancel
     *     the subscription to hear no more
     */
    public Future<Subscription> observe(Handler<ClusterSnapshot> first, Handler<List<ClusterEvent>> changes) {
        if (!callbacks().isDirect()) {
            return observeOnCaller(first, changes);
        }
        return context.call(() -> loop.withState(Map.of(), ClusterAccess::snapshot)
                .map(snapshot -> {
                    first.handle(snapshot);
                    return until(loop.listeners().observe(changes));
                }));
    }

    private Future<Subscription> observeOnCaller(Handler<ClusterSnapshot> first, Handler<List<ClusterEvent>> changes) {
        EventDelivery delivery = new EventDelivery(callbacks());
        Promise<Void> begun = Promise.promise();
        Handler<ClusterSnapshot> begin = snapshot -> delivery.execute(() -> {
            try {
                first.handle(snapshot);
            } catch (Throwable failure) {
                delivery.end();
                begun.fail(failure);
                return;
            }
            begun.complete();
        });
        return context.call(() -> observe(begin, events -> delivery.execute(() -> changes.handle(events))))
                .compose(observing -> begun.future()
                        .onFailure(failure -> observing.cancel())
                        .<Subscription>map(done -> () -> {
                            delivery.end();
                            return observing.cancel();
                        }));
    }

    /**
     * Subscribes to keys that are set by any member, this one included.
     *
     * @param prefix what the keys start with; empty for all keys
     * @param listener called like the other handlers, after the change, with the key behind the prefix
     * @return completes when the listener will hear of every later change; cancel the subscription to hear no more
     */
    public Future<Subscription> subscribe(String prefix, PrefixListeners.KeyListener listener) {
        EventDelivery delivery = new EventDelivery(callbacks());
        return context.call(() -> {
            PrefixListeners.Registration registration = loop.listeners()
                    .subscribe(
                            prefix,
                            (key, value, owner) -> delivery.execute(() -> listener.onChange(key, value, owner)));
            return Future.succeededFuture(until(() -> {
                registration.close();
                delivery.end();
            }));
        });
    }

    private Subscription until(Runnable end) {
        return () -> calls.run(end);
    }

    /** Sets who is told that this node is far behind and may want to catch up by other means (null for nobody). */
    public GossipNode catchUpHandler(@Nullable Runnable handler) {
        Executor caller = callbacks().executor();
        loop.listeners().catchUpHandler(handler == null ? null : () -> caller.execute(handler));
        return this;
    }

    /**
     * Sets who is told of the live nodes: now, and whenever their set or one of their max versions changed (called with
     * the states of all live nodes, in identity order; null for nobody).
     */
    public GossipNode liveNodesHandler(@Nullable Handler<List<NodeSnapshot>> handler) {
        loop.listeners().liveNodesHandler(callbacks().bind(handler));
        if (handler != null) {
            context.run(() -> loop.handle(new Input.LiveNodesWatched()));
        }
        return this;
    }

    /** Sets who is told what an operator should know (null for nobody); it is logged in any case. */
    public GossipNode noticeHandler(@Nullable Handler<Effect.Notice> handler) {
        loop.listeners().noticeHandler(callbacks().bind(handler));
        return this;
    }

    /**
     * Sets who is told how long each gossip round took: choosing peers, putting the datagrams together and handing them
     * to the socket, judging who is alive, and what the handlers of the application did because of it (called
     * after each round; null for nobody).
     */
    public GossipNode roundHandler(@Nullable Handler<Duration> handler) {
        loop.listeners().roundHandler(callbacks().bind(handler));
        return this;
    }

    private CallbackDispatcher callbacks() {
        return context.callbacks();
    }

    /**
     * Adds an observer of the duration of each gossip round, without replacing the {@link #roundHandler}. May be called
     * from any thread.
     *
     * @param observer called like the other handlers, after each round
     * @return the subscription; cancel it to remove the observer
     */
    public Subscription observeRounds(Handler<Duration> observer) {
        EventDelivery delivery = new EventDelivery(callbacks());
        Runnable remove = loop.listeners().observeRounds(duration -> delivery.execute(() -> observer.handle(duration)));
        return until(() -> {
            remove.run();
            delivery.end();
        });
    }

    /** For the modules of gossip: what protects TCP connections between members by the secrets of this node. */
    public ConnectionSecurity connectionSecurity() {
        return socket.security();
    }

    /**
     * Opens the message channel of the peer port. Messages are sent and received on the node's context.
     *
     * @param reader receives the messages of other members
     * @return the channel; fails with {@link IllegalStateException} if the node has no peer port or is closed
     * @deprecated The channel carries the Raft traffic of {@code gossip-consistent}, and opening it again takes that
     *     traffic away from Raft. Use the direct messages of {@code gossip-messaging} instead.
     */
    @Deprecated(since = "0.3.0")
    public Future<Mail> openMail(Mail.Reader reader) {
        return internals.openChannel(reader::received).map(MailFactory::wrap);
    }

    /**
     * Registers the node's participation in the Raft group. The node leaves the group before it leaves the cluster.
     *
     * @param part the participation, which {@link #group} then returns
     * @deprecated {@code gossip-consistent} registers itself. Applications have no reason to call this method.
     */
    @Deprecated(since = "0.3.0")
    public void takePart(GroupPart part) {
        handover.takePart(part);
    }

    /** {@return its part in consistent data; empty if it takes none} */
    public Optional<GroupPart> group() {
        return handover.part();
    }

    /**
     * Tells the others that this node is leaving, without stopping it.
     *
     * @return completes when the goodbye was sent
     */
    public Future<Void> leave() {
        return handover.before(() -> calls.whileRunning(() -> loop.handle(new Input.LeaveRequested())));
    }

    /**
     * Says goodbye, answers those who ask for at most 2 s, then stops. Idempotent.
     *
     * @return completes when the address is free again and the store has everything and is given up. For a store that does
     *     not answer it waits 5 s; what is lost then is logged, and the store stays in use until it answers
     */
    public Future<Void> close() {
        return handover.before(() -> calls.end(loop::close));
    }

    /**
     * Stops without a goodbye. Idempotent.
     *
     * @return completes when the address is free again and the store is given up, as for {@link #close}
     */
    public Future<Void> abort() {
        return calls.end(loop::abort);
    }

    /** {@return completes when the node has stopped; fails with the reason after an abnormal end} */
    public Future<Void> termination() {
        return callbacks().relay(loop.ended());
    }

    /** {@return how the socket is doing, now} */
    public TransportHealth health() {
        return socket.health();
    }

    /** {@return how the store is doing, now} */
    public StoreHealth storeHealth() {
        return memory == null ? new StoreHealth(StoreHealth.State.NONE, 0, Optional.empty()) : memory.health();
    }

    private final class Internals extends NodeInternals {
        @Override
        public CallbackDispatcher callbacks() {
            return context.callbacks();
        }

        @Override
        public Future<PeerChannel> openChannel(PeerChannel.Receiver receiver) {
            return calls.whileRunning(() -> port == null
                    ? Future.failedFuture(new IllegalStateException("the node has no TCP port"))
                    : Future.succeededFuture(port.openChannel(receiver)));
        }

        @Override
        public Future<Optional<PeerStreams>> openStreams(PeerStreams.Acceptor acceptor) {
            return calls.whileRunning(
                    () -> Future.succeededFuture(Optional.ofNullable(port).map(open -> open.openStreams(acceptor))));
        }

        @Override
        public Future<List<String>> retryUnresolvedSeeds() {
            return calls.whileRunning(() -> Future.succeededFuture(loop.retryUnresolvedSeeds()));
        }

        @Override
        public void registerGroup(GroupPart part) {
            handover.takePart(part);
        }
    }

    private static final class InternalsProvider implements NodeInternals.Provider {
        @Override
        public NodeInternals of(GossipNode node) {
            return node.internals;
        }

        @Override
        public long maxStateBytes(GossipNodeOptions options) {
            return EngineConfigFactory.maxStateBytes(
                    options, Runtime.getRuntime().maxMemory());
        }

        @Override
        public Future<GossipNode> startEmbedded(Vertx vertx, GossipNodeOptions options, HostEnvironment environment) {
            return NodeStarter.on(
                    vertx,
                    new GossipNodeOptions(options),
                    self -> Map.of(),
                    UdpTransport.of(options),
                    null,
                    environment);
        }
    }
}
