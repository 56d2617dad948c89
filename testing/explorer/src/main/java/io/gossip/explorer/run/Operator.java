/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static io.gossip.explorer.check.Checker.SETTLE_MILLIS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.gossip.common.internal.status.Ports;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.explorer.check.RestartRules;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.group.GroupStatus;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Brings a cluster back after the last step, as its operator would with the manual: it starts the missing members, waits, removes seed
 * nodes that have moved, {@linkplain Trait#ROLLING_REPAIR restarts the members in turn}, and restarts the Raft group if nothing else helps.
 * It only records what was needed. The checkers decide whether that was acceptable.
 */
final class Operator {
    /** How long the operator waits beyond the bound, before it restarts anything. */
    private static final long PATIENCE_MILLIS = 60_000;

    /** The longest wait before the restart of a crashed voter, and before the rolling restart. */
    private static final long MAX_GAP_MILLIS = 5_000;

    private static final Duration POLL = ofSeconds(1);

    private final Simulation simulation;
    private final Scenario scenario;
    private final Cluster cluster;
    private final Clients clients;
    private final History history;
    private final SplittableRandom random;
    private double healed;

    /** When the last member of a rolling restart was ready. */
    private double restarted;

    Operator(Simulation simulation, Scenario scenario, Cluster cluster, Clients clients, History history) {
        this.simulation = simulation;
        this.scenario = scenario;
        this.cluster = cluster;
        this.clients = clients;
        this.history = history;
        this.random = simulation.random("operator");
    }

    History.Recovery recover() {

        simulation.sleep(ofMillis((long) Math.max(0, cluster.faultsEnd() - cluster.now()) + 1));
        simulation.runUntil(() -> stopping().isEmpty(), Injector.WAIT_LIMIT);
        stopping().forEach(cluster::kill);
        startMissingMembers();
        healed = cluster.now();

        String trouble = awaitHealth(SETTLE_MILLIS);
        if (trouble != null && cluster.correctSeeds()) {
            healed = cluster.now();
            trouble = awaitHealth(SETTLE_MILLIS);
        }
        String lasting = trouble;
        if (lasting != null) {
            lasting = awaitHealth(PATIENCE_MILLIS);
        }
        boolean lacksGroup = lasting != null && statuses().values().stream().allMatch(status -> status.group() == null);
        if (lasting != null && mayRepairInTurn()) {
            lasting = repairInTurn();
        }
        double acted = History.NEVER;
        if (lasting != null && restartGroup()) {
            acted = cluster.now();
            lasting = awaitHealth(SETTLE_MILLIS);
        }
        return new History.Recovery(healed, trouble, lacksGroup, acted, lasting, cluster.now());
    }

    /**
     * Ends every second run that has not needed a rolling restart with one, because few steps leave a group in need of it. First, most
     * or all voters crash, and restart at their addresses. This follows the audit, which could not judge the lost data.
     */
    void crashAndRepair(History.Recovery recovery) {
        if (history.rollingRestart != null
                || recovery.lastingTrouble() != null
                || !mayRepairInTurn()
                || random.nextBoolean()) {
            return;
        }
        double now = cluster.now();
        List<Application> voters = new ArrayList<>(cluster.data());
        voters.removeIf(member -> {
            Group group = member.life().groupAt(now);
            return group == null || !group.votersAt(now).all().contains(member.life());
        });
        Collections.shuffle(voters, random);
        List<Application> crashed =
                voters.stream().limit(voters.size() / 2 + random.nextInt(1, 3)).toList();
        crashed.forEach(random.nextBoolean() ? cluster::kill : cluster::powerOff);
        for (Application voter : crashed) {
            simulation.sleep(ofMillis(random.nextLong(MAX_GAP_MILLIS)));
            cluster.start(voter.life().member, false);
        }
        simulation.runUntil(() -> cluster.data().stream().allMatch(Application::isServing), Injector.WAIT_LIMIT);
        simulation.sleep(ofMillis(History.SAMPLE_MILLIS + random.nextLong(MAX_GAP_MILLIS)));
        if (mayRepairInTurn()) {
            repairInTurn();
        }
    }

    private boolean mayRepairInTurn() {
        return scenario.has(Trait.ROLLING_REPAIR) && RestartRules.mustRepair(history, cluster.now());
    }

    /** {@return what does not work after a rolling restart; null if everything does} */
    private @Nullable String repairInTurn() {
        double begun = cluster.now();
        String trouble = restartInTurn();
        history.rollingRestart = new History.RollingRestart(begun, trouble);
        return trouble;
    }

    private List<Application> stopping() {
        return cluster.running().stream()
                .filter(application -> application.life().leaving != History.NEVER)
                .toList();
    }

    private void startMissingMembers() {
        if (history.hasDisks && !history.isOrdinary) { // a spare member may have the directory of a voter
            List.copyOf(history.lives).forEach(life -> cluster.start(life.member, false));
        }
        cluster.startMissing();
    }

    /** {@return what still does not work after that time; null as soon as everything does} */
    private @Nullable String awaitHealth(long millis) {
        double deadline = cluster.now() + millis;
        while (true) {
            startMissingMembers(); // a start that began during a fault may fail only now
            boolean isLastTry = cluster.now() >= deadline;
            String trouble = findTrouble();
            if (trouble == null || isLastTry) {
                return trouble;
            }
            simulation.sleep(POLL);
        }
    }

    private @Nullable String findTrouble() {
        List<Application> members = cluster.running();
        for (Application application : members) {
            if (!application.isServing()) {
                return application.life() + " is not ready";
            }
            int known = application.member().reachable().size();
            if (known != members.size()) {
                return application.life() + " knows " + known + " of " + members.size() + " members";
            }
            ClusterManagerStatus status = Ports.manager(
                            Objects.requireNonNull(application.member().node()))
                    .orElseThrow()
                    .status();
            if (!status.isUp()) {
                return application.life() + " is down: " + status.problems();
            }
            if (problems(application).contains(ClusterManagerStatus.Kind.DISK_FAILED.label())) {
                return "the disk of " + application.life() + " has not healed";
            }
            if (!status.laggingMembers().isEmpty()) {
                return application.life() + " reports as lagging: " + status.laggingMembers();
            }
        }
        Map<Application, GroupStatus> statuses = statuses();
        for (Map.Entry<Application, GroupStatus> status : statuses.entrySet()) {
            if (status.getValue().trouble() != null) {
                return status.getKey().life() + " reports: " + status.getValue().trouble();
            }
        }
        if (statuses.values().stream().map(GroupStatus::group).distinct().count() > 1) {
            return "the members are in different groups";
        }
        long singletons = history.holds.stream()
                .filter(hold -> hold.name.equals(Application.SINGLETON) && hold.to() == History.NEVER)
                .count();
        return scenario.hasConsistentData() && singletons != 1
                ? "the singleton runs " + singletons + " times"
                : tryEverything(members);
    }

    /** {@return the problems at a member's last health check} */
    private List<String> problems(Application application) {
        for (int index = history.probes.size() - 1; index >= 0; index--) {
            if (history.probes.get(index).life().equals(application.life())) {
                return history.probes.get(index).problems();
            }
        }
        return List.of();
    }

    private @Nullable String tryEverything(List<Application> members) {
        List<Future<Operation>> attempts = new ArrayList<>();
        for (Application application : members) {
            if (!application.life().isLite()) {
                attempts.add(clients.logIn(application));
            }
            attempts.add(clients.request(application));
            if (scenario.hasConsistentData()) {
                attempts.add(clients.count(application, Operation.Kind.COUNTER_INCREMENT));
                attempts.add(clients.lock(application));
            }
        }
        if (!simulation.runUntil(Future.join(attempts)::isComplete, ofMillis(SETTLE_MILLIS))) {
            return "an operation does not return";
        }
        return attempts.stream()
                .map(Future::result)
                .filter(operation -> !operation.hasSucceeded())
                .map(Operation::toString)
                .findFirst()
                .orElse(scenario.hasConsistentData() && !isLockGranted() ? "nobody gets the lock" : null);
    }

    private boolean isLockGranted() {
        double since = Math.max(healed, restarted);
        return history.holds.stream().anyMatch(hold -> hold.name.equals(Application.LOCK) && hold.from >= since);
    }

    private Map<Application, GroupStatus> statuses() {
        Map<Application, GroupStatus> statuses = new LinkedHashMap<>();
        if (scenario.hasConsistentData()) {
            for (Application application : cluster.serving()) {
                statuses.put(
                        application,
                        simulation.await(application
                                .member()
                                .call(vertx -> application.data().status())));
            }
        }
        return statuses;
    }

    /** Restarts the data members in a random order, as a platform does, and returns what does not work afterwards. Lite members and a plain node stay. */
    private @Nullable String restartInTurn() {
        simulation.timeline().note("an operator restarts the members in turn");
        List<Application> members = new ArrayList<>(cluster.data());
        Collections.shuffle(members, random);
        for (Application old : members) {
            int member = old.life().member;
            cluster.stop(old);
            simulation.runUntil(old.member()::hasEnded, Injector.WAIT_LIMIT);
            cluster.start(member, false);
            if (!simulation.runUntil(
                    () -> cluster.process(member).filter(Application::isServing).isPresent(), Injector.WAIT_LIMIT)) {
                return "the restart of " + old.life() + " did not complete";
            }
        }
        restarted = cluster.now();
        return awaitHealth(SETTLE_MILLIS);
    }

    /** Restarts the group at the first member that accepts the command, beginning with those whose group works, and then the voters. Returns whether one did. */
    private boolean restartGroup() {
        Map<Application, GroupStatus> statuses = statuses();
        List<Application> candidates = statuses.keySet().stream()
                .sorted(Comparator.comparing(
                        application -> Objects.requireNonNull(statuses.get(application)),
                        Comparator.comparing((GroupStatus status) -> status.trouble() != null)
                                .thenComparing(status -> !status.isVoter())))
                .toList();
        return candidates.stream().anyMatch(this::restartAt)
                || (!candidates.isEmpty()
                        && cluster.running().stream()
                                .filter(Application::isStartHeld)
                                .anyMatch(this::restartAtHeld));
    }

    private boolean restartAt(Application application) {
        return succeeds(
                application,
                application.member().call(vertx -> application.data().restart(true)));
    }

    /** The others refuse the command, and name the voter, whose admin server works while its start is held. */
    private boolean restartAtHeld(Application application) {
        return Objects.requireNonNull(application.member().node())
                .group()
                .map(group -> succeeds(application, group.restart(false)))
                .orElse(false);
    }

    private boolean succeeds(Application application, Future<?> restart) {
        simulation.await(restart::isComplete);
        simulation.timeline().note("an operator restarts the group at " + application.life() + ": " + restart);
        return restart.succeeded();
    }
}
