/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Starts and stops the members of a simulation, as an orchestrator does. */
@SuppressWarnings("FutureReturnValueIgnored") // a graceful leave always completes
final class MemberOrchestrator {
    private final SimulatedWorld world;
    private final SimulatedWorkload load;
    private final RaftMemberSettings settings;
    private final int zones;
    private final Consumer<String> trace;
    private final List<Machine> leaving = new ArrayList<>();
    private int started;

    /** Creates an empty fleet. {@code zones} is 0 for members without a zone. */
    MemberOrchestrator(
            SimulatedWorld world,
            SimulatedWorkload load,
            RaftMemberSettings settings,
            int zones,
            Consumer<String> trace) {
        this.world = world;
        this.load = load;
        this.settings = settings;
        this.zones = zones;
        this.trace = trace;
    }

    Machine add() {
        String zone = zones == 0 ? "" : "zone-" + world.random.nextInt(zones);
        String name = "m" + started++;
        return connect(world.start(name, zone, zones == 0 ? name : zone + "-" + world.random.nextInt(2), settings));
    }

    Machine restart(Machine machine) {
        return connect(world.restart(machine));
    }

    private Machine connect(Machine machine) {
        trace.accept("start " + machine.name + " " + machine.zone);
        machine.discoverSeeds();
        load.on(machine);
        return machine;
    }

    /** Makes a member leave gracefully as soon as it is not frozen, and then ends its process. */
    void leave(Machine machine) {
        trace.accept("leave " + machine.name);
        leaving.add(machine);
        load.stopOn(machine);
        machine.setTimer(
                0,
                () -> machine.member.leave().thenRun(() -> {
                    trace.accept(machine.name + (machine.member.hasLeaveTimedOut() ? " gave up leaving" : " has left"));
                    world.later(0, () -> world.kill(machine));
                }));
    }

    /** {@return the members that are not leaving} A member that leaves may give up and stop at any time. */
    List<Machine> staying() {
        return world.machines().stream()
                .filter(machine -> !leaving.contains(machine))
                .toList();
    }

    boolean isAnyLeaving() {
        return leaving.stream().anyMatch(machine -> !machine.isKilled());
    }
}
