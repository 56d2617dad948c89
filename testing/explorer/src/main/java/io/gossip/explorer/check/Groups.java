/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.check.Checker.SETTLE_MILLIS;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.Ending;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.QuorumRecovery;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Whether a Raft group had a connected majority, why it lost it, and why another group began. In an ordinary scenario, only silent voters excuse the last two. */
final class Groups {
    /** The time that a new group gets to add its other voters, because a first start does not wait for that. */
    private static final long FORMATION_MILLIS = 5_000;

    /** A stopping voter waits this long for its release. */
    private static final long HANDOVER_MILLIS = 25_000;

    /** Voters in memory hold a new member until they have been silent for this long. */
    static final long SILENCE_MILLIS = 35_000;

    private final History history;
    private final Faults faults;
    private final JoinExemptions joins;
    final Disks disks;

    Groups(History history, Faults faults, JoinExemptions joins) {
        this.history = history;
        this.faults = faults;
        this.joins = joins;
        this.disks = new Disks(history);
    }

    /** {@return whether a member and a majority of the voters were all connected to each other throughout an interval} */
    boolean hasMajority(Group group, Life member, double from, double to) {
        return group.born <= from
                && group.votersDuring(from, to).stream()
                        .allMatch(voters -> reaches(
                                member,
                                voters,
                                voter -> isPresent(group, voter, to)
                                        && !voter.isOutdated
                                        && !history.isHealing(voter, from, to),
                                from,
                                to));
    }

    /** A voter that the group has released was there for as long as it was needed. */
    private static boolean isPresent(Group group, Life voter, double time) {
        return (group.has(voter, time) && voter.left > time)
                || ((voter.ending == Ending.STOPPED || voter.hasDrained)
                        && !group.votersAt(voter.ended).committed().contains(voter));
    }

    private boolean reaches(Life member, Group.Voters voters, Predicate<Life> runs, double from, double to) {
        List<Life> near = voters.all().stream()
                .filter(voter -> runs.test(voter) && canTalk(member, voter, from, to))
                .toList();
        return IntStream.range(0, 1 << near.size())
                .mapToObj(omitted -> near.stream()
                        .filter(voter -> (omitted & (1 << near.indexOf(voter))) == 0)
                        .toList())
                .anyMatch(some -> voters.haveMajority(some::contains)
                        && some.stream()
                                .allMatch(one -> some.stream().allMatch(other -> canTalk(one, other, from, to))));
    }

    private boolean canTalk(Life one, Life other, double from, double to) {
        return faults.areConnected(one, other, from, to) && !joins.areUndiscoverable(one, other, from, to);
    }

    /** {@return why a member may be unable to use consistent data at some time in an interval} */
    @Nullable
    Reason forOutage(Life member, double from, double to) {
        if (hasDiverged(member.groupAt(to))) {
            return Reason.OLDER_COPY;
        }
        if ((hasRivals(from) || hasRivals(to) || hasStoredRival(member, to))
                && !isInOnlyWorkingGroup(member, from, to)) {
            return Reason.RIVALS;
        }
        for (Group group : history.groups.values()) {
            if (hasMajority(group, member, from, to)) {
                if (!group.has(member, from)
                        && group.votersAt(from).all().stream()
                                .anyMatch(voter -> joins.areStrangers(member, voter, from))) {
                    return Reason.STRANGERS;
                }
                return Reason.LEADER_IMPAIRED.when(group.votersDuring(from, to).stream()
                        .anyMatch(voters -> isLeaderImpaired(member, voters, from, to)));
            }
        }
        return Reason.NO_MAJORITY;
    }

    private boolean isLeaderImpaired(Life member, Group.Voters voters, double from, double to) {
        Life leader = voters.leader();
        Predicate<Disturbance> isPartial = Faults::impairsPeerPort;
        return leader != null
                && (faults.isBroken(leader, member, from, to, isPartial)
                        || !voters.haveMajority(voter -> !faults.isBroken(leader, voter, from, to, isPartial)));
    }

    /** The members of a group that works go on beside a rival without a quorum. A stored replica stays parked beside one that has ever had one. */
    private boolean isInOnlyWorkingGroup(Life member, double from, double to) {
        Group own = member.groupAt(from);
        if (own == null || !own.equals(member.groupAt(to)) || !hasMajority(own, member, from, to)) {
            return false;
        }
        double since = (history.hasDisks ? own.born : from) - SETTLE_MILLIS;
        return history.groups.values().stream().noneMatch(other -> !other.equals(own) && hadQuorum(other, since, to));
    }

    /** {@return whether a majority of a group's voters may have run in it at some time in an interval} */
    private static boolean hadQuorum(Group group, double from, double to) {
        return group.born <= to
                && group.votersDuring(from, to).stream()
                        .anyMatch(voters -> voters.haveMajority(voter -> group.has(voter, from)
                                || voter.groups.tailMap(from).containsValue(group)));
    }

    /** {@return whether a member has resumed the replica of one group, and an unrelated one has been created while it was down} */
    private boolean hasStoredRival(Life member, double time) {
        Group own = member.groupAt(time);
        return history.hasDisks
                && own != null
                && history.groups.values().stream()
                        .anyMatch(other -> other.parent == null
                                && other.born > own.born
                                && other.born < member.started
                                && !keepers(other, time).isEmpty());
    }

    boolean hasRivals(double time) {
        return history.groups.size() > 1
                && history.groups.values().stream()
                                .filter(group -> !keepers(group, time).isEmpty())
                                .count()
                        > 1;
    }

    /** {@return the running voters of a group} */
    private static List<Life> keepers(Group group, double time) {
        return group.votersAt(time).all().stream()
                .filter(voter -> group.has(voter, time))
                .toList();
    }

    /** {@return whether so many voters had ended that the group could never work again} */
    static boolean isLost(Group group, double time) {
        return group.votersDuring(time, History.NEVER).stream()
                .noneMatch(voters -> voters.haveMajority(voter -> voter.ended > time));
    }

    /** {@return why the end of a process may cost its group the majority} */
    @Nullable
    Reason forLostQuorum(Group group, Life last) {
        Reason reason = forLoss(group, last);
        if (!history.isOrdinary) {
            return reason;
        }
        boolean lackedHeir = reason == Reason.HEIR_UNREACHABLE || reason == Reason.NOBODY_STAYED;
        return Reason.SILENT_VOTERS.when(lackedHeir && wasGivenUp(group, last));
    }

    /** {@return whether nothing may replace the latest group, or need an operator, at a time} */
    boolean mustLast(double time) {
        return history.isOrdinary
                && history.groups.values().stream()
                        .filter(group -> group.born < time)
                        .max(Comparator.comparingDouble(group -> group.born))
                        .filter(group -> hasExcusedLoss(group, time))
                        .isEmpty();
    }

    private boolean hasExcusedLoss(Group group, double time) {
        return history.dataLives().stream()
                .filter(life -> life.ended <= time && group.equals(life.groupAt(life.ended)))
                .filter(life -> isLost(group, life.ended) && !isLost(group, Math.nextDown(life.ended)))
                .anyMatch(life -> forLostQuorum(group, life) != null);
    }

    /** {@return whether a long fault left a new member no majority of the voters in memory, and lasted until a voter then began to leave} */
    private boolean wasGivenUp(Group group, Life leaver) {
        return !history.hasDisks
                && history.dataLives().stream()
                        .filter(life -> life.ready > group.born && life.ready <= leaver.leaving)
                        .anyMatch(life -> !group.votersAt(life.ready)
                                .haveMajority(voter -> !staysSilent(voter, life, leaver.leaving)));
    }

    /** {@return whether one fault hid a voter from a member, from 35 s before that member's start completed until a time} */
    private boolean staysSilent(Life voter, Life member, double until) {
        return faults.isBroken(
                member,
                voter,
                member.ready,
                until,
                fault -> Faults.hides(fault.step())
                        && fault.from() + SILENCE_MILLIS <= member.ready
                        && fault.to() >= until);
    }

    private @Nullable Reason forLoss(Group group, Life last) {
        List<Life> gone = group.votersAt(last.ended).all().stream()
                .filter(voter -> voter.ended <= last.ended)
                .toList();
        if (hasRivals(Math.nextDown(last.ended))) {
            return Reason.RIVALS;
        }
        if (history.hasDisks) {
            return disks.forLostGroup(group);
        }
        if (gone.stream().anyMatch(voter -> !voter.hasEndedAbruptly() && couldHandOver(group, voter))) {
            return null;
        }
        if (last.hasEndedAbruptly()) {
            return Reason.VOTERS_CRASHED.when(!mustBeWhole(group, last, gone));
        }
        if (heirs(last).isEmpty()) {
            return Reason.NOBODY_STAYED;
        }
        return gone.stream().anyMatch(Life::hasEndedAbruptly) ? Reason.VOTERS_CRASHED : Reason.HEIR_UNREACHABLE;
    }

    private List<Life> heirs(Life leaver) {
        return history.dataLives().stream()
                .filter(life -> life.serves(leaver.leaving, leaver.ended))
                .toList();
    }

    /** {@return whether a stopping voter, had it waited, would have reached an heir and a majority of the voters} */
    private boolean couldHandOver(Group group, Life leaver) {
        Group.Voters voters = group.votersAt(leaver.ended);
        // A close needs the event loop of the application, and the hook of an exit does not.
        double begun = leaver.hasDrained ? leaver.leaving : faults.stalledUntil(leaver, leaver.leaving);
        double to = begun + HANDOVER_MILLIS;
        double from = to - FORMATION_MILLIS;
        Predicate<Life> runs = voter -> voter.equals(leaver)
                || voter.ended > to
                || (!voter.hasEndedAbruptly() && voter.leaving >= leaver.leaving);
        return heirs(leaver).stream()
                .anyMatch(heir -> runs.test(heir)
                        && (leaver.meeting(heir) <= leaver.leaving
                                || (joins.canFind(leaver, heir, leaver.nodeEnded())
                                        && faults.canTransfer(leaver, heir, leaver.leaving, leaver.nodeEnded())))
                        && faults.canTransfer(leaver, heir, from, to)
                        && reaches(heir, voters, runs, from, to));
    }

    /** {@return whether the group had the members and the occasion to have three running voters when one crashed} */
    private boolean mustBeWhole(Group group, Life crashed, List<Life> gone) {
        double time = crashed.ended;
        List<Life> others = history.dataLives().stream()
                .filter(life -> !life.equals(crashed) && life.runsWithin(time, time))
                .toList();
        double vacant = gone.stream()
                .filter(voter -> !voter.equals(crashed))
                .mapToDouble(voter -> voter.ended)
                .max()
                .orElse(Double.NEGATIVE_INFINITY);
        List<Life> fit = others.stream()
                .filter(life ->
                        life.passedReadiness <= time && life.leaving > time && !joins.areStrangers(life, crashed, time))
                .toList();
        boolean hadOccasion = vacant + SETTLE_MILLIS <= time
                || fit.stream().anyMatch(life -> life.started >= vacant && joins.isIntroduced(life, crashed));
        return fit.size() >= 2
                && hadOccasion
                && group.born + FORMATION_MILLIS <= time
                && others.stream()
                        .allMatch(life -> life.leaving > time
                                && others.stream()
                                        .allMatch(other ->
                                                faults.areConnected(life, other, time - FORMATION_MILLIS, time))
                                && faults.areConnected(life, crashed, time - FORMATION_MILLIS, time));
    }

    /** {@return whether a group continues one of two voters, of which the other has ended} Its founder was in every quorum. */
    static boolean isLossless(Group group) {
        if (group.parent == null) {
            return false;
        }
        Group.Voters voters = group.parent.votersAt(group.born);
        return voters.all().size() == 2
                && !voters.haveMajority(voter -> !voter.equals(group.founder))
                && isLost(group.parent, group.born)
                && group.parent.copied.containsKey(group.founder);
    }

    /** {@return whether a group must have what another had acknowledged by a time} */
    static boolean inherits(Group group, Group other, double time) {
        Group parent = group.parent;
        if (group.equals(other) || parent == null) {
            return group.equals(other);
        }
        return (isLossless(group) || time <= parent.copied.getOrDefault(group.founder, 0.0))
                && inherits(parent, other, time);
    }

    static boolean hasDiverged(@Nullable Group group) {
        return group != null && group.hasDiverged;
    }

    /** {@return a running voter that should have kept an outdated only voter from leading; null if there was none} */
    @Nullable
    Life witness(Life outdated) {
        Group group = outdated.groupAt(outdated.ledAlone + History.SAMPLE_MILLIS);
        double from = outdated.started;
        return group == null
                ? null
                : group.votersAt(from).committed().stream()
                        .filter(voter -> !voter.isOutdated
                                && group.has(voter, from)
                                && voter.serves(from, outdated.ledAlone)
                                && joins.canFind(outdated, voter, outdated.ledAlone)
                                && faults.areConnected(outdated, voter, from, outdated.ledAlone))
                        .findFirst()
                        .orElse(null);
    }

    /** {@return why two groups may disagree} A null stands for an unknown group, which excuses nothing. */
    @Nullable
    Reason forDisagreement(@Nullable Group one, @Nullable Group other) {
        if (hasDiverged(one) || hasDiverged(other)) {
            return Reason.OLDER_COPY;
        }
        if (one == null || other == null || one.equals(other)) {
            return null;
        }
        Group younger = one.born > other.born ? one : other;
        return isLossless(younger)
                ? forDisagreement(younger.parent, younger.equals(one) ? other : one)
                : forBirth(younger);
    }

    /** {@return why a group may begin without all data of the earlier ones} */
    @Nullable
    Reason forBirth(Group group) {
        double time = group.born;
        if (mustLast(time)) {
            return null;
        }
        if (history.recovery != null && Math.abs(time - history.recovery.operatorActed()) <= History.SAMPLE_MILLIS) {
            return Reason.OPERATOR;
        }
        if (group.parent != null && isUnledPair(group.parent, time)) {
            return Reason.NEVER_LED;
        }
        if (group.parent != null) {
            GossipNodeOptions options = group.founder.options;
            double before = time - History.SAMPLE_MILLIS;
            return Reason.FORCED_RECOVERY.when(options.getQuorumRecovery() == QuorumRecovery.AVAILABLE
                    && forOutage(
                                    group.founder,
                                    before - options.getQuorumRecoveryTimeout().toMillis(),
                                    before)
                            != null);
        }
        if (disks.knewEarlierGroup(group)) {
            return null;
        }
        List<Life> keepers = history.groups.values().stream()
                .filter(other -> !other.equals(group))
                .flatMap(other -> keepers(other, time).stream())
                .filter(keeper -> keeper.left > time)
                .toList();
        if (keepers.isEmpty()) {
            return history.hasDisks ? Reason.NEW_DIRECTORIES : Reason.NO_COPY_SURVIVED;
        }
        return forRival(group, keepers);
    }

    private static boolean isUnledPair(Group group, double time) {
        return group.parent == null
                && isLost(group, time)
                && group.voters.values().stream()
                        .allMatch(voters ->
                                voters.leader() == null && voters.all().size() == 2);
    }

    private @Nullable Reason forRival(Group group, List<Life> keepers) {
        double time = group.born;
        Life founder = group.founder;
        boolean isHidden = keepers.stream()
                .allMatch(keeper -> !faults.canTransfer(founder, keeper, time - Faults.RECONNECT_MILLIS, time)
                        || (founder.meeting(keeper) > time
                                && !joins.canFind(founder, keeper, time)
                                && !history.seedAddresses.contains(founder.address)));
        if (!isHidden) {
            return null;
        }
        return Reason.SEEDS_MISLED.when(!history.seedAddresses.isEmpty()
                && keepers.stream()
                        .noneMatch(keeper ->
                                history.seedAddresses.contains(keeper.address) || founder.meeting(keeper) < time));
    }
}
