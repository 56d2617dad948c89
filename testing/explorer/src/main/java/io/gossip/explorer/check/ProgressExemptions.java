/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.check.Checker.SETTLE_MILLIS;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.scenario.Action;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** When an operation, a start or a recovery may fail or be late. */
final class ProgressExemptions {
    /** Voters remember up to three false alarms, and forget one each minute. */
    private static final long ADAPTATION_MILLIS = 180_000;

    /** The election timeout, less the interval of the heartbeats. */
    private static final long ALARM_MILLIS = 800;

    /** A tenth of the timeout of a lock request. */
    private static final long SLOW_FLUSH_MILLIS = 300;

    /** The timeout of a lock request and a margin. A slow disk excuses no request that waited longer. */
    private static final long SHORT_REQUEST_MILLIS = 3_300;

    private static final long CONTACT_STEP_MILLIS = 100;

    private final History history;
    private final Faults faults;
    private final JoinExemptions joins;
    private final Groups groups;
    private final Majorities majorities;
    private final BusWaits bus;

    ProgressExemptions(
            History history, Faults faults, JoinExemptions joins, Groups groups, Majorities majorities, BusWaits bus) {
        this.bus = bus;
        this.majorities = majorities;
        this.history = history;
        this.faults = faults;
        this.joins = joins;
        this.groups = groups;
    }

    /** {@return why a member may exceed a time limit} Only the time for which it was frozen itself is deducted. */
    @Nullable
    Reason forDelay(Life life, double from, double to, long limitMillis) {
        double excess = to - from - limitMillis;
        if (excess <= 0 || faults.frozenMillis(List.of(life), Action::freezes, from, to, 0) < excess) {
            return null;
        }
        return forFreeze(life, from, to);
    }

    private @Nullable Reason forFreeze(Life life, double from, double to) {
        return faults.frozenMillis(List.of(life), Action::freezesApplication, from, to, 0) > 0
                ? Reason.FROZEN
                : Reason.NODE_STALLED.when(faults.frozenMillis(List.of(life), Action::freezes, from, to, 0) > 0);
    }

    @Nullable
    Reason forFailure(Operation operation) {
        Life life = operation.life;
        double from = operation.invoked;
        double to = operation.returned;
        Reason frozen = forFreeze(life, from, to);
        if (frozen != null) {
            return frozen;
        }
        if (operation.kind.isConsistent()) {
            Reason outage = groups.forOutage(life, from - Faults.RECONNECT_MILLIS, to);
            Group group = life.groupAt(to);
            if (outage == null && failsWithLostLock(operation)) {
                return Reason.HELD_LOCK;
            }
            if (outage != null || operation.kind != Operation.Kind.LOCK || group == null) {
                return outage;
            }
            return hasAdaptedElection(group, from, to)
                    ? Reason.ADAPTED_ELECTION
                    : Reason.SLOW_DISK.when(changesOnSlowDisk(group, life, from, to));
        }
        if (operation.kind.isOnSession()) {
            return Reason.NO_MAJORITY.when(majorities.lacksMajority(life, from, to));
        }
        return history.lives.stream()
                .filter(owner -> owner.nodeId.equals(operation.owner))
                .map(owner -> forRequest(life, owner, from, to))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /**
     * {@return whether an operation failed together with one from the outage in which its member lost a lock} The member learns only from a leader
     * that its session has ended, and cannot tell which of its waiting operations come from the former holder.
     */
    private boolean failsWithLostLock(Operation operation) {
        return history.holds.stream()
                .filter(hold -> hold.life.equals(operation.life) && hold.wasRevoked && hold.to() <= operation.invoked)
                .anyMatch(hold -> history.operations.stream()
                        .anyMatch(earlier -> earlier.life.equals(operation.life)
                                && earlier.kind.isConsistent()
                                && !earlier.hasSucceeded()
                                && earlier.invoked < hold.to()
                                && Math.abs(earlier.returned - operation.returned) < 1
                                && groups.forOutage(earlier.life, earlier.invoked, earlier.returned) != null));
    }

    private @Nullable Reason forRequest(Life sender, Life owner, double from, double to) {
        if (isOutOfReach(sender, owner, from, to)) {
            return Reason.CUT_OFF;
        }
        if (hasResumedAlone(sender, owner, from)) {
            return Reason.RESUMED_ALONE;
        }
        return Reason.BEHIND_OLD_CONNECTION.when(bus.delaysRequest(sender, owner, from));
    }

    /** A leader that steps down only because of the slow disk excuses nothing. */
    private boolean changesOnSlowDisk(Group group, Life life, double from, double to) {
        Collection<Group.Voters> states = group.votersDuring(from, to);
        Predicate<Life> isPresent = voter -> voter.ended > to && faults.areConnected(life, voter, to, to);
        boolean isLeaderLost =
                states.stream().map(Group.Voters::leader).anyMatch(leader -> leader != null && !isPresent.test(leader));
        boolean haveVotersChanged = states.stream()
                        .flatMap(voters -> Stream.of(voters.committed(), voters.latest()))
                        .map(voters ->
                                voters.stream().map(voter -> voter.member).collect(Collectors.toSet()))
                        .distinct()
                        .count()
                > 1;
        return (isLeaderLost || haveVotersChanged)
                && to - from < SHORT_REQUEST_MILLIS
                && states.stream()
                        .anyMatch(voters -> voters.haveMajority(isPresent)
                                && !voters.haveMajority(isPresent.and(voter -> !hasSlowDisk(voter, to))));
    }

    /** {@return whether a slow flush can have been under way at a time} */
    private boolean hasSlowDisk(Life life, double time) {
        return history.disturbances.stream()
                .anyMatch(fault -> fault.step().action() == Action.SLOW_DISK
                        && fault.step().involves(life.member)
                        && fault.step().amount() >= SLOW_FLUSH_MILLIS
                        && fault.overlaps(time - fault.step().amount(), time));
    }

    private boolean hasAdaptedElection(Group group, double from, double to) {
        boolean lacksLeader = group.votersDuring(from, to).stream()
                .anyMatch(voters ->
                        voters.leader() == null || voters.leader().ended <= to || faults.isVictim(voters.leader(), to));
        return lacksLeader
                && group.votersAt(to).all().stream()
                        .filter(voter -> !voter.options.getOperationTimeout().isZero())
                        .anyMatch(voter -> falseAlarms(group, voter, from, to) >= 2);
    }

    /** {@return how many recent faults can have made a voter miss a running leader} Its own pauses count only if it takes part in the election. */
    private long falseAlarms(Group group, Life voter, double from, double to) {
        boolean elects = group.has(voter, to) && !faults.isAbsent(voter, to, to);
        return history.disturbances.stream()
                .filter(fault -> fault.to() <= to && fault.to() >= from - ADAPTATION_MILLIS && Faults.hitsData(fault))
                .filter(fault -> (elects && isLongPause(fault, voter))
                        || group.votersDuring(fault.from(), fault.to()).stream()
                                .map(Group.Voters::leader)
                                .filter(Objects::nonNull)
                                .anyMatch(fault::hits))
                .count();
    }

    private static boolean isLongPause(Disturbance fault, Life voter) {
        Action action = fault.step().action();
        return (action == Action.PAUSE || action == Action.STALL_NODE)
                && fault.hits(voter)
                && fault.from() >= voter.started
                && fault.to() - fault.from() >= ALARM_MILLIS;
    }

    /** {@return why a member that has been ready may fail readiness} A fault at a peer counts only once that peer is back with writes that it missed. */
    @Nullable
    Reason forUnreadiness(Life life, double time) {
        if (majorities.mayBeUnready(life, time)) {
            return Reason.NO_MAJORITY;
        }
        return Reason.CUT_OFF.when(faults.isVictim(life, time)
                || history.operations.stream()
                        .anyMatch(write -> write.returned <= time
                                && write.missedBy.contains(life)
                                && faults.isBroken(
                                        life,
                                        write.life,
                                        time,
                                        time,
                                        fault -> fault.overlaps(write.invoked, write.returned)
                                                && (fault.to() <= time || Faults.impairsPeerPort(fault)))));
    }

    /** A sender may not know yet that a consumer has crashed, or has left behind a broken link to it or to the member that tells it of the consumer. */
    private boolean isOutOfReach(Life sender, Life owner, double from, double to) {
        return faults.isBroken(sender, owner, from, to, fault -> true)
                || (owner.hasCrashed() && hasMissedEnd(sender, owner, from))
                || (owner.ended <= to
                        && owner.ended >= from - SETTLE_MILLIS
                        && (owner.hasCrashed()
                                || !faults.areConnected(sender, owner, owner.leaving, from)
                                || (sender.meeting(owner) > owner.ended
                                        && faults.isTouched(owner, owner.leaving, owner.ended))));
    }

    /** A member whose gossip port was blocked at a crash begins to detect it only when the port opens. */
    private boolean hasMissedEnd(Life sender, Life owner, double time) {
        return faults.on(sender, owner).stream()
                .filter(fault -> fault.step().action() == Action.BLOCK_GOSSIP && fault.hits(sender))
                .anyMatch(fault ->
                        fault.overlaps(owner.ended, owner.ended) && fault.overlaps(time - SETTLE_MILLIS, time));
    }

    /** A member that resumes cannot tell a lost machine from an outage of its own network until it hears from another member. */
    boolean hasResumedAlone(Life sender, Life owner, double time) {
        if (!owner.hasCrashed() || owner.ended >= time - SETTLE_MILLIS) {
            return false;
        }
        double frozenMillis = faults.frozenMillis(
                List.of(sender),
                action -> action.freezes() && action != Action.STALL_APPLICATION,
                owner.ended,
                time,
                0);
        return time - owner.ended - frozenMillis <= SETTLE_MILLIS
                && DoubleStream.iterate(time, at -> at >= owner.ended + SETTLE_MILLIS, at -> at - CONTACT_STEP_MILLIS)
                        .noneMatch(at -> hasContact(sender, at - Faults.RECONNECT_MILLIS, at));
    }

    private boolean hasContact(Life life, double from, double to) {
        return history.lives.stream()
                .anyMatch(other -> !other.equals(life)
                        && other.started <= from
                        && other.ended > to
                        && !faults.areSeparated(life, other, from, to));
    }

    private boolean isCutOff(Life life, double from, double to) {
        return faults.isTouched(life, from, to) || faults.hasCrash(from, to);
    }

    /** {@return why two requests for one key may reach different consumers} */
    @Nullable
    Reason forNewOwner(Operation first, Life owner, Operation second, Life successor) {
        double from = first.invoked;
        double to = Math.max(first.returned, second.returned);
        for (Life consumer : List.of(owner, successor)) {
            if (consumer.leaving <= to || consumer.deployed + Faults.RECONNECT_MILLIS >= from) {
                return Reason.MEMBERS_CHANGED;
            }
            for (Life sender : List.of(first.life, second.life)) {
                if (faults.isBroken(sender, consumer, from, to, fault -> true)) {
                    return Reason.CUT_OFF;
                }
                if (joins.areStrangers(sender, consumer, from)) {
                    return Reason.STRANGERS;
                }
            }
        }
        return null;
    }

    @Nullable
    Reason forFailedStart(Life life) {
        if (history.hasBrokenDisk(life, life.ended)) {
            return Reason.DISK_BROKEN;
        }
        return history.dataLives().stream().noneMatch(other -> other.serves(life.started, life.ended))
                ? Reason.NOBODY_STAYED
                : Reason.CUT_OFF.when(faults.isTouched(life, life.started, life.ended));
    }

    /** {@return why the cluster may need the operator who acted at a time} */
    @Nullable
    Reason forOperator(double acted, boolean awaitedBootstrap) {
        double time = acted - History.SAMPLE_MILLIS;
        if (groups.mustLast(time) || (!history.hasDisks && isHeldBesideOthers(time))) {
            return null;
        }
        boolean isStored = history.hasDisks && !groups.hasRivals(time);
        Optional<Group> last = history.groups.values().stream()
                .filter(group -> group.born < time)
                .reduce((older, newer) -> newer);
        if (isStored && last.isPresent()) { // a stored group resumes, so no wait for a bootstrap excuses its loss
            return groups.disks.forLostGroup(last.orElseThrow());
        }
        if (awaitedBootstrap && hasSilentAddress(time)) {
            return RestartRules.mustRepair(history, time)
                    ? RestartRules.forDoubt(history, faults, time)
                    : Reason.BOOTSTRAP_WAIT;
        }
        if (awaitedBootstrap && history.lives.stream().anyMatch(life -> life.hasLowerGeneration && life.ended > time)) {
            return Reason.LOWER_GENERATION; // nothing proves that the earlier process has ended
        }
        if (isStored) {
            return null;
        }
        return groups.hasRivals(time)
                ? Reason.RIVALS
                : Reason.NO_MAJORITY.when(history.groups.values().stream()
                        .anyMatch(group -> Groups.isLost(group, time)
                                && !mustRecoverAlone(group, time)
                                && history.lives.stream().anyMatch(life -> group.has(life, time))));
    }

    /** {@return whether a data member has been starting beside a serving one for longer than voters in memory may hold it} */
    private boolean isHeldBesideOthers(double time) {
        double from = time - Groups.SILENCE_MILLIS - SETTLE_MILLIS;
        return history.dataLives().stream().anyMatch(life -> life.serves(from, time))
                && history.dataLives().stream()
                        .anyMatch(life -> life.started <= from && Math.min(life.ready, life.ended) > time);
    }

    /** The manual promises a recovery if one of two voters comes back at its address, unless there has been a rival. */
    private boolean mustRecoverAlone(Group group, double time) {
        Group.Voters voters = group.votersAt(time);
        List<Life> gone =
                voters.all().stream().filter(voter -> !group.has(voter, time)).toList();
        if (voters.all().size() != 2 || gone.size() != 1 || !voters.committed().equals(voters.latest())) {
            return false;
        }
        Life lost = gone.get(0);
        // With a third member, a change of the voters may have been under way.
        return history.dataLives().stream()
                                .filter(life -> life.runsWithin(lost.ended - SETTLE_MILLIS, Math.nextDown(lost.ended)))
                                .count()
                        == 2
                && group.copied.keySet().containsAll(voters.all())
                && history.groups.values().stream().noneMatch(other -> other.born > group.born && other.born < time)
                && history.lives.stream()
                        .anyMatch(life -> life.address.equals(lost.address) && life.serves(time, time));
    }

    /** {@return whether no member runs at a seed address, or at that of a member that a running one has heard of, and has not seen leave} A plain seed node has met them all. */
    private boolean hasSilentAddress(double time) {
        Set<Life> known = knownAt(time);
        Stream<String> unaccounted = history.lives.stream()
                .filter(life -> life.ended <= time && (life.hasCrashed() || isCutOff(life, life.leaving, life.ended)))
                .filter(life -> history.plainSeed != null || known.contains(life))
                .map(life -> life.address);
        return Stream.concat(history.seedAddresses.stream(), unaccounted)
                .anyMatch(address ->
                        history.lives.stream().noneMatch(life -> life.address.equals(address) && life.ended > time));
    }

    /** {@return the running members, and those that a chain of meetings leads to} Gossip passes on the members that have ended too. */
    private Set<Life> knownAt(double time) {
        Set<Life> known = new HashSet<>();
        List<Life> added =
                history.lives.stream().filter(life -> life.ended > time).toList();
        while (known.addAll(added)) {
            added = added.stream()
                    .flatMap(life -> life.met.keySet().stream())
                    .distinct()
                    .toList();
        }
        return known;
    }
}
