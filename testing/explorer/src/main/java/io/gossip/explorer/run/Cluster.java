/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static java.time.Duration.ofSeconds;

import io.gossip.cluster.internal.lifecycle.ExitHandover;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.Ending;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Step;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.HostDisk;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The numbered members of a scenario: their hosts, their settings, and the process that each runs. */
final class Cluster {
    /** The time for which the exit of a JVM waits for the handover. */
    private static final Duration EXIT_LIMIT = ofSeconds(30);

    private final Simulation simulation;
    private final Scenario scenario;
    private final Runner.Settings settings;
    private final History history;
    private final Map<Integer, Host> hosts = new HashMap<>();
    private final Map<Integer, Application> running = new TreeMap<>();
    private final Map<Integer, Map<String, byte[]>> copies = new HashMap<>();
    private final GossipNodeOptions options = new GossipNodeOptions();
    private Consumer<Application> onStart = application -> {};
    private int moves;

    Cluster(Simulation simulation, Scenario scenario, Runner.Settings settings, History history) {
        this.settings = settings;
        this.simulation = simulation;
        this.scenario = scenario;
        this.history = history;
        List<Host> initial =
                IntStream.rangeClosed(1, scenario.size()).mapToObj(this::host).toList();
        List<Host> literal = switch (scenario.seeds()) {
            case FIRST -> List.of(host(1));
            case ALL -> initial;
            case NAME, TWO_NAMES, PLAIN_NODE -> List.of();
        };
        for (Host seed : literal) {
            options.addSeedNode(seed.gossipAddress());
            history.seedAddresses.add(seed.address());
        }
        for (int name = 1; name <= scenario.seeds().names(); name++) {
            int number = name;
            simulation
                    .nameServer()
                    .put(
                            seedName(name),
                            () -> seeds(number).stream()
                                    .map(seed -> seed.member().host())
                                    .toList());
            options.addSeedNode(seedName(name) + ":7280");
        }
        if (scenario.seeds() == Seeds.PLAIN_NODE) {
            options.addSeedNode(host(0).gossipAddress());
            history.plainSeed = new Life(0, "m0", host(0).address(), now());
            simulation.await(host(0).startNode(MemberSettings.apply(scenario, 0, 1, options))
                    .ready());
        }
        if (scenario.hasConsistentData()) {
            options.setExpectedMembers(scenario.size());
        }
    }

    static String seedName(int number) {
        return "name-" + number + ".test";
    }

    double now() {
        return simulation.nowNanos() / 1e6;
    }

    /** Sets the observer of new processes. */
    void onStart(Consumer<Application> observer) {
        onStart = observer;
    }

    Host host(int member) {
        return hosts.computeIfAbsent(member, number -> simulation.addHost("m" + number));
    }

    /** {@return the current addresses of the members that a step names} */
    Set<String> addresses(Step step) {
        return hosts.keySet().stream()
                .filter(step::involves)
                .map(member -> host(member).address())
                .collect(Collectors.toSet());
    }

    /** {@return the process of a member, unless it has ended} */
    Optional<Application> process(int member) {
        return Optional.ofNullable(running.get(member));
    }

    List<Application> running() {
        return List.copyOf(running.values());
    }

    /** {@return the running members that are not lite} */
    List<Application> data() {
        return running.values().stream()
                .filter(application -> !application.life().isLite())
                .toList();
    }

    List<Application> serving() {
        return running.values().stream().filter(Application::isServing).toList();
    }

    /** {@return the running members that a seed name resolves to, or for 0 those at the literal seed addresses} */
    List<Application> seeds(int name) {
        return running.values().stream()
                .filter(application -> name == 0
                        ? history.seedAddresses.contains(application.life().address)
                        : name == 1 || application.life().member == 1)
                .toList();
    }

    private boolean isEarlySpare(int number) {
        return scenario.has(Trait.LATE_SPARES)
                && scenario.hasConsistentData()
                && number > scenario.size()
                && !Scenario.isWorker(number)
                && history.groups.isEmpty();
    }

    /** Starts a member, and returns false if it is still running, or may not start yet. */
    boolean start(int number, boolean isElsewhere) {
        if (number == 0 || running.containsKey(number) || isEarlySpare(number)) {
            return false;
        }
        if (isElsewhere && (number != 1 || history.seedAddresses.isEmpty())) {
            host(number).powerOff();
            history.lives.stream()
                    .filter(life -> life.member == number && now() - life.ended < History.CONFIRMATION_MILLIS)
                    .forEach(life -> life.wasKilled = false);
            endFaults(
                    number, action -> action != Action.ISOLATE_PAIR && !action.targetsName() && !action.targetsDisk());
            Host next = simulation.addHost("m" + number + "-" + ++moves);
            moveDisk(number, next);
            hosts.put(number, next);
        }
        GossipNodeOptions own = MemberSettings.apply(scenario, number, history.lives.size() + 1L, options);
        settings.change(number, own);
        Member member = scenario.has(Trait.NO_MANAGER)
                ? host(number).startVertx()
                : host(number).start(own);
        if (scenario.has(Trait.FULL_WORKLOAD)) {
            member.manager().setEventualMaps(Set.of(Application.SESSIONS, CacheClients.EVENTUAL, Ballast.EVENTUAL));
        }
        Life life = new Life(number, member.toString(), member.host().address(), now());
        life.options = own;
        history.lives.add(life);
        Application application =
                new Application(member, life, history, this::now, simulation.random("application " + life));
        boolean cleansUp = scenario.has(Trait.FULL_WORKLOAD)
                && scenario.hasConsistentData()
                && !own.getOperationTimeout().isZero();
        if (!scenario.has(Trait.VERTICLES)) {
            member.manager()
                    .nodeListener(new NodeRecorder(life, this::now, cleansUp ? application::cleanUp : nodeId -> {}));
        }
        running.put(number, application);
        member.ready().onSuccess(ready -> {
            life.ready = now();
            if (!scenario.has(Trait.VERTICLES)) {
                life.vertxId = member.manager().getNodeId();
                life.nodeId = Objects.requireNonNull(member.node()).self().nodeId();
                application.deploy(scenario.hasConsistentData());
            }
        });
        member.ended().onSuccess(ended -> {
            running.remove(number);
            endFaults(number, action -> action == Action.STARVE || (action.freezes() && action != Action.SUSPEND));
            if (life.ending == Ending.NONE && history.ended == History.NEVER) { // the end of the simulation is no event
                life.end(now(), life.ready == History.NEVER ? Ending.FAILED : Ending.STOPPED);
            }
        });
        onStart.accept(application);
        return true;
    }

    /** Starts the initial members that do not run. */
    void startMissing() {
        for (int member = 1; member <= scenario.size(); member++) {
            // The rollouts of an ordinary scenario replace the initial members with others.
            if (!history.isOrdinary || data().size() < scenario.size()) {
                start(member, false);
            }
        }
    }

    /**
     * Does what a held member's log asks for if its seed nodes have moved: removes their addresses, and restarts the held members.
     *
     * @return false if a data member serves, or fewer than two seed addresses, or than half of them, are vacant
     */
    boolean correctSeeds() {
        List<String> remaining = hosts.values().stream()
                .map(Host::gossipAddress)
                .filter(options.getSeedNodes()::contains)
                .sorted()
                .toList();
        List<Application> held = data();
        int vacant = history.seedAddresses.size() - remaining.size();
        if (vacant < Math.max(2, remaining.size()) || !held.stream().allMatch(Application::isStartHeld)) {
            return false;
        }
        simulation.timeline().note("an operator reduces the seed nodes to " + remaining);
        history.seedsCorrected = now();
        options.setSeedNodes(remaining);
        held.forEach(this::stop);
        held.forEach(application -> simulation.await(application.member()::hasEnded));
        held.forEach(application -> start(application.life().member, false));
        return true;
    }

    /** Starts a member on the host of another that has ended, if neither a fault nor a seed list depends on who has which. */
    boolean startAt(int number, int other) {
        if (!running.containsKey(number)
                && !running.containsKey(other)
                && history.seedAddresses.isEmpty()
                && faultsEnd() < now()) {
            Host own = host(number);
            moveDisk(number, host(other));
            hosts.put(number, host(other));
            hosts.put(other, own);
        }
        return start(number, false);
    }

    private void moveDisk(int member, Host target) {
        if (history.hasDisks) {
            host(member).disk().moveTo(target);
        }
    }

    /** Damages the files of a member, and returns false if it is running. */
    boolean damageDisk(int member, Consumer<HostDisk> damage) {
        if (running.containsKey(member)) {
            return false;
        }
        damage.accept(host(member).disk());
        history.lives.stream()
                .filter(life -> life.member == member)
                .forEach(life -> life.lostDisk = Math.min(life.lostDisk, now()));
        return true;
    }

    /** Remembers the files of a member, and returns false if it has none. */
    boolean copyDisk(int member) {
        HostDisk disk = host(member).disk();
        Map<String, byte[]> files = new TreeMap<>(disk.snapshot());
        simulation.timeline().note("copy " + disk);
        copies.put(member, files);
        return !files.isEmpty();
    }

    /** Brings those files back, and returns false if there are none, or if the member is running. */
    boolean restoreDisk(int member) {
        Map<String, byte[]> files = copies.getOrDefault(member, Map.of());
        return !files.isEmpty()
                && damageDisk(member, disk -> {
                    disk.wipe();
                    simulation.timeline().note("restore the copy of " + disk);
                    files.forEach(disk::write);
                });
    }

    /** {@return when the faults so far end; negative infinity if there were none} */
    double faultsEnd() {
        return history.disturbances.stream().mapToDouble(Disturbance::to).max().orElse(Double.NEGATIVE_INFINITY);
    }

    /** Records that some faults of a member do not affect its next process. */
    private void endFaults(int member, Predicate<Action> actions) {
        history.disturbances.stream()
                .filter(fault ->
                        actions.test(fault.step().action()) && fault.step().involves(member))
                .forEach(fault -> fault.cutShort(now()));
    }

    void stop(Application application) {
        Life life = application.life();
        if (life.ready == History.NEVER) {
            life.end(now(), Ending.CRASHED); // it has no shutdown hook yet
        }
        life.leaving = Math.min(life.leaving, now());
        application.member().stop();
    }

    void closeNode(Application application) {
        if (!application.isServing()) {
            stop(application);
            return;
        }
        simulation.timeline().note("close the node of " + application.life());
        application.life().leaving = now();
        application.closeNode().onComplete(closed -> simulation.after(ofSeconds(1), application.member()::stop));
    }

    void exit(Application application) {
        Life life = application.life();
        CompletableFuture<Void> hook = runExitHook(application);
        if (hook == null) {
            return;
        }
        Runnable halt = () -> {
            if (!application.member().hasEnded() && !application.member().isStopping()) {
                life.hasDrained = hook.isDone();
                kill(application);
            }
        };
        simulation.after(EXIT_LIMIT, halt);
        var _ = hook.thenRun(() -> simulation.after(Duration.ZERO, halt));
    }

    void exitAndClose(Application application, long workMillis) {
        if (runExitHook(application) != null) {
            simulation.after(Duration.ofMillis(workMillis), application.member()::stop);
        }
    }

    /** {@return completes when the hook has ended; null if the process has none, and has been stopped} A simulated process runs no hook by itself. */
    private @Nullable CompletableFuture<Void> runExitHook(Application application) {
        Optional<ExitHandover> hook = Optional.ofNullable(application.member().node())
                .filter(node -> application.isServing())
                .flatMap(ExitHandover::of);
        if (hook.isEmpty()) {
            stop(application);
            return null;
        }
        simulation.timeline().note("exit " + application.life());
        application.life().leaving = now();
        return hook.get().run();
    }

    void kill(Application application) {
        application.life().wasKilled = true;
        application.life().end(now(), Ending.CRASHED);
        application.member().kill();
    }

    void powerOff(Application application) {
        application.life().end(now(), Ending.CRASHED);
        application.member().host().powerOff();
    }
}
