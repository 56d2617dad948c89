/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_EXCEPTION;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.ONE_GROUP;

import io.gossip.consistent.internal.group.RaftGroupNameFormat;
import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.simulation.SimulatedWorld.Machine;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks all the time that no two groups have the same restart count, and that no member has reported a bug. */
final class GroupChecker {
    private final SimulatedWorld world;
    private final InvariantViolations violations;
    private final Set<String> seen = new HashSet<>();
    private final Map<Integer, String> byRestarts = new HashMap<>();

    GroupChecker(SimulatedWorld world, InvariantViolations violations) {
        this.world = world;
        this.violations = violations;
    }

    void start() {
        world.later(RaftMemberSettings.TICK_MILLIS, this::start);
        for (Machine machine : world.machines()) {
            String group = machine.member.view().group();
            if (group != null && seen.add(group)) {
                String other = byRestarts.put(RaftGroupNameFormat.restarts(group), group);
                if (other != null) {
                    violations.add(ONE_GROUP, machine.name + " joined " + group + " beside " + other);
                }
            }
        }
        for (Throwable bug : world.bugs) {
            violations.add(NO_EXCEPTION, bug + " at " + Arrays.toString(bug.getStackTrace()));
        }
        world.bugs.clear();
    }
}
