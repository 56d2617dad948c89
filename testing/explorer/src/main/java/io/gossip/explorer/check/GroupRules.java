/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.Ending;
import io.gossip.explorer.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The rules for the life of a Raft group. */
final class GroupRules {
    /** An election takes about a second. */
    private static final long ELECTION_MILLIS = 10_000;

    private GroupRules() {}

    static Verdict checkQuorum(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (Group group : history.groups.values()) {
            group.voters.values().stream()
                    .flatMap(voters -> voters.all().stream())
                    .filter(Life::isLite)
                    .distinct()
                    .forEach(voter -> verdict.check(false, () -> "The lite member " + voter + " voted in " + group));
            group.voters.forEach((time, voters) -> {
                checkRelease(group, time, exemptions.faults(), verdict);
                if (exemptions.groups.disks.keepsVotes(group.votersAt(Math.nextDown(time)), time)) {
                    verdict.check(
                            voters.committed().size() >= Disks.KEPT_VOTERS,
                            () -> "Despite keep-vote, " + group + " shrank to " + voters.committed() + " at "
                                    + History.format(time));
                }
            });
        }
        for (Life life : history.lives) {
            Group group = life.groupAt(life.ended);
            if (life.ending == Ending.NONE || group == null || Groups.isLost(group, Math.nextDown(life.ended))) {
                continue;
            }
            if (Groups.isLost(group, life.ended)) {
                verdict.judge(
                        false,
                        Harm.LOST_QUORUM,
                        exemptions.groups.forLostQuorum(group, life),
                        () -> "The end of " + life + " at " + History.format(life.ended) + " cost " + group
                                + " the majority of "
                                + group.votersAt(life.ended).all());
            } else {
                checkResumption(history, exemptions, life, verdict);
            }
        }
        return verdict;
    }

    /** A voter that stops must not be released in favour of one that was lost before the stop began, however shortly. */
    private static void checkRelease(Group group, double time, Faults faults, Verdict verdict) {
        Group.Voters before = group.votersAt(Math.nextDown(time));
        Set<Life> remaining = group.votersAt(time).latest();
        for (Life voter : before.committed()) {
            boolean isReleased = before.latest().contains(voter)
                    && !remaining.contains(voter)
                    && before.latest().containsAll(remaining);
            if (isReleased && voter.leaving < Math.min(time, voter.ended) && !group.hasDiverged) {
                long present = remaining.stream()
                        .filter(other -> !faults.isAbsent(other, voter.leaving, time))
                        .count();
                verdict.check(
                        2 * present > remaining.size(),
                        () -> "At " + History.format(time) + ", " + group + " released " + voter
                                + ", although no majority of " + remaining + " could respond since that stop began");
            }
        }
    }

    private static void checkResumption(History history, Exemptions exemptions, Life ended, Verdict verdict) {
        double from = ended.ended;
        double to = from + ELECTION_MILLIS;
        List<Operation> attempts = history.operations.stream()
                .filter(operation ->
                        operation.kind.isConsistent() && operation.invoked > from && operation.returned <= to)
                .toList();
        if (!attempts.isEmpty()) {
            boolean isDue = attempts.stream()
                    .anyMatch(attempt -> attempt.life.leaving > to && exemptions.progress.forFailure(attempt) == null);
            verdict.judge(
                    attempts.stream().anyMatch(Operation::hasSucceeded),
                    Harm.OUTAGE,
                    Reason.NO_MAJORITY.when(!isDue),
                    () -> "No consistent operation succeeded for " + ELECTION_MILLIS / 1_000 + " s after the end of "
                            + ended + " at " + History.format(from));
        }
    }

    static Verdict checkSuccession(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        List<Group> earlier = new ArrayList<>();
        for (Group group : history.groups.values()) {
            boolean isRight = earlier.isEmpty() || (Groups.isLossless(group) && !history.isOrdinary);
            verdict.judge(
                    isRight,
                    Harm.SECOND_GROUP,
                    isRight ? null : exemptions.groups.forBirth(group),
                    () -> "Nothing allowed " + group + " after " + earlier);
            earlier.add(group);
        }
        for (Life life : history.lives) {
            if (life.ledAlone != History.NEVER) {
                Life witness = exemptions.groups.witness(life);
                verdict.judge(
                        false,
                        Harm.SECOND_GROUP,
                        Reason.OLDER_COPY.when(witness == null),
                        () -> life + " led alone from an older copy at " + History.format(life.ledAlone)
                                + ", although it could ask " + witness);
            }
        }
        return verdict;
    }
}
