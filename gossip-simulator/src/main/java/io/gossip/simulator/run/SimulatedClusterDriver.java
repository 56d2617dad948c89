/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.Effect;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.engine.Input;
import io.gossip.core.engine.RefusedWriteException;
import io.gossip.core.engine.Step;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.simulator.internal.law.LawBook;
import io.gossip.simulator.run.ScheduledEventEncoding.Kind;
import io.gossip.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drives the engines of a simulated cluster. It owns the members, the network, the event queue and the virtual time.
 */
final class SimulatedClusterDriver {
    private static final Input ROUND_DUE = new Input.RoundDue();
    private static final Input WOKEN = new Input.Woken();

    /** The silence after which a check of a host ends, as a share of the threshold times the interval: 3 s by default. */
    private static final double SILENT_SHARE = 0.375;

    final Scenario scenario;
    final SimulatedMember[] members;
    final NetworkFaultModel network;
    final ScheduledEventQueue queue = new ScheduledEventQueue();
    final LawBook invariants;
    final RunStatisticsCollector statistics;
    final RolloutEventChecker rolloutEvents;
    final RandomGenerator random;
    final EavesdroppedDatagramBuffer recent = new EavesdroppedDatagramBuffer();
    long nowNanos;

    private long lastArrivalNanos;
    private final SimulatedMemberFactory factory;
    private final Map<GossipAddress, SimulatedMember> byAddress = new HashMap<>();

    SimulatedClusterDriver(Scenario scenario) {
        this.scenario = scenario;
        this.factory = new SimulatedMemberFactory(scenario);
        this.random = random(1, 0);
        this.members = factory.members(random(2, 0));
        this.network = new NetworkFaultModel(
                members, scenario.network(), scenario.engine().regions(), random(3, 0));
        int watchEvery = Math.max(1, (scenario.members() + 63) / 64);
        this.invariants = new LawBook(
                scenario.members(),
                watchEvery,
                scenario.engine().datagramBytes(),
                scenario.engine().maxMembers(),
                scenario.excused(),
                scenario.excusedWhereAffected());
        this.statistics = new RunStatisticsCollector(scenario);
        this.rolloutEvents = new RolloutEventChecker(scenario, invariants);
        for (SimulatedMember member : members) {
            byAddress.put(member.address, member);
        }
    }

    /**
     * Creates a separate random generator for each purpose, so that a change in one place does not affect the others.
     */
    RandomGenerator random(int purpose, int detail) {
        long mixed = scenario.randomSeed() * 0x9e3779b97f4a7c15L + purpose * 0xbf58476d1ce4e5b9L + detail;
        return new SplittableRandom(new SplittableRandom(mixed).nextLong());
    }

    void plan(long atNanos, Kind kind, SimulatedMember member, int detail) {
        queue.add(atNanos, ScheduledEventEncoding.of(kind, member.number, detail), null);
    }

    void planDelivery(long atNanos, SimulatedMember receiver, SimulatedDatagram datagram) {
        lastArrivalNanos = Math.max(lastArrivalNanos, atNanos);
        queue.add(atNanos, ScheduledEventEncoding.of(Kind.DELIVER, receiver.number, receiver.moves), datagram);
    }

    void planTask(long atNanos, Runnable task) {
        queue.add(atNanos, ScheduledEventEncoding.of(Kind.TASK, 0, 0), task);
    }

    // Member life cycle

    void start(SimulatedMember member, boolean sameGeneration) {
        stop(member);
        NodeIdentity before = member.identity;
        long generation = before != null && sameGeneration ? before.generation() : member.clock.wallMillis(nowNanos);
        NodeIdentity identity = before != null && before.generation() == generation
                ? before
                : new NodeIdentity(member.nodeId, generation, member.address);
        member.identity = identity;
        member.run++;
        long localNanos = member.clock.localNanos(nowNanos);
        RandomGenerator own = random(16 + member.run, member.number);
        GossipConfig config = factory.config(member.number, identity);
        member.engine = new Gossiper(config, factory.initialKeys(), own, localNanos);
        ClusterSnapshot snapshot =
                member.engine().withState(ClusterAccess::snapshot, localNanos).value();
        if (snapshot == null) {
            throw new IllegalStateException("the engine of " + identity
                    + " returned no snapshot at its start. This is a bug; please report it with the scenario");
        }
        invariants.started(member.number, snapshot.members().get(0).node(), snapshot);
        statistics.started(member, nowNanos);
        rolloutEvents.started(member.number, identity);
        if (factory.hasExtensions(member.number)) {
            with(member, access -> access.setReserved(ReservedKeys.CAN, Optional.of(factory.capabilities(config))));
            if (factory.speaksV2()) {
                with(member, access -> access.setReserved(ReservedKeys.PROTOCOL, Optional.of(ProtocolVersion.codes())));
            }
        }
        handle(member, new Input.SeedNodesResolved(factory.seedNodes(members)));
        round(member, member.run);
    }

    void stop(SimulatedMember member) {
        if (member.engine != null) {
            long lifeLineNanos = scenario.engine().lifeLine().toNanos();
            // A node that has left releases its life lines.
            boolean hasLeft = member.leaving
                    && factory.confirmsLeave(member.number)
                    && member.engine().hasLeft();
            if (lifeLineNanos > 0 && !hasLeft && factory.hasExtensions(member.number)) {
                NodeIdentity ended = member.identity(); // a restart replaces it before the task runs
                planTask(nowNanos + lifeLineNanos, () -> processGone(member, ended));
            }
            member.engine = null;

            member.paused = false;
            member.leaving = false;
            member.draining = false;
            member.pushMissed = false;
            member.inbox.clear();
            invariants.stopped(member.identity());
            statistics.stopped(member, nowNanos);
            rolloutEvents.stopped(member.identity());
            if (member.isBeingReplaced) {
                member.isBeingReplaced = false;
                planTask(nowNanos, () -> startSuccessor(member));
            }
        }
    }

    /** Lets a member leave, and then starts its successor. One that cannot leave is replaced at once. */
    void replace(SimulatedMember member) {
        leave(member);
        member.isBeingReplaced = member.leaving;
        if (!member.leaving) {
            startSuccessor(member);
        }
    }

    private void startSuccessor(SimulatedMember member) {
        stop(member);
        byAddress.remove(member.address);
        factory.rename(member);
        byAddress.put(member.address, member);
        start(member, false);
        Set<GossipAddress> seeds = factory.seedNodes(members);
        if (seeds.contains(member.address)) { // as if a name resolved to the seed nodes
            Stream.of(members)
                    .filter(SimulatedMember::isRunning)
                    .forEach(other -> handle(other, new Input.SeedNodesResolved(seeds)));
        }
    }

    /**
     * Simulates the life line: each member that considers the process live and can reach its host learns that it has
     * ended.
     */
    private void processGone(SimulatedMember gone, NodeIdentity identity) {
        if (gone.isRunning() && gone.identity().equals(identity)) {
            return;
        }
        for (SimulatedMember other : members) {
            if (hasLifeLine(other)
                    && network.connects(other.number, gone.number)
                    && Boolean.TRUE.equals(
                            with(other, access -> access.liveNodes().contains(identity)))) {
                invariants.processGone(other.number, identity, other.clock.localNanos(nowNanos));
                handle(other, new Input.ProcessGone(identity));
            }
        }
    }

    /**
     * Simulates the life line's check of silent hosts, in the observer's rounds. It needs a neighbour of the silent member
     * on the observer's side of the partition, and does not trust an observer that is alone there.
     */
    private void findUnreachable(SimulatedMember observer) {
        if (!network.isPartitioned()
                || scenario.engine().lifeLine().isZero()
                || !hasLifeLine(observer)
                || observer.engine().config().detector().rule() == DetectorRule.REFERENCE) {
            return;
        }
        int count = scenario.members();
        IntPredicate isNear = number -> hasLifeLine(members[number]) && network.connects(observer.number, number);
        if (count > 2 && IntStream.rangeClosed(1, count).filter(isNear).limit(2).count() < 2) {
            return;
        }
        double limitNanos = SILENT_SHARE
                * scenario.engine().phiThreshold()
                * scenario.engine().interval().toNanos();
        long localNanos = observer.clock.localNanos(nowNanos);
        for (int number = 1; number <= count; number++) {
            NodeIdentity silent = members[number].identity;
            if (silent != null
                    && factory.hasExtensions(number)
                    && !network.connects(observer.number, number)
                    && (isNear.test(number % count + 1) || isNear.test((number + count - 2) % count + 1))
                    && observer.engine().silenceNanos(silent, localNanos) >= limitNanos) {
                perform(observer, observer.engine().unreachable(silent, localNanos));
            }
        }
    }

    private boolean hasLifeLine(SimulatedMember member) {
        return member.isRunning() && !member.paused && factory.hasExtensions(member.number);
    }

    void round(SimulatedMember member, int run) {
        if (!member.isRunning() || member.run != run || member.leaving) {
            return;
        }
        if (member.paused) {
            member.roundMissed = true;
            return;
        }
        handle(member, ROUND_DUE);
        findUnreachable(member);
        if (member.isRunning()) {
            plan(nowNanos + member.clock.trueDelay(member.engine().nextRoundNanos()), Kind.ROUND, member, run);
        }
    }

    void push(SimulatedMember member, int run) {
        if (member.isRunning() && member.run == run) {
            if (member.paused) {
                member.pushMissed = true;
            } else {
                handle(member, WOKEN);
            }
        }
    }

    void leave(SimulatedMember member) {
        if (member.isStaying() && !member.paused) {
            statistics.leaving(member);
            if (factory.confirmsLeave(member.number)) {
                perform(member, member.engine().leave(member.clock.localNanos(nowNanos)));
            } else {
                handle(member, new Input.LeaveRequested());
            }
            member.leaving = true;
            plan(nowNanos + 2_000_000_000L, Kind.STOP, member, member.run);
        }
    }

    /**
     * Resumes a paused member. It handles the timers that fired during the pause first, and then the queued datagrams.
     */
    void resume(SimulatedMember member) {
        if (!member.paused) {
            return;
        }
        member.paused = false;
        statistics.resumed(member, nowNanos);
        if (member.roundMissed) {
            member.roundMissed = false;
            round(member, member.run);
        }
        if (member.pushMissed) {
            member.pushMissed = false;
            push(member, member.run);
        }
        if (member.datagramsPerSecond > 0) {
            drainLater(member);
            return;
        }
        while (member.isRunning() && !member.inbox.isEmpty()) {
            SimulatedDatagram next = member.inbox.remove();
            receive(member, next);
        }
    }

    // Datagrams

    void deliver(SimulatedMember member, SimulatedDatagram datagram) {
        if (!member.isRunning() || !factory.reads(member.number, datagram.bytes())) {
            return;
        }
        if (member.paused || member.datagramsPerSecond > 0) {
            if (member.inbox.size() < member.queueLimit) {
                member.inbox.add(datagram);
            } else {
                statistics.overflowed++;
            }
            drainLater(member);
            return;
        }
        receive(member, datagram);
    }

    private void receive(SimulatedMember member, SimulatedDatagram datagram) {
        invariants.heard(member.number, datagram.source());
        invariants.receiving(member.number, member.identity(), datagram.source(), datagram.sender());
        handle(member, new Input.Received(datagram.bytes(), datagram.source()));
        if (member.isRunning() && !scenario.excusedWhereAffected().isEmpty()) {
            boolean isSeed = factory.seedNodes(members).contains(datagram.source());
            invariants.received(member.identity(), datagram.source(), isSeed, member.engine()::heartbeat);
        }
    }

    private void drainLater(SimulatedMember member) {
        if (!member.paused && !member.draining && !member.inbox.isEmpty()) {
            member.draining = true;
            plan(nowNanos + (long) (1e9 / member.datagramsPerSecond), Kind.DRAIN, member, member.run);
        }
    }

    void drain(SimulatedMember member, int run) {
        if (member.run != run || !member.isRunning()) {
            return;
        }
        member.draining = false;
        SimulatedDatagram next = member.paused ? null : member.inbox.poll();
        if (next != null) {
            receive(member, next);
        }
        if (member.datagramsPerSecond > 0) {
            drainLater(member);
        }
    }

    /** Passes a datagram to the network. */
    void send(SimulatedMember from, GossipAddress target, byte[] datagram) {
        SimulatedMember to = byAddress.get(target);
        int copies = to == null ? 0 : network.copies(from.number, to.number, datagram.length);
        statistics.sent(nowNanos, from.number, target, datagram, copies);
        if (to != null && to.number != 0) {
            for (int i = 0; i < copies; i++) {
                planDelivery(
                        nowNanos + network.delayNanos(from.number, to.number),
                        to,
                        new SimulatedDatagram(datagram, from.address, from.identity()));
            }
        }
    }

    // Engine steps

    void handle(SimulatedMember member, Input input) {

        List<Effect> effects;
        try {
            effects = member.engine().handle(input, member.clock.localNanos(nowNanos));
        } catch (RuntimeException | AssertionError e) {
            threw(member, input.getClass().getSimpleName(), e);
            return;
        }

        perform(member, effects);
        if (member.leaving && member.engine().hasLeft()) {
            plan(nowNanos, Kind.STOP, member, member.run);
        }
    }

    <T> @Nullable T with(SimulatedMember member, Function<? super ClusterAccess, ? extends T> function) {
        Step<T> step = member.engine().withState(function, member.clock.localNanos(nowNanos));
        perform(member, step.effects());
        boolean isFull = step.failure() instanceof RefusedWriteException refused
                && refused.reason() == RefusedWriteException.Reason.STATE_FULL;
        if (isFull) {
            invariants.rejectedWrite(
                    member.engine().config(), Objects.requireNonNull(with(member, ClusterAccess::snapshot)));
        } else if (step.failure() != null) {
            threw(member, "access", step.failure());
        }
        return step.value();
    }

    void reviewWaivers() {
        // Nobody knows when a paused or slow member will have emptied its queue.
        boolean isAnyQueued = Stream.of(members).anyMatch(member -> !member.inbox.isEmpty());
        invariants.reviewWaivers(this::copiesOf, isAnyQueued ? Long.MAX_VALUE : lastArrivalNanos);
    }

    private List<NodeSnapshot> copiesOf(NodeIdentity owner) {
        List<NodeSnapshot> copies = new ArrayList<>();
        for (SimulatedMember member : members) {
            if (member.isRunning()) {
                Objects.requireNonNull(this.<Optional<NodeSnapshot>>with(member, access -> access.node(owner)))
                        .ifPresent(copies::add);
            }
        }
        return copies;
    }

    private void threw(SimulatedMember member, String what, Throwable failure) {
        StackTraceElement[] trace = failure.getStackTrace();
        invariants.broken(
                LawBook.TOTAL,
                member.identity() + " threw " + failure + " at " + what + (trace.length == 0 ? "" : " in " + trace[0]));
        stop(member);
    }

    private void perform(SimulatedMember member, List<Effect> effects) {
        NodeIdentity self = member.identity();
        for (int i = 0; i < effects.size(); i++) {
            Effect effect = effects.get(i);
            switch (effect) {
                case Effect.Send send -> {
                    invariants.sent(self, send);
                    recent.add(member.number, send.datagram());
                    send(member, send.target(), send.datagram());
                }
                case Effect.WakeLater later ->
                    plan(nowNanos + member.clock.trueDelay(later.delayNanos()), Kind.PUSH, member, member.run);
                case Effect.KnowledgeSettled settled -> invariants.settled(settled);
                case Effect.Changed changed -> {
                    invariants.changed(member.number, self, changed.event());
                    statistics.changed(member, changed.event(), nowNanos, this);
                    rolloutEvents.changed(self, changed.event());
                }
                case Effect.Tunnel _,
                        Effect.LiveNodesChanged _,
                        Effect.CatchUpSuggested _,
                        Effect.Refused _,
                        Effect.Notice _ -> {}
            }
        }
        invariants.stepped(member.number, member.engine().config(), member.clock.localNanos(nowNanos), effects);
    }

    /** {@return the member with this address, or null if there is none} */
    @Nullable
    SimulatedMember at(GossipAddress address) {
        return byAddress.get(address);
    }
}
