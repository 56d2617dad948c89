/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.member.LocalRaftGroupView;
import io.gossip.consistent.internal.simulation.InvariantViolations.Invariant;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import io.gossip.consistent.internal.simulation.VoterChangeObserver.Moment;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * One random run of a cluster under {@link SimulatedWorkload} and {@link RandomFaults}, from its first start on. The scenario decides how members come and
 * go. No process is ended if that would take a quorum, except where the scenario is about recovery.
 */
final class GroupSimulation {
    static final long LEASE_MILLIS = 3_000;

    private static final long RECOVERY_TIMEOUT_MILLIS = 4_000;
    private static final long SETTLING_MILLIS = 60_000;

    /** The invariants that a lossy recovery may violate. Such a recovery logs an error. */
    private static final Set<Invariant> WAIVED_BY_LOSSY_RECOVERY = EnumSet.of(
            Invariant.NO_LOST_WRITE_OR_STALE_READ,
            Invariant.NO_EARLY_EXPIRY,
            Invariant.ONE_HOLDER,
            Invariant.TOKENS_INCREASE,
            Invariant.ONE_GROUP);

    /** The patterns in which members join and leave. */
    enum Scenario {
        /** Three to seven members in zones crash, vanish, restart and leave. */
        CHURN,
        /** Voters leave one after another, and faults strike mostly in the middle of their replacement. */
        VOTER_CHANGES,
        /** Three members shrink to one and grow again, often behind a partition. */
        SCALING,
        /** Either of two members is restarted. */
        TWO_REPLICAS,
        /** With {@code quorum-recovery=available}, any number of voters crash at once. */
        AVAILABLE
    }

    final SimulatedWorld world;
    final InvariantViolations violations;
    final SimulatedWorkload load;

    /** The faults and the leaders, for the report of a failure. */
    final List<String> trace = new ArrayList<>();

    private final Scenario scenario;
    private final RaftMemberSettings settings;
    private final MemberOrchestrator fleet;
    private final RandomFaults faults;
    private final VoterChangeObserver voters;
    private final long durationMillis;
    private boolean areFaultsPaused;
    private boolean isOver;

    @SuppressWarnings("EnumOrdinal") // only gives each scenario its own random numbers
    GroupSimulation(Scenario scenario, long randomSeed, long seconds) {
        SplittableRandom random = new SplittableRandom(randomSeed * Scenario.values().length + scenario.ordinal());
        this.scenario = scenario;
        this.durationMillis = TimeUnit.SECONDS.toMillis(seconds);
        this.settings = settings(scenario, random, seconds);
        this.world = new SimulatedWorld(random.nextLong(), settings);
        this.violations = new InvariantViolations(world::nanoTime);
        this.load = new SimulatedWorkload(world, violations);
        this.fleet = new MemberOrchestrator(
                world, load, settings, scenario == Scenario.CHURN ? random.nextInt(4) : 0, this::note);
        // Tokens grow from a group to an empty successor only if the clocks are right.
        this.faults = new RandomFaults(world, scenario != Scenario.AVAILABLE, this::note);
        this.voters = new VoterChangeObserver(world, this::reached);
        world.limitLatency(random.nextBoolean() ? 400_000 : 2_000_000);
    }

    private static RaftMemberSettings settings(Scenario scenario, SplittableRandom random, long seconds) {
        int members = switch (scenario) {
            case CHURN -> random.nextInt(3, 8);
            case VOTER_CHANGES, AVAILABLE -> 5;
            case SCALING -> 3;
            case TWO_REPLICAS -> 2;
        };
        long roomForCountersAndRaces = 1_000 * seconds;
        return new RaftMemberSettings(
                members,
                true,
                members > 5 && random.nextBoolean() ? 5 : 3,
                LEASE_MILLIS,
                random.nextBoolean() ? 50 : 1_000,
                RaftMemberSettings.NEVER,
                scenario == Scenario.AVAILABLE ? RECOVERY_TIMEOUT_MILLIS : RaftMemberSettings.NEVER,
                SimulatedWorkload.LARGE_KEYS * SimulatedWorkload.MAX_VALUE_LENGTH * 2L / 5 + roomForCountersAndRaces);
    }

    private void note(String event) {
        trace.add(TimeUnit.NANOSECONDS.toMillis(world.nanoTime()) + " " + event);
    }

    void run() {
        new GroupChecker(world, violations).start();
        world.beforeSend(voters::sent);
        fleet.add();
        for (int i = 1; i < settings.expectedMembers(); i++) {
            world.run(world.random.nextLong(150));
            fleet.add();
        }
        world.later(durationMillis, () -> isOver = true);
        injectFaults();
        if (world.random.nextInt(3) == 0) {
            world.run(world.random.nextLong(400));
            restartIfSafe(faults.anyOf(world.machines()));
        }
        // More members than expected could bootstrap two groups.
        await(() -> isOver || everyMemberHasAGroup());
        while (!isOver) {
            changeMembers();
        }
        finish();
    }

    private void injectFaults() {
        if (isOver) {
            return;
        }
        world.later(world.random.nextLong(scenario == Scenario.VOTER_CHANGES ? 16_000 : 4_000), this::injectFaults);
        if (!areFaultsPaused && world.random.nextInt(4) != 0) {
            faults.inject();
        }
        Machine machine = faults.anyOf(world.machines());
        if (world.random.nextInt(12) == 0) {
            machine.setTimer(0, () -> load.burst(machine));
        }
    }

    private void reached(Moment moment, Machine sender) {
        note(moment + " at " + sender.name + " with the voters "
                + sender.member.view().voters());
        int percent = scenario != Scenario.VOTER_CHANGES
                ? 20
                : switch (moment) {
                    case BOOTSTRAP, ADDITION -> 10;
                    case ELECTION -> world.isPartitioned() ? 90 : 10;
                    case REMOVAL -> 90;
                };
        if (!areFaultsPaused && !isOver && world.random.nextInt(100) < percent) {
            faults.interrupt(moment, sender);
        }
    }

    private void changeMembers() {
        world.run(world.random.nextLong(100, 3_000));
        switch (scenario) {
            case CHURN -> churn();
            case VOTER_CHANGES -> replaceVoter();
            case SCALING -> scale();
            case TWO_REPLICAS -> restartIfSafe(faults.anyOf(world.machines()));
            case AVAILABLE -> crashVoters();
        }
    }

    private boolean isDispensable(Machine victim) {
        return fleet.staying().contains(victim)
                && voters.isQuorum(fleet.staying().stream()
                        .filter(other -> other != victim)
                        .toList());
    }

    private void restartIfSafe(Machine victim) {
        if (isDispensable(victim) || voters.isSettledPair()) {
            fleet.restart(victim);
        }
    }

    private void churn() {
        Machine victim = faults.victim();
        if (!isDispensable(victim)) {
            return;
        }
        switch (world.random.nextInt(4)) {
            case 0 -> fleet.restart(victim);
            case 1 -> fleet.leave(victim);
            case 2 -> kill(victim);
            default -> {
                note("vanish " + victim.name);
                world.vanish(victim);
            }
        }
        world.run(world.random.nextLong(2_000));
        replenish();
    }

    private void kill(Machine victim) {
        note("kill " + victim.name);
        world.kill(victim);
    }

    private void replenish() {
        while (fleet.staying().size() < settings.expectedMembers()) {
            fleet.add();
        }
    }

    private void replaceVoter() {
        List<Machine> candidates = world.machines().stream()
                .filter(machine -> machine.member.view().votes() && isDispensable(machine))
                .toList();
        if (!candidates.isEmpty() && !world.isPartitioned()) {
            fleet.leave(faults.anyOf(candidates));
            replenish();
        }
    }

    /** A leave that takes the quorum is only safe while the group can confirm it, so faults pause for it. */
    private void scale() {
        areFaultsPaused = true;
        faults.awaitEnd();
        await(this::isHealthy);
        while (fleet.staying().size() > 1) {
            fleet.leave(faults.anyOf(fleet.staying()));
            if (world.random.nextBoolean()) {
                await(() -> !fleet.isAnyLeaving());
            }
        }
        await(() -> !fleet.isAnyLeaving());
        areFaultsPaused = false;
        world.run(world.random.nextLong(1_000));
        List<Machine> added = Stream.generate(fleet::add).limit(2).toList();
        if (world.random.nextBoolean()) {
            faults.partition(added, world.random.nextLong(1_000, 2 * LEASE_MILLIS));
        }
        world.run(world.random.nextLong(2 * LEASE_MILLIS));
        churn();
    }

    private void crashVoters() {
        List<Machine> victims = world.machines().stream()
                .filter(machine -> machine.member.view().votes() && world.random.nextInt(4) != 0)
                .toList();
        // If no surviving member knew of the group, the cluster would simply bootstrap again.
        if (world.machines().stream().anyMatch(machine -> !victims.contains(machine) && hasGroup(machine))) {
            victims.forEach(this::kill);
        }
        world.run(world.random.nextLong(2_000));
        replenish();
        world.run(world.random.nextLong(3 * RECOVERY_TIMEOUT_MILLIS));
    }

    private static boolean hasGroup(Machine machine) {
        return machine.member.view().group() != null;
    }

    private boolean everyMemberHasAGroup() {
        return world.machines().stream().allMatch(GroupSimulation::hasGroup);
    }

    /** {@return whether all members agree on a working group with as many live voters as it can have} */
    private boolean isHealthy() {
        List<String> names =
                world.machines().stream().map(machine -> machine.name).toList();
        List<LocalRaftGroupView> views =
                world.machines().stream().map(machine -> machine.member.view()).toList();
        LocalRaftGroupView first = views.get(0);
        return !fleet.isAnyLeaving()
                && first.voters().size() == Math.min(names.size(), settings.voters())
                && names.containsAll(first.voters())
                && views.stream()
                        .allMatch(
                                view -> view.trouble() == null && view.voters().equals(first.voters()));
    }

    private void await(BooleanSupplier condition) {
        for (long millis = 0; !condition.getAsBoolean(); millis += RaftMemberSettings.TICK_MILLIS) {
            if (millis >= SETTLING_MILLIS) {
                List<String> views = world.machines().stream()
                        .map(machine -> machine.name + ": " + machine.member.view())
                        .toList();
                violations.add(Invariant.WORKS_AT_THE_END, "the group did not settle: " + views);
                isOver = true;
                return;
            }
            world.run(RaftMemberSettings.TICK_MILLIS);
        }
    }

    private void finish() {
        faults.awaitEnd();
        if (voters.strandedVoter().isPresent()) {
            world.run(SETTLING_MILLIS);
        }
        voters.strandedVoter().filter(voter -> !isHealthy()).ifPresent(voter -> {
            note("an operator restarts the group at " + voter.name); // All invariants must still hold.
            voter.member.restart(false);
        });
        await(this::isHealthy);
        load.drain();
        load.checkData();
        if (scenario == Scenario.AVAILABLE && !world.errors.isEmpty()) {
            violations.waive(WAIVED_BY_LOSSY_RECOVERY);
        }
        load.checkService();
    }
}
