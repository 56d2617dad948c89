/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.driver;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.engine.Input;
import io.gossip.core.engine.Step;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.internal.table.Pause;
import io.gossip.core.internal.table.SeedReplies;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.internal.address.AddressSelectionRules;
import io.gossip.transport.internal.discovery.PeriodicSeedRefresher;
import io.gossip.transport.internal.discovery.SecretMismatches;
import io.gossip.transport.internal.discovery.SeedLookups;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.event.ApplicationListenerDispatcher;
import io.gossip.transport.internal.event.NodeActivityLogger;
import io.gossip.transport.internal.health.AddressWatch;
import io.gossip.transport.internal.health.LoopWatch;
import io.gossip.transport.internal.health.NodeHealth;
import io.gossip.transport.internal.liveness.ProbeTimes;
import io.gossip.transport.internal.liveness.Prober;
import io.gossip.transport.internal.liveness.TcpConnectionCrashDetector;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.option.NodeOptionTable;
import io.gossip.transport.internal.option.NodeSettings;
import io.gossip.transport.internal.peer.BestEffortPeerChannel;
import io.gossip.transport.internal.peer.PeerPortConnectionManager;
import io.gossip.transport.internal.persistence.NodeStateRecorder;
import io.gossip.transport.internal.socket.SocketReopenSupervisor;
import io.gossip.transport.internal.startup.LocalPorts;
import io.gossip.transport.internal.timer.CancellableTimerGroup;
import io.gossip.transport.internal.timer.GossipRoundScheduler;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Drives the engine of a running node. It passes datagrams, timer events and commands to the engine one at a time, and
 * carries out the resulting effects. It makes no protocol decisions. Confined to the node's context, except for
 * {@link #options}, {@link #health} and {@link #ended}.
 */
public final class EngineDriver {
    /** The first round waits at most this long for the seed names, so that a slow name server cannot delay joining. */
    private static final long FIRST_LOOKUP_MILLIS = 5_000;

    private static final long ALONE_WARNING_MILLIS = 3_000;
    /** A limit of a stop. Members that have missed the leave learn of it from others, or detect a failure. */
    private static final long LEAVE_TIMEOUT_MILLIS = 2_000;

    private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Future<Void> DONE = Future.succeededFuture();

    private enum Phase {
        RUNNING,
        LEAVING,
        STOPPED
    }

    private final NodeEventLoopContext context;
    private final Environment environment;
    private final Gossiper engine;
    private final SocketReopenSupervisor socket;
    private final PeriodicSeedRefresher seeds;
    private final SecretMismatches mismatches;
    private final List<GossipAddress> localRange;
    private final Promise<Void> firstSeedLookup = Promise.promise();
    private final GossipRoundScheduler rounds;
    private final MemberTable members;
    private final ApplicationListenerDispatcher listeners;
    private final @Nullable NodeStateRecorder persistence;
    private final @Nullable TcpConnectionCrashDetector liveness;
    private final @Nullable BestEffortPeerChannel tunnel;
    private final Prober prober;
    private final Logger logger;
    private final RateLimitedLog rateLimitedLog;
    private final NodeActivityLogger log;
    private final NodeHealth health;
    private final LoopWatch.Pulse roundPulse;
    private final Promise<Void> ended = Promise.promise();
    private volatile GossipNodeOptions options; // the object is never modified once assigned
    private ProbeTimes probeTimes;
    private Phase phase = Phase.RUNNING;
    private Future<Void> lastSent = DONE;
    private final CancellableTimerGroup timers;
    private final Map<Long, Promise<Set<NodeIdentity>>> pendingAcks = new HashMap<>();
    private long nextId;

    /**
     * Creates a driver. {@code persistence} is null without a store, and {@code peerPort} without a peer
     * port. {@code isAddressFromRoutes} says whether a restart would choose the address again.
     */
    public EngineDriver(
            NodeEventLoopContext context,
            GossipNodeOptions options,
            Gossiper engine,
            MemberTable members,
            SocketReopenSupervisor socket,
            PeriodicSeedRefresher seeds,
            List<GossipAddress> localRange,
            RandomGenerator jitter,
            @Nullable NodeStateRecorder persistence,
            @Nullable PeerPortConnectionManager peerPort,
            boolean isAddressFromRoutes,
            Logger logger) {
        this.context = context;
        this.environment = Environment.of(context.vertx());
        this.options = options;
        this.engine = engine;
        this.socket = socket;
        this.seeds = seeds;
        this.mismatches = new SecretMismatches(environment.nanoTime());
        this.localRange = localRange;
        this.rounds = new GossipRoundScheduler(
                context, environment::nanoTime, jitter, this::round, options.getGossipIntervalMillis());
        this.members = members;
        this.timers = new CancellableTimerGroup(context);
        this.persistence = persistence;
        this.probeTimes = probeTimes(options, environment);
        LivenessActions actions = new LivenessActions();
        this.prober = new Prober(members, peerPort, context, environment::nanoTime, actions);
        this.liveness = peerPort == null || !options.isLifeLine()
                ? null
                : new TcpConnectionCrashDetector(
                        members, peerPort, context, environment::nanoTime, jitter, prober, actions);
        this.tunnel = peerPort == null
                ? null
                : peerPort.openTunnel(
                        this::receivedByTunnel, () -> engine.config().authenticated());
        this.logger = logger;
        this.health = newHealth(isAddressFromRoutes);
        this.roundPulse = health.loop().add(FIRST_LOOKUP_MILLIS);
        this.rateLimitedLog = new RateLimitedLog(logger, environment::nanoTime, LOG_PERIOD_NANOS);
        this.listeners = new ApplicationListenerDispatcher(rateLimitedLog);
        this.log = new NodeActivityLogger(
                VertxAwareLoggerFactory.of(NodeActivityLogger.class),
                engine.config().self(),
                environment::nanoTime);
    }

    /** Watches the address of the socket, or the advertised one if the socket has the wildcard address. */
    private NodeHealth newHealth(boolean isAddressFromRoutes) {
        boolean isBound = !socket.address().isWildcard();
        InetAddress address = socket.transport().hasTcp()
                ? AddressSelectionRules.ip(
                        isBound ? socket.address() : engine.config().self().gossipAddress())
                : InetAddress.getLoopbackAddress(); // the addresses of other transports are not the machine's
        TimerScheduler readerTimers =
                (millis, task) -> TimerHandleFactory.setTimer(context.vertx().getOrCreateContext(), millis, task);
        return new NodeHealth(
                new LoopWatch(environment::nanoTime, context::hasEnded, readerTimers, logger),
                new AddressWatch(environment, address, isAddressFromRoutes, logger));
    }

    private static ProbeTimes probeTimes(GossipNodeOptions options, Environment environment) {
        return new ProbeTimes(
                options.getGossipIntervalMillis(),
                NodeOptionTable.silenceTimeoutMillis(NodeSettings.of(options).values()),
                options.getPauseTimeout().toMillis(),
                environment.refusalDelayMillis());
    }

    public Future<Boolean> hasSuccessor(NodeIdentity member) {
        return prober.hasSuccessor(member);
    }

    public NodeHealth health() {
        return health;
    }

    public void begin(boolean isClusterManager) {
        log.started(options.getClusterId());
        health.address().check();
        if (tunnel != null) {
            perform(engine.announceTunnel(tunnel.port(), environment.nanoTime()));
        }
        if (options.isLiteMember()) {
            announce(ReservedKeys.LITE, "");
        }
        announce(ReservedKeys.CAN, Capabilities.ofNode(engine.config().abilities()));
        announce(ReservedKeys.PROTOCOL, ProtocolVersion.codes());
        String zone = options.getZone();
        if (zone != null) {
            announce(ReservedKeys.ZONE, zone);
        }
        if (liveness != null) {
            liveness.begin();
        }
        if (isClusterManager) {
            socket.onMismatch(this::secretMismatched);
        }
        socket.begin(this::received, this::announce);
        rounds.startWithin(FIRST_LOOKUP_MILLIS);
        timers.set(ALONE_WARNING_MILLIS, () -> warnIfAlone(isClusterManager));
        seeds.onLookup((all, confirmed) -> step(nowNanos -> engine.seedsLookedUp(all, confirmed, nowNanos)));
        seeds.start(this::seedsResolved).onComplete(lookedUp -> {
            rounds.start();
            firstSeedLookup.complete();
        });
    }

    private void seedsResolved(Set<GossipAddress> addresses) {
        mismatches.setSeeds(addresses);
        handle(new Input.SeedNodesResolved(addresses));
    }

    private void secretMismatched(GossipAddress source) {
        // Local discovery also finds unrelated applications.
        if (phase != Phase.RUNNING || LocalPorts.isNeighbour(source, localRange, options.getSeedNodes())) {
            return;
        }
        switch (mismatches.received(source, environment.nanoTime())) {
            case NONE -> {}
            case CONTACT -> contact(source, null);
            case LOOK_UP -> seeds.refresh();
        }
    }

    public SeedReplies seedReplies() {
        return engine.readClosed(SeedReplies::of, environment.nanoTime());
    }

    public List<GossipAddress> seedsWithOtherSecret() {
        return mismatches.recent(environment.nanoTime());
    }

    public Future<Void> firstSeedLookup() {
        return firstSeedLookup.future();
    }

    public Future<Void> refreshSeeds() {
        return seeds.refresh();
    }

    public List<List<GossipAddress>> seedAnswers() {
        return seeds.answers();
    }

    public SeedLookups seedLookups() {
        return seeds.lookups();
    }

    public List<String> retryUnresolvedSeeds() {
        return seeds.retryUnresolved();
    }

    /** Warns that no seed responds, because a mistyped seed address has no other symptom. A cluster manager warns itself. */
    private void warnIfAlone(boolean isClusterManager) {
        List<String> asked = new ArrayList<>(options.otherSeedNodes());
        if (options.getSeedSource() != null) {
            asked.add("those of the seed source");
        }
        if (!isClusterManager && phase == Phase.RUNNING && members.isAlone() && !asked.isEmpty()) {
            logger.log(
                    Level.WARNING,
                    "no seed node has responded within " + ALONE_WARNING_MILLIS / 1_000 + " s ("
                            + String.join(", ", asked)
                            + "): this member is alone and keeps trying. Check the seed addresses and"
                            + " the cluster id, that UDP is not blocked, and that all members have the same secret or none");
        }
    }

    // ---- inputs

    private void received(Datagram datagram) {
        handle(new Input.Received(datagram.bytes(), datagram.source()));
        endRefills();
        prober.datagramReceived(datagram.source());
        List<GossipAddress> foreign = engine.takeForeignAddresses();
        if (!foreign.isEmpty()) {
            checkForeign(foreign);
        }
    }

    private void receivedByTunnel(NodeIdentity sender, byte[] datagram) {
        if (phase != Phase.STOPPED) {
            received(new Datagram(datagram, sender.gossipAddress()));
        }
    }

    private void checkForeign(List<GossipAddress> addresses) {
        for (GossipAddress foreign : addresses) {
            seeds.confirm(foreign);
            if (liveness != null) {
                members.at(foreign).toList().forEach(member -> liveness.mayBeReplaced(member.identity()));
            }
        }
    }

    /** {@return the members that did not acknowledge in time} */
    public Future<Set<NodeIdentity>> awaitKnown(long version, Set<NodeIdentity> members, long timeoutNanos) {
        Promise<Set<NodeIdentity>> settled = Promise.promise();
        long id = nextId++;
        pendingAcks.put(id, settled);
        handle(new Input.KnowledgeAwaited(id, version, members, timeoutNanos));
        return settled.future();
    }

    private void round() {
        long startNanos = environment.nanoTime();
        prober.roundBegan(startNanos);
        handle(new Input.RoundDue());
        endRefills();
        rounds.next(engine.nextRoundNanos());
        roundPulse.beat(maxRoundGapMillis());
        prober.roundEnded();
        if (persistence != null) {
            persistence.roundDone().forEach(peer -> contact(peer.address(), peer.nodeId()));
        }
        if (health.address().state() != AddressWatch.State.PRESENT) {
            health.address().check();
        }
        listeners.roundDone(environment.nanoTime() - startNanos);
    }

    private long maxRoundGapMillis() {
        return options.getGossipIntervalMillis() * 5 / 4; // the scheduler adds jitter
    }

    /**
     * Runs a command, and persists the changed configuration together with its writes. After the node has stopped, the
     * command can only read.
     */
    public <T> Future<T> withState(
            Map<String, @Nullable String> configured, Function<? super ClusterAccess, ? extends T> command) {
        if (phase != Phase.RUNNING) {
            return Future.succeededFuture(engine.readClosed(command, environment.nanoTime()));
        }
        Step<T> step = engine.withState(command, environment.nanoTime());
        perform(step.effects());
        if (step.failure() != null) {
            return Future.failedFuture(step.failure());
        }
        return persistence == null
                ? Future.succeededFuture(step.value())
                : persistence.stored(step.wroteKeys(), configured).map(step.value());
    }

    /** Carries out the requests of the prober and the life line. */
    private final class LivenessActions implements Prober.Node {
        @Override
        public void sendSyn(GossipAddress member) {
            contact(member, null);
        }

        @Override
        public void gone(NodeIdentity member) {
            handle(new Input.ProcessGone(member));
        }

        @Override
        public void write(String key, String value) {
            announce(key, value);
        }

        @Override
        public void unreachable(NodeIdentity member) {
            perform(engine.unreachable(member, environment.nanoTime()));
        }

        @Override
        public long silenceMillis(NodeIdentity member) {
            return TimeUnit.NANOSECONDS.toMillis(engine.silenceNanos(member, environment.nanoTime()));
        }

        @Override
        public long heartbeat(NodeIdentity member) {
            return engine.heartbeat(member);
        }

        @Override
        public double suspicion(NodeIdentity member) {
            return engine.phi(member, environment.nanoTime()) / options.getPhiThreshold();
        }

        @Override
        public void excuse(NodeIdentity member, long silenceMillis) {
            engine.excuse(member, TimeUnit.MILLISECONDS.toNanos(silenceMillis));
        }

        @Override
        public void setPause(NodeIdentity member, Pause pause) {
            List<MemberEvent> events = members.setPause(member, pause, environment.nanoTime());
            if (!events.isEmpty()) {
                String change = switch (pause) {
                    case NONE -> " is no longer paused";
                    case SHORT -> " is paused: it is silent, but its machine accepts connections";
                    case LONG -> " is still paused, so its keys move, and writes no longer wait for it";
                };
                logger.log(Level.INFO, "Member " + ErrorTextSanitizer.oneLine(member.toString()) + change);
                tableChanged(events);
                listeners.pauseChanged();
            }
        }

        @Override
        public ProbeTimes times() {
            return probeTimes;
        }
    }

    /** Writes a reserved key of this node. */
    public void announce(String key, String value) {
        Step<?> step = engine.withState(access -> access.setReserved(key, Optional.of(value)), environment.nanoTime());
        Throwable failure = step.failure();
        if (failure != null) {
            rateLimitedLog.log(
                    Level.WARNING,
                    key,
                    () -> "Cannot write the library's own key '" + key + "', so other members will not see its value: "
                            + failure.getMessage() + ". After you have corrected that, restart this member");
        }
        perform(step.effects());
    }

    /** {@return a future that completes when all datagrams that the input caused have been sent} */
    public Future<Void> handle(Input input) {
        return step(nowNanos -> {
            List<Effect> effects = engine.handle(input, nowNanos);
            return input instanceof Input.Received received
                    ? withoutNeighbourNotice(effects, received.source())
                    : effects;
        });
    }

    /** See {@link Gossiper#contact}. */
    public Future<Void> contact(GossipAddress target, @Nullable String nodeId) {
        return step(nowNanos -> engine.contact(target, nodeId, nowNanos));
    }

    private Future<Void> step(LongFunction<List<Effect>> call) {
        List<Effect> effects;
        try {
            effects = call.apply(environment.nanoTime());
        } catch (RuntimeException | AssertionError | StackOverflowError bug) {
            socket.engineFailed();
            rateLimitedLog.log(
                    Level.ERROR,
                    "engine",
                    () -> "the gossip engine threw an exception and the node keeps running; please report this bug",
                    bug);
            return DONE;
        }
        return perform(effects);
    }

    /** Local discovery contacts every cluster on the machine, so another cluster id is no fault unless a seed has it. */
    private List<Effect> withoutNeighbourNotice(List<Effect> effects, GossipAddress source) {
        if (!hasOtherCluster(effects) || !LocalPorts.isNeighbour(source, localRange, options.getSeedNodes())) {
            return effects;
        }
        logger.log(
                Level.INFO,
                "The member at " + source + " on this machine has another cluster id, so the two stay apart");
        return effects.stream().filter(effect -> !isOtherCluster(effect)).toList();
    }

    /** This runs for each datagram, where a stream is too costly. */
    private static boolean hasOtherCluster(List<Effect> effects) {
        for (int i = 0; i < effects.size(); i++) {
            if (isOtherCluster(effects.get(i))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOtherCluster(Effect effect) {
        return effect instanceof Effect.Notice notice && notice.kind() == Effect.Notice.Kind.BAD_CLUSTER;
    }

    // ---- effects

    /**
     * Sends datagrams first, so that the application's handlers cannot delay a response. If the step changed another
     * member's keys, datagrams that may confirm them go last: their writer may act as soon as it has the confirmation,
     * and expects that the handlers on this event loop have seen them. Each group keeps its order.
     */
    private Future<Void> perform(List<Effect> effects) {
        boolean holdsConfirmations = changesKeysOfOthers(effects);
        Future<Void> sent = DONE;
        int sends = 0;
        for (Effect effect : effects) {
            if (effect instanceof Effect.Send send && !(holdsConfirmations && mayConfirm(send))) {
                sent = both(sent, send(send));
                sends++;
            }
        }
        log.logStep(effects);
        if (sends < effects.size()) {
            report(effects);
        }
        if (holdsConfirmations) {
            for (Effect effect : effects) {
                if (effect instanceof Effect.Send send && mayConfirm(send)) {
                    sent = both(sent, send(send));
                }
            }
        }
        if (phase == Phase.LEAVING) {
            lastSent = both(lastSent, sent);
            if (engine.hasLeft()) {
                lastSent.onComplete(ignored -> endLeave());
            }
        }
        return sent;
    }

    private boolean changesKeysOfOthers(List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Changed changed
                    && changed.event() instanceof ClusterEvent.KeysChanged keys
                    && !keys.identity().equals(engine.config().self())) {
                return true;
            }
        }
        return false;
    }

    /** Receipts confirm versions, and so do the digests that SYNs and SYN-ACKs carry. */
    private static boolean mayConfirm(Effect.Send send) {
        return send.purpose() == Effect.Purpose.RECEIPT || send.type() != EngineStats.DatagramType.ACK;
    }

    private Future<Void> send(Effect.Send send) {
        Future<Void> sent = socket.send(send.datagram(), send.target(), send.purpose());
        return sent.succeeded()
                ? sent
                : sent.onFailure(failure -> health.address().check());
    }

    private void report(List<Effect> effects) {
        List<ClusterEvent> changes = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Changed changed) {
                changes.add(changed.event());
            }
        }
        if (!changes.isEmpty()) {
            changed(List.copyOf(changes));
        }
        effects.forEach(this::dispatch);
    }

    private void endRefills() {
        List<MemberEvent> events = members.endRefills();
        if (!events.isEmpty()) {
            tableChanged(events);
        }
        listeners.refillsMayHaveEnded();
    }

    private void tableChanged(List<MemberEvent> events) {
        seeds.alone(members.isAloneButForLite());
        if (persistence != null) {
            persistence.changed(events);
        }
        if (liveness != null) {
            liveness.changed(events);
        }
        listeners.membersChanged(events);
    }

    private void changed(List<ClusterEvent> changes) {
        tableChanged(members.apply(changes, environment.nanoTime()));
        listeners.changed(changes);
        for (ClusterEvent change : changes) {
            if (change instanceof ClusterEvent.MemberDead || change instanceof ClusterEvent.MemberLeft) {
                seeds.confirm(change.identity().gossipAddress());
            }
        }
    }

    private void dispatch(Effect effect) {
        if (effect instanceof Effect.Send || effect instanceof Effect.Changed) {
            return; // already handled
        }
        if (effect instanceof Effect.LiveNodesChanged changed) {
            listeners.liveNodesChanged(changed.liveNodes());
        } else if (effect instanceof Effect.Tunnel copy) {
            Objects.requireNonNull(tunnel).send(copy.target(), copy.port(), copy.datagram());
        } else if (effect instanceof Effect.WakeLater later) {
            timers.set(1 + TimeUnit.NANOSECONDS.toMillis(later.delayNanos()), () -> handle(new Input.Woken()));
        } else if (effect instanceof Effect.KnowledgeSettled settled) {
            Promise<Set<NodeIdentity>> waiting = pendingAcks.remove(settled.id());
            if (waiting != null) {
                waiting.complete(settled.missing());
            }
        } else if (effect instanceof Effect.CatchUpSuggested) {
            listeners.catchUpSuggested();
        } else if (effect instanceof Effect.Refused refused) {
            rateLimitedLog.log(Level.WARNING, refused.malformed().error(), () -> NodeActivityLogger.text(refused));
        } else if (effect instanceof Effect.Notice notice) {
            logger.log(Level.WARNING, ErrorTextSanitizer.oneLine(notice.text()));
            if (notice.kind() == Effect.Notice.Kind.SUPERSEDED) {
                withState(Map.of(), ClusterAccess::stats).onSuccess(stats -> health.setDisplaced(stats.superseded()));
            }
            listeners.noticed(notice);
        } else {
            throw new AssertionError("unhandled effect: " + effect);
        }
    }

    // ---- shutdown

    public boolean isRunning() {
        return phase == Phase.RUNNING;
    }

    /** Announces a graceful leave, and stops when the notified members have confirmed it or the timeout expires. */
    public Future<Void> close() {
        if (phase == Phase.RUNNING) {
            phase = Phase.LEAVING;
            prober.cancelResume();
            health.close();
            rounds.stop();
            seeds.stop();
            timers.set(LEAVE_TIMEOUT_MILLIS, this::endLeave);
            step(engine::leave);
        }
        return ended();
    }

    private void endLeave() {
        Map<NodeIdentity, Long> unconfirmed = engine.unconfirmedLeave();
        if (phase == Phase.LEAVING && !unconfirmed.isEmpty()) {
            long version = engine.readClosed(access -> access.node(access.self()), environment.nanoTime())
                    .orElseThrow()
                    .maxVersion();
            StringJoiner names = new StringJoiner(", ");
            unconfirmed.forEach((member, shown) -> names.add(ErrorTextSanitizer.oneLine(member.toString())
                    + (shown == 0 ? " confirmed nothing" : " confirmed version " + shown)));
            logger.log(
                    Level.WARNING,
                    "This member stops although others have not confirmed its leave at version " + version + ": "
                            + names
                            + ". Unless another member relays it, they miss the last writes, and list this member as dead."
                            + " Check those members and the network, or call awaitKnown after large writes");
        }
        stop();
    }

    /** Stops without a graceful leave. */
    public Future<Void> abort() {
        stop();
        return ended();
    }

    private void stop() {
        if (phase != Phase.STOPPED) {
            prober.stop();
            if (liveness != null) {
                liveness.stop(phase == Phase.LEAVING);
            }
            phase = Phase.STOPPED;
            health.close();
            timers.cancelAll();
            pendingAcks
                    .values()
                    .forEach(waiting -> waiting.fail(new IllegalStateException(
                            "The gossip node was closed while it waited for acknowledgements, so other members may or may not"
                                    + " have the write. If it matters, repeat it after the node has restarted")));
            pendingAcks.clear();
            rounds.stop();
            seeds.stop();
            socket.close()
                    .eventually(() -> persistence == null ? DONE : persistence.close())
                    .onComplete(closed -> {
                        context.forgetOwner();
                        log.stopped();
                        ended.handle(closed);
                    });
        }
    }

    /** Completes when the socket is closed, and the store is closed or has timed out. May be called from any thread. */
    public Future<Void> ended() {
        return ended.future();
    }

    // ---- options and listeners

    /** Returns the current options, which must not be modified. May be called from any thread. */
    public GossipNodeOptions options() {
        return options;
    }

    /** Applies new options. Throws without changing anything if they are invalid. */
    public Reconfiguration reconfigure(GossipNodeOptions wanted) {
        ReconfigurationPlan change = ReconfigurationPlan.of(
                options, wanted, engine.config().self(), socket.transport(), environment.maxHeapBytes());
        List<String> applied = change.outcome().applied();
        if (!applied.isEmpty()) {
            perform(engine.handle(new Input.Reconfigured(change.config()), environment.nanoTime()));
            options = change.options();
            probeTimes = probeTimes(options, environment);
            socket.setPlaintextPolicy(options.getPlain());
            rounds.interval(options.getGossipIntervalMillis());
            roundPulse.beat(Math.max(maxRoundGapMillis(), FIRST_LOOKUP_MILLIS)); // the first round may be pending
            if (persistence != null) {
                persistence.configureRejoin(options.getFanout(), gracePeriodRounds(options));
            }
            if (applied.contains("seedNodes") || applied.contains("seedRefreshMillis")) {
                seeds.change(options.getSeedNodes(), options.getSeedRefreshMillis());
            }
        }
        return change.outcome();
    }

    /** {@return the dead node grace period as a number of rounds} */
    public static long gracePeriodRounds(GossipNodeOptions options) {
        return options.getDeadNodeGraceMillis() / options.getGossipIntervalMillis();
    }

    public MemberTable members() {
        return members;
    }

    public List<KeyMutation> keys(NodeIdentity member, String prefix) {
        return engine.readClosed(access -> access.keys(member, prefix), environment.nanoTime());
    }

    public Future<Void> observeMembers(Consumer<List<MemberEvent>> reader) {
        return withState(Map.of(), ClusterAccess::snapshot).map(snapshot -> {
            reader.accept(members.apply(snapshot, environment.nanoTime()));
            listeners.observeMembers(reader::accept);
            return null;
        });
    }

    public ApplicationListenerDispatcher listeners() {
        return listeners;
    }

    private static Future<Void> both(Future<Void> one, Future<Void> other) {
        if (one.succeeded()) {
            return other;
        }
        return other.succeeded() ? one : Future.join(one, other).mapEmpty();
    }
}
