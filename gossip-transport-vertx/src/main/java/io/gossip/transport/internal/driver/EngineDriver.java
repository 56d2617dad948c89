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
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.state.KeyMutation;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.event.NodeActivityLogger;
import io.gossip.transport.internal.event.NodeEvents;
import io.gossip.transport.internal.health.NodeHealth;
import io.gossip.transport.internal.logging.RateLimitedLog;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.peer.BestEffortPeerChannel;
import io.gossip.transport.internal.persistence.NodeStateRecorder;
import io.gossip.transport.internal.socket.SocketReopenSupervisor;
import io.gossip.transport.internal.timer.CancellableTimerGroup;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Passes inputs to the engine of a running node, one at a time, and carries out the resulting effects. It makes no decisions. Confined
 * to the node's context.
 */
public final class EngineDriver {
    private static final long LOG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Future<Void> DONE = Future.succeededFuture();

    enum Phase {
        RUNNING,
        LEAVING,
        STOPPED
    }

    private final Environment environment;
    private final Gossiper engine;
    private final MemberTable members;
    private final SocketReopenSupervisor socket;
    private final @Nullable BestEffortPeerChannel tunnel;
    private final @Nullable NodeStateRecorder persistence;
    private final NodeHealth health;
    private final Consumer<List<MemberEvent>> beforeListeners;
    private final Consumer<List<ClusterEvent>> afterListeners;
    private final Logger logger;
    private final RateLimitedLog rateLimitedLog;
    private final NodeActivityLogger log;
    private final NodeEvents listeners;
    private final CancellableTimerGroup timers;
    private final Map<Long, Promise<Set<NodeIdentity>>> pendingAcks = new HashMap<>();
    private Phase phase = Phase.RUNNING;
    private Future<Void> lastSent = DONE;
    private Runnable onLeft = () -> {};
    private long nextId;

    /**
     * Creates a driver.
     *
     * @param tunnel null without a peer port
     * @param persistence null without a store
     * @param beforeListeners receives each change of the member table, before the listeners do
     * @param afterListeners receives the events of each step, after the listeners have
     */
    EngineDriver(
            NodeEventLoopContext context,
            Gossiper engine,
            MemberTable members,
            SocketReopenSupervisor socket,
            @Nullable BestEffortPeerChannel tunnel,
            @Nullable NodeStateRecorder persistence,
            NodeHealth health,
            Consumer<List<MemberEvent>> beforeListeners,
            Consumer<List<ClusterEvent>> afterListeners,
            Logger logger) {
        this.environment = Environment.of(context.vertx());
        this.engine = engine;
        this.members = members;
        this.socket = socket;
        this.tunnel = tunnel;
        this.persistence = persistence;
        this.health = health;
        this.beforeListeners = beforeListeners;
        this.afterListeners = afterListeners;
        this.logger = logger;
        this.rateLimitedLog = new RateLimitedLog(logger, environment::nanoTime, LOG_PERIOD_NANOS);
        this.listeners = new NodeEvents(rateLimitedLog);
        this.timers = new CancellableTimerGroup(context);
        this.log = new NodeActivityLogger(
                VertxAwareLoggerFactory.of(NodeActivityLogger.class),
                engine.config().self(),
                environment::nanoTime);
    }

    /** {@return the engine} The effects of a call to it belong in {@link #perform}. */
    Gossiper engine() {
        return engine;
    }

    long nanoTime() {
        return environment.nanoTime();
    }

    NodeActivityLogger log() {
        return log;
    }

    /** Runs a task after a delay, unless the node has stopped by then. */
    void after(long delayMillis, Runnable task) {
        timers.set(delayMillis, task);
    }

    // ---- inputs

    /** {@return the members that did not acknowledge in time} */
    public Future<Set<NodeIdentity>> awaitKnown(long version, Set<NodeIdentity> members, long timeoutNanos) {
        Promise<Set<NodeIdentity>> settled = Promise.promise();
        long id = nextId++;
        pendingAcks.put(id, settled);
        handle(new Input.KnowledgeAwaited(id, version, members, timeoutNanos));
        return settled.future();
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
        return step(nowNanos -> engine.handle(input, nowNanos));
    }

    /** See {@link Gossiper#contact}. */
    public Future<Void> contact(GossipAddress target, @Nullable String nodeId) {
        return step(nowNanos -> engine.contact(target, nodeId, nowNanos));
    }

    /** Runs one step of the engine. An exception is logged, and leaves the node running. */
    Future<Void> step(LongFunction<List<Effect>> call) {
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

    // ---- effects

    /**
     * Sends datagrams first, so that the application's handlers cannot delay a response. If the step changed another
     * member's keys, datagrams that may confirm them go last: their writer may act as soon as it has the confirmation,
     * and expects that the handlers on this event loop have seen them. Each group keeps its order.
     */
    Future<Void> perform(List<Effect> effects) {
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
                lastSent.onComplete(ignored -> onLeft.run());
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

    void endRefills() {
        List<MemberEvent> events = members.endRefills();
        if (members.concludeAfterHeartbeats() || !events.isEmpty()) {
            tableChanged(events);
        }
        listeners.refills.publish(NodeEvents.Signal.RAISED);
    }

    void tableChanged(List<MemberEvent> events) {
        beforeListeners.accept(events);
        listeners.members.publish(events);
    }

    private void changed(List<ClusterEvent> changes) {
        tableChanged(members.apply(changes, environment.nanoTime()));
        listeners.changed(changes);
        afterListeners.accept(changes);
    }

    private void dispatch(Effect effect) {
        switch (effect) {
            case Effect.Send _, Effect.Changed _ -> {} // already handled
            case Effect.LiveNodesChanged changed -> listeners.liveNodes.publish(changed.liveNodes());
            case Effect.Tunnel copy -> Objects.requireNonNull(tunnel).send(copy.target(), copy.port(), copy.datagram());
            case Effect.WakeLater later ->
                timers.set(1 + TimeUnit.NANOSECONDS.toMillis(later.delayNanos()), () -> handle(new Input.Woken()));
            case Effect.KnowledgeSettled settled -> {
                Promise<Set<NodeIdentity>> waiting = pendingAcks.remove(settled.id());
                if (waiting != null) {
                    waiting.complete(settled.missing());
                }
            }
            case Effect.CatchUpSuggested _ -> listeners.catchUp.publish(NodeEvents.Signal.RAISED);
            case Effect.Refused refused ->
                rateLimitedLog.log(Level.WARNING, refused.malformed().error(), () -> NodeActivityLogger.text(refused));
            case Effect.Notice notice -> {
                logger.log(Level.WARNING, ErrorTextSanitizer.oneLine(notice.text()));
                if (notice.kind() == Effect.Notice.Kind.SUPERSEDED) {
                    withState(Map.of(), ClusterAccess::stats)
                            .onSuccess(stats -> health.setDisplaced(stats.superseded()));
                }
            }
        }
    }

    // ---- phases

    Phase phase() {
        return phase;
    }

    public boolean isRunning() {
        return phase == Phase.RUNNING;
    }

    /** Makes the state read-only. {@code whenLeft} runs once the engine has left, and all datagrams from now on have been sent. */
    void beginLeave(Runnable whenLeft) {
        phase = Phase.LEAVING;
        onLeft = whenLeft;
    }

    /** Cancels the timers, and fails the calls that wait for acknowledgements. */
    void stop() {
        phase = Phase.STOPPED;
        timers.cancelAll();
        pendingAcks
                .values()
                .forEach(waiting -> waiting.fail(new IllegalStateException(
                        "The gossip node was closed while it waited for acknowledgements, so other members may or may not"
                                + " have the write. If it matters, repeat it after the node has restarted")));
        pendingAcks.clear();
    }

    // ---- the state and its listeners

    public MemberTable members() {
        return members;
    }

    public List<KeyMutation> keys(NodeIdentity member, String prefix) {
        return engine.readClosed(access -> access.keys(member, prefix), environment.nanoTime());
    }

    public Future<Void> observeMembers(Consumer<List<MemberEvent>> reader) {
        return withState(Map.of(), ClusterAccess::snapshot).map(snapshot -> {
            reader.accept(members.apply(snapshot, environment.nanoTime()));
            listeners.members.observe(reader::accept);
            return null;
        });
    }

    public NodeEvents listeners() {
        return listeners;
    }

    private static Future<Void> both(Future<Void> one, Future<Void> other) {
        if (one.succeeded()) {
            return other;
        }
        return other.succeeded() ? one : Future.join(one, other).mapEmpty();
    }
}
