/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.check.Checker.SETTLE_MILLIS;

import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Hold;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.Ending;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All exceptions to the rules of the checkers, with their reasons. An exemption describes a situation in which no implementation of the
 * documented design could keep the rule. It never names a fault of the product.
 */
public final class Exemptions {
    /** The reasons. The summary of a search counts the scenarios in which each was used. */
    public enum Reason {
        /** Data is in memory only, so it is lost when all members that have it crash. That includes the crash of every member. */
        LAST_COPY_CRASHED,
        /** A member that stops can hand its entries only to one that is ready and stays. */
        NOBODY_STAYED,
        /** A stop has a time limit. If a fault prevents the handover, the member leaves and says so. A failed start says so too. */
        LOSS_REPORTED,
        /** Wall clocks order the writes that have not seen each other, so a wrong clock can make an earlier one win. */
        WRONG_CLOCK,
        /** If one side of a partition has started during it, the sides do not know each other, and keep removals no longer than usual. */
        UNKNOWN_WRITER,
        /** Sessions and the event bus are eventually consistent. During a fault, and until it has settled, operations may fail or be stale. */
        NOT_SETTLED,
        /** A member cannot get data from a seed node that a fault hides or that goes away, and must start nevertheless. */
        SEED_UNREACHABLE,
        /** A member with a frozen loop cannot finish an operation, and a frozen application cannot notice that its lock is lost. Fencing tokens cover the latter. */
        FROZEN,
        /**
         * Raft needs a majority of its voters, whose logs are in memory. If more than one is lost or unreachable at a time, the group may
         * have to be replaced, with a loss of data. Members that start during a fault may also bootstrap a second group.
         */
        GROUP_AT_RISK,
        /** New members do not bootstrap a group, until {@code bootstrap-timeout}, while a silent address may hide an existing one. */
        BOOTSTRAP_WAIT,
        /**
         * Vert.x 5.2 logs "Promise already completed", without further harm, in two cases of its own: when it cannot write an event bus message to a closed socket ({@code SendContext}), and when a verticle finishes starting after {@code close()} ({@code DefaultDeployment}).
         */
        COMPLETED_TWICE_BY_VERTX
    }

    /** The time limit of a DNS lookup, beyond which the name counts as unavailable. */
    private static final long LOOKUP_MILLIS = 5_000;

    /** From these values on, a fault can hide a seed node for the few seconds that a start waits. */
    private static final long HIDING_LOSS_PERCENT = 20;

    private static final long HIDING_DELAY_MILLIS = 250;
    private static final long HIDING_BYTES_PER_SECOND = 100_000;

    /** The time for which a removal is remembered while no known member is absent. */
    private static final long TOMBSTONE_MILLIS = 600_000;

    /** The time that members which do not know each other get to meet after a fault. */
    private static final long MEETING_MILLIS = 5_000;

    /** The time that a member gets after a freeze to notice what has happened. */
    private static final long THAW_MILLIS = 1_000;

    /** The time that a new Raft group gets to add its other voters, because a first start does not wait for that. */
    private static final long FORMATION_MILLIS = 5_000;

    private final History history;
    private final Set<Reason> used = EnumSet.noneOf(Reason.class);

    /** When each Raft group first completed an operation. */
    private final Map<String, Double> births = new HashMap<>();

    /** The times at which the Raft group may have been lost, or have got a rival. */
    private final TreeSet<Double> risks = new TreeSet<>();

    /** The members that started alone because no seed node ran, and the end of that partition. */
    private final Map<Life, Double> stranded = new HashMap<>();

    /** The voters of a group of two that have ended and come back. The group has no quorum in between. */
    private final List<Life> halved = new ArrayList<>();

    /** When each Raft group completed an operation in a settled cluster, which shows that it has got over all earlier risks. */
    private final Map<String, TreeSet<Double>> proofs = new HashMap<>();

    /** The Raft groups that have served each process, and when each first did. */
    private final Map<Life, Map<String, Double>> served = new HashMap<>();

    public Exemptions(History history) {
        this.history = history;
        history.lives.forEach(this::noteIfStranded);
        for (Operation operation : history.operations) {
            if (operation.group != null && operation.hasSucceeded()) {
                births.merge(operation.group, operation.returned, Math::min);
                served.computeIfAbsent(operation.life, life -> new HashMap<>())
                        .merge(operation.group, operation.returned, Math::min);
                if (isSettled(operation.invoked, operation.returned)) {
                    proofs.computeIfAbsent(operation.group, group -> new TreeSet<>())
                            .add(operation.returned);
                }
            }
        }
        for (Life life : history.lives) {
            double joined =
                    served.getOrDefault(life, Map.of()).values().stream().reduce(life.ended, Math::min);
            if (!history.isFaultless(life.started - SETTLE_MILLIS, joined)) {
                risks.add(life.started);
            }
            if (life.ending != Ending.NONE && !isSafeStop(life) && !isSingleCrash(life)) {
                if (isRestartOfOneOfTwo(life)) {
                    halved.add(life);
                } else {
                    risks.add(life.ended);
                }
            }
        }
    }

    /** {@return the reasons that have applied so far, whether or not a rule would have been broken} */
    public Set<Reason> used() {
        return Collections.unmodifiableSet(used);
    }

    private boolean applies(Reason reason, boolean condition) {
        if (condition) {
            used.add(reason);
        }
        return condition;
    }

    // ---- Sessions and the event bus

    /** {@return whether a read need not see the last acknowledged one of the writes to its session} */
    boolean mayLose(Operation write, List<Operation> writes, Operation read) {
        if (mayBeGone(write, read)) {
            return true;
        }
        double skewMillis = history.disturbances.stream()
                .filter(fault -> fault.step().action() == Action.JUMP_CLOCK && fault.from() <= write.returned)
                .mapToDouble(fault -> Math.abs(fault.step().amount()))
                .sum();
        List<Operation> earlier = writes.subList(0, writes.indexOf(write));
        boolean isFromStranger = write.argument == null
                && earlier.stream()
                        .anyMatch(
                                other -> Objects.equals(other.argument, read.result) && isUnknownAt(write, other.life));
        return applies(Reason.UNKNOWN_WRITER, isFromStranger)
                || applies(
                        Reason.WRONG_CLOCK,
                        skewMillis > 0
                                && earlier.stream()
                                        .anyMatch(other -> Objects.equals(other.argument, read.result)
                                                || (read.result == null && mayBeGone(other, read)))
                                && earlier.stream()
                                        .anyMatch(other -> write.invoked - Math.min(other.returned, other.life.ended)
                                                <= skewMillis));
    }

    /** {@return whether a fault hid the remover or a seed node from a member, from its start until the tombstone of a removal had ended} */
    private boolean isUnknownAt(Operation removal, Life writer) {
        List<Life> contacts = history.lives.stream()
                .filter(life -> life.equals(removal.life) || history.seedAddresses.contains(life.address))
                .toList();
        return history.disturbances.stream()
                .filter(fault -> fault.to() + MEETING_MILLIS >= removal.invoked + TOMBSTONE_MILLIS)
                .anyMatch(fault -> hasOnlyNewcomers(fault, removal, writer)
                        || (fault.from() <= writer.started
                                && (fault.step().action() == Action.FAIL_LOOKUPS
                                        || contacts.stream().anyMatch(contact -> separates(fault, writer, contact)))));
    }

    /** {@return whether the remover has met others, and all members on its side of a partition have started during it} */
    private boolean hasOnlyNewcomers(Disturbance fault, Operation removal, Life writer) {
        List<Life> side = history.lives.stream()
                .filter(life -> !life.equals(writer) && !life.equals(removal.life))
                .filter(life -> life.ended >= removal.invoked && life.started < fault.to())
                .filter(life -> !separates(fault, life, removal.life))
                .toList();
        return EnumSet.of(Action.ISOLATE, Action.ISOLATE_PAIR, Action.BLOCK_GOSSIP)
                        .contains(fault.step().action())
                && separates(fault, writer, removal.life)
                && removal.life.started >= fault.from()
                && !side.isEmpty()
                && side.stream().allMatch(life -> life.started >= fault.from());
    }

    private boolean mayBeGone(Operation write, Operation read) {
        return history.lastCopies.getOrDefault(write, List.of()).stream()
                .anyMatch(last -> last.ended <= read.returned && mayTakeLastCopy(write, last));
    }

    private boolean mayTakeLastCopy(Operation write, Life last) {
        // In a healthy cluster, an acknowledged write is at every member.
        boolean mustHaveCopy = isSettled(write.invoked, Math.nextDown(last.ended))
                && !hasStart(write.invoked, write.returned)
                && history.lives.stream().anyMatch(life -> life.serves(write.invoked, last.ended));
        return applies(Reason.LAST_COPY_CRASHED, last.ending == Ending.CRASHED && !mustHaveCopy)
                || applies(Reason.NOBODY_STAYED, staying(last) == 0)
                || applies(
                        Reason.LOSS_REPORTED,
                        last.ending == Ending.FAILED || (last.hasReportedLoss && !isSettled(last.leaving, last.ended)));
    }

    /** {@return whether a read may be stale} A member that is its own only seed node is ready before the others have found it. */
    boolean mayBeStale(Operation read) {
        return applies(
                Reason.NOT_SETTLED, !isSettled(read.invoked, read.returned) || hasStart(read.invoked, read.returned));
    }

    /** {@return whether two consumers may own a key at some time in the interval} */
    boolean mayChangeOwner(double from, double to) {
        return applies(
                Reason.NOT_SETTLED,
                !isSettled(from, to)
                        || hasStart(from, to)
                        || history.lives.stream()
                                .anyMatch(life -> life.leaving <= to && life.ended >= from - SETTLE_MILLIS));
    }

    boolean mayMissSeed(History.Join join) {
        double from = join.life().started;
        double to = join.life().ready;
        long lookupMillis = 0;
        boolean isHidden = !join.seed().serves(from, to);
        for (Disturbance fault : history.disturbances) {
            Step step = fault.step();
            if (fault.overlaps(from, to)) {
                isHidden |= separates(fault, join.life(), join.seed());
                if (step.action().targetsName() && step.target() == join.name()) {
                    lookupMillis += step.action() == Action.FAIL_LOOKUPS ? LOOKUP_MILLIS : step.amount();
                }
            }
        }
        return applies(
                Reason.SEED_UNREACHABLE,
                isHidden || lookupMillis >= LOOKUP_MILLIS || (lookupMillis > 0 && hasFoundOtherSide(join)));
    }

    /** A member that has found a ready one does not wait for a slow name, although the two sides of a partition have different data. */
    private boolean hasFoundOtherSide(History.Join join) {
        double from = join.life().started - SETTLE_MILLIS;
        double ready = join.life().ready;

        return history.lives.stream()
                .filter(other -> !other.equals(join.life()) && !other.equals(join.seed()) && other.serves(ready, ready))
                .filter(other -> !areSeparated(other, join.life(), Math.nextDown(ready), Math.nextDown(ready)))
                .anyMatch(other -> areSeparated(other, join.seed(), from, ready) || lackedLookups(other, from, ready));
    }

    /** {@return whether a member may have started alone because of a fault of DNS that reaches into the interval} */
    private boolean lackedLookups(Life life, double from, double to) {
        return history.disturbances.stream()
                .filter(fault -> fault.overlaps(life.started, life.ready) && fault.overlaps(from, to))
                .map(Disturbance::step)
                .anyMatch(step -> step.action() == Action.FAIL_LOOKUPS
                        || (step.action() == Action.DELAY_LOOKUPS && life.ready - life.started >= LOOKUP_MILLIS));
    }

    private boolean areSeparated(Life one, Life other, double from, double to) {
        return history.disturbances.stream()
                .anyMatch(fault -> fault.overlaps(from, to) && separates(fault, one, other));
    }

    private static boolean separates(Disturbance fault, Life one, Life other) {
        boolean hitsEither = fault.hits(one) || fault.hits(other);
        long amount = fault.step().amount();
        return switch (fault.step().action()) {
            case PAUSE, SUSPEND, STALL_NODE, ISOLATE, BLOCK_GOSSIP -> hitsEither;
            case ISOLATE_PAIR -> fault.hits(one) != fault.hits(other);
            case CUT -> fault.hits(one) && fault.hits(other);
            case LOSE -> hitsEither && amount >= HIDING_LOSS_PERCENT;
            case DELAY -> hitsEither && amount >= HIDING_DELAY_MILLIS;
            case THROTTLE -> hitsEither && amount <= HIDING_BYTES_PER_SECOND;
            case STALL_APPLICATION, BLOCK_PEER_PORT, BLOCK_BUS, JUMP_CLOCK, DELAY_LOOKUPS, FAIL_LOOKUPS -> false;
            case DROP_CONNECTION, FORGET_IDLE -> false;
            case SLEEP, AWAIT_READY, AWAIT_END, FILL, START, START_ELSEWHERE, STOP, KILL, POWER_OFF -> false;
        };
    }

    private boolean isSettled(double from, double to) {
        return history.isFaultless(from - SETTLE_MILLIS, to)
                && crashes(from - SETTLE_MILLIS, to).isEmpty()
                && stranded.entrySet().stream()
                        .noneMatch(life -> life.getKey().ready <= to && life.getValue() >= from - SETTLE_MILLIS);
    }

    /** Records a member that became ready without a seed node, and until when it therefore could not find the others. */
    private void noteIfStranded(Life life) {

        double found = history.lives.stream()
                .filter(seed -> history.seedAddresses.contains(seed.address)
                        && seed.ended > firstContact(life, seed, life.started))
                .mapToDouble(seed -> seed.started)
                .reduce(life.ended, Math::min);
        if (!history.seedAddresses.isEmpty() && found > life.ready) {
            stranded.put(life, found);
        }
    }

    /** {@return the first time from the given one on at which no fault separates two members} */
    private double firstContact(Life one, Life other, double time) {
        double end = history.disturbances.stream()
                .filter(fault -> fault.from() <= time && !one.equals(other) && separates(fault, one, other))
                .mapToDouble(Disturbance::to)
                .reduce(time, Math::max);
        return end > time ? firstContact(one, other, end) : time;
    }

    private boolean hasStart(double from, double to) {
        return history.lives.stream()
                .anyMatch(life -> life.started <= to && Math.min(life.ready, life.ended) >= from - SETTLE_MILLIS);
    }

    // ---- Time limits and availability

    /** {@return the part of an interval that does not count towards a member's time limit} */
    double excusedMillis(Life life, double from, double to) {
        double frozen = history.frozenMillis(life, Action::freezes, from, to, 0);
        return applies(Reason.FROZEN, frozen > 0) ? frozen : 0;
    }

    boolean mayFail(Operation operation) {
        if (applies(Reason.NOT_SETTLED, !isSettled(operation.invoked, operation.returned))) {
            return true;
        }
        History.Recovery recovery = history.recovery;
        boolean isAfterRecovery = recovery != null && operation.invoked > recovery.finished();
        return operation.kind.isConsistent()
                && !isAfterRecovery
                && applies(
                        Reason.GROUP_AT_RISK,
                        !hasGroupAt(operation.invoked)
                                || lacksSecondVoter(operation)
                                || isAtRisk(operation.life, operation.invoked, operation.returned));
    }

    private boolean lacksSecondVoter(Operation operation) {
        return halved.stream()
                .anyMatch(life -> life.ended <= operation.returned
                        && operation.invoked <= Objects.requireNonNull(nextAfter(life)).ready + FORMATION_MILLIS);
    }

    /** {@return whether a start may fail, or a stop may report a loss} Either also needs a member that stays throughout. */
    boolean mayFailToStartOrStop(Life life) {
        double from = life.ending == Ending.FAILED ? life.started : life.leaving;
        return applies(Reason.NOT_SETTLED, !isSettled(from, Math.nextDown(life.ended)))
                || applies(
                        Reason.NOBODY_STAYED,
                        history.lives.stream().noneMatch(other -> other.serves(from, life.ended)));
    }

    boolean mayEscape(History.Bug bug) {
        String text = bug.text();
        boolean isSend = text.contains("OutboundConnection.writeMessage") || text.contains("DelegatingChannelPromise");
        boolean isLateStart = bug.life() != null && bug.life().leaving < bug.life().deployed;
        return applies(
                Reason.COMPLETED_TWICE_BY_VERTX, text.contains("Promise already completed") && (isSend || isLateStart));
    }

    boolean mayNeedOperator(double time) {
        return applies(
                Reason.GROUP_AT_RISK,
                history.lives.stream().anyMatch(life -> life.ended > time && isAtRisk(life, time, time)));
    }

    boolean mayAwaitBootstrap(double time) {
        Stream<String> unaccounted = history.lives.stream()
                .filter(life ->
                        life.ended <= time && (life.ending != Ending.STOPPED || !isSettled(life.leaving, life.ended)))
                .map(life -> life.address);
        return applies(
                Reason.BOOTSTRAP_WAIT,
                Stream.concat(history.seedAddresses.stream(), unaccounted)
                        .anyMatch(address -> history.lives.stream()
                                .noneMatch(life -> life.address.equals(address) && life.ended > time)));
    }

    // ---- Consistent data

    /** {@return whether the group that served an operation need not have the data of another, or that is unknown} */
    boolean mayHaveReplaced(String group, Operation other) {
        if (group.equals(other.group)) {
            return false;
        }
        double birth = births.getOrDefault(group, 0.0);
        History.Recovery recovery = history.recovery;
        boolean isRestarted = recovery != null && recovery.operatorActed() <= Math.max(birth, other.returned);
        // Members that have never used this group may belong to an earlier one, or to a rival.
        boolean hasSwitched =
                served.getOrDefault(other.life, Map.of()).getOrDefault(group, History.NEVER) < other.invoked;
        boolean mayDiffer = (hasSwitched && other.group != null)
                ? hasRisk(Math.max(birth, lastProof(group, other.returned) - SETTLE_MILLIS), other.returned)
                : hasRisk(0, Math.max(birth, other.returned));
        return applies(Reason.GROUP_AT_RISK, isRestarted || mayDiffer);
    }

    /** {@return whether two holders may overlap for a whole interval} */
    boolean mayOverlap(Hold first, Hold second, double from, double to) {
        double frozen = history.frozenMillis(first.life, Action::freezesApplication, from, to, THAW_MILLIS)
                + history.frozenMillis(second.life, Action::freezesApplication, from, to, THAW_MILLIS);
        return applies(Reason.FROZEN, frozen >= to - from) || mayBeOfTwoGroups(first, second);
    }

    /** {@return whether the later holder may lack a greater token} A frozen member learns of its grant late. */
    boolean mayHaveOlderToken(Hold first, Hold second) {
        boolean wasFrozen =
                history.frozenMillis(second.life, Action::freezesApplication, second.from - THAW_MILLIS, second.from, 0)
                        > 0;
        return applies(Reason.FROZEN, wasFrozen && second.token != first.token) || mayBeOfTwoGroups(first, second);
    }

    private boolean mayBeOfTwoGroups(Hold first, Hold second) {
        return applies(
                Reason.GROUP_AT_RISK,
                (first.group == null || !first.group.equals(second.group)) && hasRisk(0, second.from));
    }

    /** {@return whether there has been a risk by the end of an interval that the group of a member had not got over at its beginning} */
    private boolean isAtRisk(Life life, double from, double to) {
        double proof = served.getOrDefault(life, Map.of()).entrySet().stream()
                .filter(group -> group.getValue() <= from)
                .mapToDouble(group -> lastProof(group.getKey(), from))
                .max()
                .orElse(0);
        return hasRisk(proof - SETTLE_MILLIS, to);
    }

    private double lastProof(String group, double time) {
        TreeSet<Double> times = proofs.get(group);
        return Objects.requireNonNullElse(times == null ? null : times.floor(time), 0.0);
    }

    private boolean hasRisk(double from, double to) {
        Double last = risks.floor(to);
        return last != null && last >= from;
    }

    /** {@return the last time before another at which the group may have been lost, or 0} */
    double lastRisk(double time) {
        return Objects.requireNonNullElse(risks.lower(time), 0.0);
    }

    /** {@return whether the group may fail to work at some time within that long after a crash} */
    boolean mayLoseQuorum(Life crashed, long millis) {
        double until = crashed.ended + millis;
        boolean isFollowed = !history.isFaultless(crashed.ended, until)
                || history.lives.stream()
                        .anyMatch(
                                life -> !life.equals(crashed) && life.leaving <= until && life.ended >= crashed.ended);
        return applies(Reason.GROUP_AT_RISK, !isSingleCrash(crashed) || isFollowed);
    }

    private boolean isSafeStop(Life life) {
        return life.ending == Ending.STOPPED && stayingVoters(life) >= 1 && isGroupWhole(life);
    }

    private boolean isSingleCrash(Life life) {
        return life.ending != Ending.STOPPED && stayingVoters(life) >= 2 && isGroupWhole(life);
    }

    /** The manual promises a recovery without loss if one of two members comes back at its address. */
    private boolean isRestartOfOneOfTwo(Life life) {
        Life next = nextAfter(life);
        if (next == null || !next.address.equals(life.address) || !hasGroupAt(life.leaving - FORMATION_MILLIS)) {
            return false;
        }
        double from = life.leaving - SETTLE_MILLIS;
        double to = next.ready + FORMATION_MILLIS;
        List<Life> others = history.lives.stream()
                .filter(other ->
                        !other.equals(life) && !other.equals(next) && other.started <= to && other.ended >= from)
                .toList();
        return others.size() == 1
                && others.get(0).serves(from, to)
                && life.ready <= from
                && next.leaving > to
                && history.isFaultless(from, to);
    }

    private @Nullable Life nextAfter(Life life) {
        return history.lives.stream()
                .filter(other -> other.started >= life.ended)
                .findFirst()
                .orElse(null);
    }

    /** {@return whether the group has formed, no fault hinders it, and a completed start has followed each recent crash} */
    private boolean isGroupWhole(Life ending) {
        double from = ending.leaving - SETTLE_MILLIS;
        List<Life> crashes = crashes(from, ending.ended).stream()
                .filter(life -> !life.equals(ending))
                .toList();
        for (Life crash : crashes) {
            long since =
                    crashes.stream().filter(other -> other.ended >= crash.ended).count();
            long replacements = history.lives.stream()
                    .filter(life -> life.started >= crash.ended
                            && life.ready + (isFirstStart(life, crash) ? FORMATION_MILLIS : 0) <= ending.leaving)
                    .count();
            if (replacements < since) {
                return false;
            }
        }
        boolean isAmidStop = ending.ending != Ending.STOPPED
                && history.lives.stream().anyMatch(life -> life.leaving <= ending.ended && life.ended > ending.ended);
        return !isAmidStop
                && hasGroupAt(ending.leaving - FORMATION_MILLIS)
                && births.values().stream()
                        .noneMatch(birth -> birth > ending.leaving - FORMATION_MILLIS && birth <= ending.leaving)
                && history.isFaultless(from, ending.ended);
    }

    /** A start does not wait for a group of which no seed node knows, as after the crash of the only one. */
    private boolean isFirstStart(Life start, Life crash) {
        return !history.seedAddresses.isEmpty()
                && history.lives.stream()
                        .noneMatch(seed -> history.seedAddresses.contains(seed.address)
                                && seed.serves(Math.max(crash.ended, start.started - FORMATION_MILLIS), start.ready));
    }

    private boolean hasGroupAt(double time) {
        return births.values().stream().anyMatch(birth -> birth <= time);
    }

    private List<Life> crashes(double from, double to) {
        return history.lives.stream()
                .filter(life -> life.ending == Ending.CRASHED || life.ending == Ending.FAILED)
                .filter(life -> life.ended >= from && life.ended <= to)
                .toList();
    }

    /** A member that has not been able to find the others cannot vote. */
    private long stayingVoters(Life leaving) {
        return history.lives.stream()
                .filter(life -> life.serves(leaving.leaving, leaving.ended))
                .filter(life -> stranded.getOrDefault(life, 0.0) <= leaving.leaving)
                .count();
    }

    /** {@return the number of members that were ready when one began to leave, and stayed until it had ended} */
    private long staying(Life leaving) {
        return history.lives.stream()
                .filter(life -> life.serves(leaving.leaving, leaving.ended))
                .count();
    }
}
