/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rule that a rolling restart repairs a cluster whose Raft group in memory has certainly ended. */
public final class RestartRules {
    private RestartRules() {}

    /**
     * {@return whether a rolling restart that begins at a time must repair the cluster} The voters of the newest group, and of each
     * that still has a member, must run or have restarted at their addresses. Only a command chooses between two groups that work,
     * and no group is created while a seed address is silent.
     */
    public static boolean mustRepair(History history, double time) {
        List<Life> running = history.lives.stream()
                .filter(life -> life.runsWithin(time, time))
                .toList();
        List<Group> born = history.groups.values().stream()
                .filter(group -> group.born <= time)
                .toList();
        List<Group> groups = born.stream()
                .filter(group ->
                        group.equals(born.getLast()) || running.stream().anyMatch(life -> group.has(life, time)))
                .toList();
        Stream<String> voters = groups.stream()
                .flatMap(group -> group.votersAt(time).all().stream())
                .map(voter -> voter.address);
        return !history.hasDisks
                && !groups.isEmpty()
                && groups.stream().filter(group -> !Groups.isLost(group, time)).count() <= 1
                && Stream.concat(voters, history.seedAddresses.stream())
                        .allMatch(address -> running.stream()
                                .anyMatch(life -> life.address.equals(address) && !life.hasLowerGeneration));
    }

    /**
     * {@return why a group may not be known to have ended at a time, although its voters have} A data member that vanished may have
     * become a voter unnoticed, unless the group kept its quorum for long enough to go on without it.
     */
    static @Nullable Reason forDoubt(History history, Faults faults, double time) {
        return Reason.POSSIBLE_VOTER.when(history.dataLives().stream()
                .filter(life -> life.ended <= time && !life.groups.isEmpty())
                .filter(life -> life.hasCrashed() || faults.isTouched(life, life.leaving, life.ended))
                .filter(life -> history.lives.stream()
                        .noneMatch(other -> other.address.equals(life.address) && other.runsWithin(time, time)))
                .anyMatch(life -> history.groups.values().stream()
                        .filter(group -> group.born <= time)
                        .allMatch(group -> Groups.isLost(group, life.ended + Checker.SETTLE_MILLIS))));
    }

    static Verdict check(History history, Faults faults) {
        Verdict verdict = new Verdict();
        History.RollingRestart restart = history.rollingRestart;
        if (restart != null) {
            verdict.judge(
                    restart.trouble() == null,
                    Harm.OPERATOR_NEEDED,
                    forDoubt(history, faults, restart.begun()),
                    () -> "All voters were back at their addresses, but after the rolling restart from "
                            + History.format(restart.begun()) + ": " + restart.trouble());
        }
        return verdict;
    }
}
