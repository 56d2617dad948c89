/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.config.internal.text.ErrorText;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.Effect;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.engine.Input;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.engine.Step;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.transport.internal.event.ActivePeers;
import io.gossip.transport.internal.event.ClusterLog;
import io.gossip.transport.internal.event.LeaveAcknowledgements;
import io.gossip.transport.internal.event.NodeListeners;
import io.gossip.transport.internal.liveness.LivenessMonitor;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.peer.PeerPort;
import io.gossip.transport.internal.persistence.NodePersistence;
import io.gossip.transport.internal.timer.PendingTimers;
import io.gossip.transport.internal.timer.RoundScheduler;
import io.gossip.transport.internal.vertx.NodeContext;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What a member does from its first round to its end: a datagram, a round or a command goes into the engine, effects come
 * out and are carried out. One step after another, and without a decision of its own. Confined, except {@link #options}
 * and {@link #ended}.
 */
final class EngineDriver {
    /** The first round waits no longer than this for the seed nodes' names; a slow name server must not keep us out. */
    private static final long FIRST_LOOKUP_MILLIS = 5_000;

    private static final long LONELY_MILLIS = 3_000;
    private static final long GOODBYE_MILLIS = 2_000;
    private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Future<Void> DONE = Future.succeededFuture();

    private enum Phase {
        RUNNING,
        LEAVING,
        STOPPED
    }

    private final NodeContext context;
    private final Gossiper engine;
    private final SocketSupervisor socket;
    private final SeedResolver seeds;
    private final RoundScheduler rounds;
    private final ActivePeers others;
    private final NodeListeners listeners;
    private final @Nullable NodePersistence memory;
    private final @Nullable LivenessMonitor lifeLine;
    private final Logger logger;
    private final RateLimitedLog limited;
    private final ClusterLog log;
    private final Promise<Void> ended = Promise.promise();
    private volatile GossipNodeOptions options; // never changed once it is here
    private Phase phase = Phase.RUNNING;
    private final LeaveAcknowledgements goodbye;
    private Future<Void> lastSent = DONE;
    private final PendingTimers timers;
    private final Map<Long, Promise<Set<NodeIdentity>>> awaited = new HashMap<>();
    private long nextId;

    /** {@code memory} is null for a node that forgets, {@code lifePort} for one without a life line. */
    EngineDriver(
            NodeContext context,
            GossipNodeOptions options,
            Gossiper engine,
            SocketSupervisor socket,
            SeedResolver seeds,
            RandomGenerator jitter,
            @Nullable NodePersistence memory,
            @Nullable PeerPort lifePort,
            Logger logger) {
        this.context = context;
        this.options = options;
        this.engine = engine;
        this.socket = socket;
        this.seeds = seeds;
        this.rounds = new RoundScheduler(context, jitter, this::round, options.getGossipIntervalMillis());
        this.others = new ActivePeers(engine.config().self());
        this.goodbye = new LeaveAcknowledgements(engine.config().self(), others);
        this.timers = new PendingTimers(context);
        this.memory = memory;
        this.lifeLine = lifePort == null
                ? null
                : new LivenessMonitor(
                        engine.config().self(), lifePort, context, System::nanoTime, jitter, new Bystander());
        this.logger = logger;
        this.limited = new RateLimitedLog(logger, System::nanoTime, LOG_PERIOD_NANOS);
        this.listeners = new NodeListeners(limited);
        this.log = new ClusterLog(Loggers.of(ClusterLog.class), engine.config().self(), System::nanoTime);
    }

    void begin() {
        log.started(options.getClusterId());
        tell(ReservedKeys.CAN, engine.config().abilities());
        tell(ReservedKeys.PROTOCOL, ProtocolVersion.codes());
        String zone = options.getZone();
        if (zone != null) {
            tell(ReservedKeys.ZONE, zone);
        }
        if (lifeLine != null) {
            lifeLine.begin();
        }
        socket.begin(this::received, this::tell);
        rounds.beginWithin(FIRST_LOOKUP_MILLIS);
        timers.set(LONELY_MILLIS, this::tellIfAlone);
        seeds.start(addresses -> handle(new Input.SeedNodesResolved(addresses))).onComplete(lookedUp -> rounds.begin());
    }

    List<String> retryUnresolvedSeeds() {
        return seeds.retryUnresolved();
    }

    /** Who mistyped a seed node would look for the reason elsewhere. */
    private void tellIfAlone() {
        List<String> asked = new ArrayList<>(options.otherSeedNodes());
        if (options.getSeedSource() != null) {
            asked.add("those of the seed source");
        }
        if (phase == Phase.RUNNING && others.noneIsLive() && !asked.isEmpty()) {
            logger.log(
                    Level.WARNING,
                    "no seed node has answered within " + LONELY_MILLIS / 1_000 + " s (" + String.join(", ", asked)
                            + "): this member is alone for now, and goes on asking");
        }
    }

    // ---- in

    private void received(Datagram datagram) {
        if (phase == Phase.LEAVING) {
            goodbye.received(datagram.bytes(), datagram.source());
        }
        handle(new Input.Received(datagram.bytes(), datagram.source()));
        if (lifeLine != null) {
            lifeLine.heard(datagram.source());
        }
    }

    /** {@return the members that did not confirm in time} */
    Future<Set<NodeIdentity>> awaitKnown(long version, Set<NodeIdentity> members, long patienceNanos) {
        Promise<Set<NodeIdentity>> settled = Promise.promise();
        long id = nextId++;
        awaited.put(id, settled);
        handle(new Input.KnowledgeAwaited(id, version, members, patienceNanos));
        return settled.future();
    }

    private void round() {
        long startNanos = System.nanoTime();
        handle(new Input.RoundDue());
        rounds.next(engine.nextRoundNanos());
        if (memory != null) {
            memory.roundDone().forEach(peer -> handle(new Input.GossipRequested(peer)));
        }
        listeners.roundDone(System.nanoTime() - startNanos);
    }

    /**
     * Runs a command, which may write what is configured now: a node that remembers takes note of that with it. After the
     * end it can only read.
     */
    <T> Future<T> withState(
            Map<String, @Nullable String> configured, Function<? super ClusterAccess, ? extends T> command) {
        if (phase != Phase.RUNNING) {
            return Future.succeededFuture(engine.readClosed(command, System.nanoTime()));
        }
        Step<T> step = engine.withState(command, System.nanoTime());
        perform(step.effects());
        if (step.failure() != null) {
            return Future.failedFuture(step.failure());
        }
        return memory == null
                ? Future.succeededFuture(step.value())
                : memory.stored(step.wroteKeys(), configured).map(step.value());
    }

    /** Does what the life line asks for. */
    private final class Bystander implements LivenessMonitor.Node {
        @Override
        public void ask(GossipAddress member) {
            handle(new Input.GossipRequested(member));
        }

        @Override
        public void gone(NodeIdentity member) {
            handle(new Input.ProcessGone(member));
        }

        @Override
        public void write(String key, String value) {
            tell(key, value);
        }
    }

    /** Tells others something of ourselves by a reserved key. */
    void tell(String key, String value) {
        Step<?> step = engine.withState(access -> access.setReserved(key, Optional.of(value)), System.nanoTime());
        Throwable failure = step.failure();
        if (failure != null) {
            limited.log(Level.WARNING, key, () -> "Cannot announce " + key + ": " + failure.getMessage());
        }
        perform(step.effects());
    }

    /** {@return completes when all datagrams are sent that went out because of the input} */
    Future<Void> handle(Input input) {
        List<Effect> effects;
        try {
            effects = engine.handle(input, System.nanoTime());
        } catch (RuntimeException | AssertionError | StackOverflowError bug) {
            socket.engineFailed();
            limited.log(Level.ERROR, "engine", () -> "the engine failed, please report this; going on", bug);
            return DONE;
        }
        return perform(effects);
    }

    // ---- out

    // All datagrams first, then the application: its handlers must not delay an answer. Each group keeps its order.
    private Future<Void> perform(List<Effect> effects) {
        Future<Void> sent = DONE;
        int sends = 0;
        for (Effect effect : effects) {
            if (effect instanceof Effect.Send send) {
                if (phase == Phase.LEAVING) {
                    goodbye.sent(send);
                }
                sent = both(sent, socket.send(send.datagram(), send.target(), send.purpose()));
                sends++;
            }
        }
        log.stepped(effects);
        if (sends < effects.size()) {
            report(effects);
        }
        if (phase == Phase.LEAVING) {
            lastSent = both(lastSent, sent);
            if (goodbye.isAnswered()) {
                lastSent.onComplete(ignored -> stop());
            }
        }
        return sent;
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
        effects.forEach(this::tell);
    }

    private void changed(List<ClusterEvent> changes) {
        others.changed(changes);
        seeds.alone(others.noneIsLive());
        if (memory != null) {
            memory.changed(changes);
        }
        if (lifeLine != null) {
            lifeLine.changed(changes);
        }
        listeners.changed(changes);
    }

    private void tell(Effect effect) {
        if (effect instanceof Effect.Send || effect instanceof Effect.Changed) {
            return; // done above
        }
        if (effect instanceof Effect.LiveNodesChanged changed) {
            listeners.liveNodesChanged(changed.liveNodes());
        } else if (effect instanceof Effect.WakeLater later) {
            timers.set(1 + TimeUnit.NANOSECONDS.toMillis(later.delayNanos()), () -> handle(new Input.Woken()));
        } else if (effect instanceof Effect.KnowledgeSettled settled) {
            Promise<Set<NodeIdentity>> waiting = awaited.remove(settled.id());
            if (waiting != null) {
                waiting.complete(settled.missing());
            }
        } else if (effect instanceof Effect.CatchUpSuggested) {
            listeners.catchUpSuggested();
        } else if (effect instanceof Effect.Refused refused) {
            limited.log(Level.WARNING, refused.malformed().error(), () -> ClusterLog.text(refused));
        } else if (effect instanceof Effect.Notice notice) {
            logger.log(Level.WARNING, ErrorText.oneLine(notice.text()));
            listeners.noticed(notice);
        } else {
            throw new AssertionError("unhandled effect: " + effect);
        }
    }

    // ---- the end

    boolean isRunning() {
        return phase == Phase.RUNNING;
    }

    /** Says goodbye, and stops when those who were told have answered. */
    Future<Void> close() {
        if (phase == Phase.RUNNING) {
            phase = Phase.LEAVING;
            rounds.stop();
            seeds.stop();
            timers.set(GOODBYE_MILLIS, this::stop);
            handle(new Input.LeaveRequested());
        }
        return ended();
    }

    /** Stops without a goodbye. */
    Future<Void> abort() {
        stop();
        return ended();
    }

    private void stop() {
        if (phase != Phase.STOPPED) {
            if (lifeLine != null) {
                lifeLine.stop(phase == Phase.LEAVING);
            }
            phase = Phase.STOPPED;
            timers.cancelAll();
            awaited.values().forEach(waiting -> waiting.fail(new IllegalStateException("the node is closed")));
            awaited.clear();
            rounds.stop();
            seeds.stop();
            socket.close()
                    .eventually(() -> memory == null ? DONE : memory.close())
                    .onComplete(closed -> {
                        context.forgetOwner();
                        log.stopped();
                        ended.handle(closed);
                    });
        }
    }

    /** Completes when the socket is closed, and the store or the wait for it; from any thread. */
    Future<Void> ended() {
        return ended.future();
    }

    // ---- options and listeners

    /** The options in force, not to be changed; from any thread. */
    GossipNodeOptions options() {
        return options;
    }

    /** Goes over to other options; throws, and changes nothing, if they can never work. */
    Reconfiguration reconfigure(GossipNodeOptions wanted) {
        ReconfigurationPlan change =
                ReconfigurationPlan.of(options, wanted, engine.config().self(), socket.transport());
        List<String> applied = change.outcome().applied();
        if (!applied.isEmpty()) {
            perform(engine.handle(new Input.Reconfigured(change.config()), System.nanoTime()));
            options = change.options();
            socket.reconfigured(options);
            rounds.interval(options.getGossipIntervalMillis());
            if (memory != null) {
                memory.lookFor(options.getFanout(), roundsOfGrace(options));
            }
            if (applied.contains("seedNodes") || applied.contains("seedRefreshMillis")) {
                seeds.change(options.getSeedNodes(), options.getSeedRefreshMillis());
            }
        }
        return change.outcome();
    }

    /** {@return for how many rounds a member that is gone is not given up} */
    static long roundsOfGrace(GossipNodeOptions options) {
        return options.getDeadNodeGraceMillis() / options.getGossipIntervalMillis();
    }

    NodeListeners listeners() {
        return listeners;
    }

    private static Future<Void> both(Future<Void> one, Future<Void> other) {
        if (one.succeeded()) {
            return other;
        }
        return other.succeeded() ? one : Future.join(one, other).mapEmpty();
    }
}
