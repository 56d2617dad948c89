/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Step;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Connection;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.HostDisk;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Network;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Carries out the steps of a scenario. */
final class Injector {
    static final Duration WAIT_LIMIT = ofMinutes(2);

    /** The time in which members must replace a dropped connection of the peer port. */
    private static final long PEER_REPAIR_MILLIS = 15_000;

    /** The same for the event bus: the ping interval of Vert.x, and its wait for the reply. */
    private static final long BUS_REPAIR_MILLIS = 40_000;

    private static final long RECONNECT_MILLIS = 1_000;

    private final Simulation simulation;
    private final Cluster cluster;
    private final Clients clients;
    private final Runnable onEvent;
    private final Platform platform;
    private final Scenario scenario;
    private final History history;
    private final Map<Action, Integer> fired = new EnumMap<>(Action.class);

    Injector(
            Simulation simulation,
            Scenario scenario,
            Cluster cluster,
            Clients clients,
            Runnable onEvent,
            Prober prober,
            History history) {
        this.scenario = scenario;
        this.platform = new Platform(simulation, cluster, prober, history, scenario.size());
        this.simulation = simulation;
        this.cluster = cluster;
        this.clients = clients;
        this.onEvent = onEvent;
        this.history = history;
    }

    /** {@return how many steps of each kind have had an effect} */
    Map<Action, Integer> fired() {
        return fired;
    }

    void perform(Step step) {
        Action action = step.action();
        boolean isAutoscaling = Scenario.isWorker(step.target()) && !action.isFault();
        if ((!history.isOrdinary || isAutoscaling || platform.admits(action))
                && applyAll(Roles.expand(step, cluster, history))) {
            if (action.isFault() || action.isStop() || action.isCrash()) {
                onEvent.run();
            }
            fired.merge(step.action(), 1, Integer::sum);
        } else if (step.action() != Action.AWAIT_END && step.action() != Action.AWAIT_READY) {
            simulation.timeline().note("skip " + step + ", which does not apply");
        }
    }

    private boolean applyAll(List<Step> steps) {
        boolean hasEffect = false;
        for (Step step : steps) {
            hasEffect |= apply(step);
        }
        return hasEffect;
    }

    private boolean apply(Step step) {
        Optional<Application> process = cluster.process(step.target());
        Optional<Member> member = process.map(Application::member);
        Optional<Ballast> ballast = member.map(writer -> new Ballast(simulation, history, writer));
        Network network = simulation.network();
        Supplier<Host> host = () -> cluster.host(step.target());
        Supplier<Host> second = () -> cluster.host((int) step.amount());
        String name = Cluster.seedName(step.target());
        return switch (step.action()) {
            case SLEEP -> !simulation.runUntil(() -> false, ofMillis(step.millis()));
            case AWAIT_READY -> history.isOrdinary ? platform.awaitReady() : ifPresent(process, this::awaitStart);
            case AWAIT_END ->
                ifPresent(
                        process.filter(running -> running.life().leaving != History.NEVER),
                        stopping -> await(stopping.member().ended()));
            case FILL -> ifPresent(process, application -> fill(application, step.amount()));
            case GROW_LOG ->
                scenario.hasConsistentData() && ballast.filter(Ballast::growLog).isPresent();
            case EXHAUST -> scenario.has(Trait.SMALL_LIMITS) && atRest(ballast, this::exhaust);
            case OVERLOAD -> scenario.hasConsistentData() && atRest(ballast, Ballast::overload);
            case START -> cluster.start(step.target(), false);
            case START_ELSEWHERE -> cluster.start(step.target(), true);
            case START_AT -> cluster.startAt(step.target(), (int) step.amount());
            case CLOSE_NODE -> ifPresent(process, cluster::closeNode);
            case STOP -> ifPresent(process, cluster::stop);
            case EXIT -> ifPresent(process, cluster::exit);
            case EXIT_AND_CLOSE -> ifPresent(process, exiting -> cluster.exitAndClose(exiting, step.amount()));
            case KILL -> ifPresent(process, cluster::kill);
            case POWER_OFF -> ifPresent(process, cluster::powerOff);
            case CHECKPOINT -> ifPresent(member.map(Member::node).flatMap(RaftProbe::of), RaftProbe::requestSnapshot);
            case WIPE_DISK -> cluster.damageDisk(step.target(), HostDisk::wipe);
            case CORRUPT_DISK -> cluster.damageDisk(step.target(), Injector::corrupt);
            case COPY_DISK -> cluster.copyDisk(step.target());
            case RESTORE_DISK -> cluster.restoreDisk(step.target());
            case SLOW_DISK -> last(step, Set.of(), host.get().disk().slow(ofMillis(step.amount())));
            case FILL_DISK -> last(step, Set.of(), host.get().disk().fill());
            case FAIL_DISK -> last(step, Set.of(), host.get().disk().fail());
            case PAUSE -> ifPresent(member, running -> last(step, running.pause()));
            case STALL_APPLICATION -> ifPresent(member, running -> last(step, running.stallApplication()));
            case STALL_NODE -> ifPresent(member, running -> last(step, running.stallNode()));
            case STARVE -> ifPresent(member, running -> Starvation.begin(simulation, cluster, history, running, step));
            case SUSPEND -> last(step, host.get().suspend());
            case ISOLATE -> last(step, network.partition(List.of(host.get())));
            case ISOLATE_PAIR ->
                last(
                        step,
                        network.partition(
                                Stream.of(host.get(), second.get()).distinct().toList()));
            case SPLIT -> split(step, network::partition);
            case REJECT -> split(step, network::reject);
            case CUT -> step.target() != step.amount() && last(step, network.cut(host.get(), second.get()));
            case BLOCK_GOSSIP -> last(step, host.get().block(Port.GOSSIP));
            case BLOCK_PEER_PORT -> last(step, host.get().block(Port.PEER));
            case BLOCK_BUS -> last(step, host.get().block(Port.BUS));
            case DROP_CONNECTION -> drop(step, network.connections(host.get()));
            case RESET_CONNECTION -> reset(step, network.connections(host.get()));
            case FORGET_IDLE -> {
                network.forgetIdleConnections(host.get(), ofMillis(step.amount()), this::forgotten);
                yield true;
            }
            case LOSE -> last(step, network.lose(host.get(), (int) step.amount()));
            case DELAY -> last(step, network.delay(host.get(), ofMillis(step.amount())));
            case THROTTLE -> last(step, network.throttle(host.get(), step.amount()));
            case JUMP_CLOCK -> last(step, host.get().jumpClock(ofMillis(step.amount())));
            case DELAY_LOOKUPS -> last(step, simulation.nameServer().delay(name, ofMillis(step.amount())));
            case STALE_LOOKUPS -> last(step, simulation.nameServer().freeze(name));
            case FAIL_LOOKUPS -> last(step, simulation.nameServer().fail(name));
        };
    }

    /** The format number of the member log has no checksum. A member refuses a higher one, and asks its operator for an empty directory. */
    private static void corrupt(HostDisk disk) {
        disk.corrupt();
        if (disk.snapshot().values().stream()
                .anyMatch(file -> new String(file, StandardCharsets.ISO_8859_1).startsWith("gossip-member 2\n"))) {
            disk.wipe();
        }
    }

    private static <T> boolean ifPresent(Optional<T> target, Consumer<T> action) {
        target.ifPresent(action);
        return target.isPresent();
    }

    /** Lets a fault last for the time of its step. */
    private boolean last(Step step, Fault fault) {
        return last(step, cluster.addresses(step), fault);
    }

    private boolean last(Step step, Set<String> addresses, Fault fault) {
        history.disturbances.add(new Disturbance(step, addresses, cluster.now()));
        fault.endAfter(ofMillis(step.millis()));
        simulation.after(ofMillis(step.millis()), onEvent);
        return true;
    }

    /** The checkers know one kind of partition, whose side they take from the addresses. */
    private boolean split(Step step, Function<List<Host>, Fault> separation) {
        IntStream members = Scenario.isWorker(step.target())
                ? IntStream.of(1, step.target())
                : IntStream.rangeClosed(1, step.target());
        List<Host> side = members.mapToObj(cluster::host).toList();
        last(
                new Step(Action.ISOLATE_PAIR, 1, step.target(), step.millis()),
                side.stream().map(Host::address).collect(Collectors.toSet()),
                separation.apply(side));
        history.disturbances.getLast().rejects = step.action() == Action.REJECT;
        return true;
    }

    /** To the checkers, this is a dropped connection that both ends notice at once. */
    private boolean reset(Step step, List<Connection> open) {
        if (open.isEmpty()) {
            return false;
        }
        Connection connection = open.get(Math.floorMod(step.amount(), open.size()));
        record(step, connection, RECONNECT_MILLIS);
        connection.reset();
        return true;
    }

    /** Runs a burst if all members serve and know each other, so that it is clear whose limits apply. */
    private boolean atRest(Optional<Ballast> ballast, Predicate<Ballast> burst) {
        List<Application> members = cluster.running();
        return cluster.faultsEnd() + Checker.SETTLE_MILLIS < cluster.now()
                && members.stream()
                        .allMatch(each ->
                                each.isServing() && each.member().reachable().size() == members.size())
                && clients.suspendDuring(() -> ballast.filter(burst).isPresent());
    }

    /** The smallest limit applies to the eventually consistent maps, and that of the leader to the others. */
    private boolean exhaust(Ballast ballast) {
        List<Long> limits = cluster.data().stream()
                .map(each -> MemberSettings.smallLimit(each.life().member))
                .toList();
        return ballast.exhaust(false, Collections.min(limits))
                && (!scenario.hasConsistentData() || ballast.exhaust(true, Collections.max(limits)));
    }

    /** Drops a connection for good, which counts as a disturbance only until it must have been replaced. */
    private boolean drop(Step step, List<Connection> open) {
        if (open.isEmpty()) {
            return false;
        }
        Connection.Direction[] directions = Connection.Direction.values();
        Connection connection = open.get(Math.floorMod(step.amount() / directions.length, open.size()));
        connection.drop(directions[Math.floorMod(step.amount(), directions.length)]);
        record(step, connection, connection.leadsTo(Port.BUS) ? BUS_REPAIR_MILLIS : PEER_REPAIR_MILLIS);
        return true;
    }

    private void record(Step step, Connection lost, long repairMillis) {
        Step timed = new Step(Action.DROP_CONNECTION, step.target(), step.amount(), repairMillis);
        Disturbance fault = new Disturbance(timed, Set.copyOf(lost.addresses()), cluster.now());
        fault.isBusConnection = lost.leadsTo(Port.BUS);
        fault.client = lost.addresses().get(0);
        history.disturbances.add(fault);
    }

    private void forgotten(Connection connection) {
        if (connection.leadsTo(Port.BUS)) {
            history.forgotten.add(new History.Forgotten(connection.addresses(), cluster.now()));
        }
    }

    private void await(Future<?> future) {
        simulation.runUntil(future::isComplete, WAIT_LIMIT);
    }

    /** A harsh scenario does not wait for the end of a hold, which may need a later step. */
    private void awaitStart(Application starting) {
        Future<Void> start = scenario.has(Trait.VERTICLES)
                ? starting.started()
                : starting.member().ready();
        simulation.runUntil(() -> start.isComplete() || starting.isStartHeld(), WAIT_LIMIT);
    }

    private void fill(Application application, long sessions) {
        simulation.runUntil(
                () -> application.isServing()
                        || application.life().leaving != History.NEVER
                        || (application.isStartHeld() && !history.isOrdinary),
                WAIT_LIMIT);
        if (application.isServing()) {
            await(Future.join(Stream.generate(() -> clients.logIn(application))
                    .limit(sessions)
                    .toList()));
        }
    }
}
