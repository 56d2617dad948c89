/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.check.Checker.SETTLE_MILLIS;

import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The effects of the injected faults on each process and each link. Nothing here depends on what the product did or said.
 *
 * <p>A link stays broken after a fault that drops packets, because TCP doubles the time between retransmissions: for up to as long again as the fault
 * lasted, and at most for {@link Checker#SETTLE_MILLIS}.
 */
final class Faults {
    /** The time for a new connection and a round of gossip. */
    static final long RECONNECT_MILLIS = 2_000;

    /** A shorter delay is far below every timeout, and excuses nothing. */
    private static final long HARMFUL_DELAY_MILLIS = 50;

    /** From these values on, a fault can hide a member for the few seconds that a start waits. */
    private static final long HIDING_LOSS_PERCENT = 20;

    private static final long HIDING_DELAY_MILLIS = 250;
    private static final long HIDING_BYTES_PER_SECOND = 100_000;

    private static final Set<Action> SILENCING =
            EnumSet.of(Action.PAUSE, Action.SUSPEND, Action.STALL_NODE, Action.ISOLATE, Action.ISOLATE_PAIR);
    private static final Set<Action> SLOWING = EnumSet.of(Action.LOSE, Action.DELAY, Action.THROTTLE);
    private static final Set<Action> ONLY_ON_THE_BUS = EnumSet.of(Action.BLOCK_BUS, Action.STALL_APPLICATION);

    /** These drop no TCP packet, except for a dropped connection, whose duration is already the time for its repair. */
    private static final Set<Action> WITHOUT_BACKOFF = EnumSet.of(
            Action.PAUSE,
            Action.STALL_NODE,
            Action.STALL_APPLICATION,
            Action.DELAY,
            Action.STARVE,
            Action.BLOCK_GOSSIP,
            Action.DROP_CONNECTION);

    private record Link(Life one, Life other) {}

    private final History history;
    private final Map<Link, List<Disturbance>> links = new HashMap<>();

    Faults(History history) {
        this.history = history;
    }

    /** {@return whether gossip and the peer port worked between two processes throughout an interval} A process is connected to itself unless it is frozen. */
    boolean areConnected(Life one, Life other, double from, double to) {
        return !isBroken(one, other, from, to, Faults::hitsData);
    }

    /** {@return whether a link could carry a handover throughout an interval} One that is only a little slow or lossy can. */
    boolean canTransfer(Life one, Life other, double from, double to) {
        return !isBroken(one, other, from, to, fault -> hitsData(fault) && (!slows(fault) || hides(fault.step())));
    }

    /** {@return whether one of some faults, or its aftermath, was on a link at some time in an interval} */
    boolean isBroken(Life one, Life other, double from, double to, Predicate<Disturbance> counts) {
        for (Disturbance fault : on(one, other)) {
            if (fault.from() <= to && repaired(fault) >= from && counts.test(fault)) {
                return true;
            }
        }
        return false;
    }

    /** {@return whether a fault may have kept two processes from hearing of each other at some time in an interval} */
    boolean areSeparated(Life one, Life other, double from, double to) {
        return on(one, other).stream().anyMatch(fault -> fault.overlaps(from, to) && hides(fault.step()));
    }

    /** {@return whether a firewall may have made two processes look crashed to each other at some time in an interval} */
    boolean areRejected(Life one, Life other, double from, double to) {
        return isBroken(one, other, from, to, fault -> fault.rejects);
    }

    /** {@return whether a fault was on any link of a process at some time in an interval} */
    boolean isTouched(Life life, double from, double to) {
        return history.lives.stream()
                .anyMatch(other ->
                        other.runsWithin(from - SETTLE_MILLIS, to) && isBroken(life, other, from, to, fault -> true));
    }

    /** {@return whether a process was the target of a fault at a time, or on one side of a split} The peers of a single victim are not. */
    boolean isVictim(Life life, double time) {
        return history.lives.stream()
                .anyMatch(other -> isBroken(
                        life,
                        other,
                        time,
                        time,
                        fault -> fault.hits(life) || fault.step().action() == Action.ISOLATE_PAIR));
    }

    /** {@return whether a process that the others may still count on has crashed by the end of an interval} */
    boolean hasCrash(double from, double to) {
        return history.lives.stream()
                .anyMatch(life -> life.hasCrashed() && life.ended <= to && life.ended >= from - SETTLE_MILLIS);
    }

    /** {@return whether the node of a process was stalled within some running time before a time} A pause or a suspend does not count. */
    boolean hasJustStalled(Life life, double time, long runningMillis) {
        Predicate<Action> stopsProcess = action -> action == Action.PAUSE || action == Action.SUSPEND;
        return history.disturbances.stream()
                .filter(fault -> fault.step().action() == Action.STALL_NODE && fault.hits(life) && fault.from() < time)
                .anyMatch(stall -> time - stall.to() - frozenMillis(List.of(life), stopsProcess, stall.to(), time, 0)
                        < runningMillis);
    }

    /** {@return until when the application of a process was stalled from a time on; that time if it was not} */
    double stalledUntil(Life life, double time) {
        double until = history.disturbances.stream()
                .filter(fault ->
                        fault.step().action() == Action.STALL_APPLICATION && fault.hits(life) && fault.from() <= time)
                .mapToDouble(Disturbance::to)
                .reduce(time, Math::max);
        return until > time ? stalledUntil(life, until) : time;
    }

    /** {@return since when pauses and outages have left a process no time to reconnect before a time; that time if it had some} */
    double silentSince(Life life, double time) {
        double since = history.disturbances.stream()
                .filter(fault -> SILENCING.contains(fault.step().action())
                        && fault.hits(life)
                        && fault.to() + RECONNECT_MILLIS >= time)
                .mapToDouble(Disturbance::from)
                .reduce(time, Math::min);
        return since < time ? silentSince(life, since) : time;
    }

    /** {@return whether a process had ended, or one fault kept it from responding to anyone, throughout an interval} */
    boolean isAbsent(Life life, double from, double to) {
        return life.ended <= from
                || history.disturbances.stream()
                        .anyMatch(fault -> SILENCING.contains(fault.step().action())
                                && fault.step().action() != Action.ISOLATE_PAIR
                                && fault.hits(life)
                                && life.started <= fault.from()
                                && fault.from() <= from
                                && fault.to() >= to);
    }

    boolean hasLookupFault(double from, double to) {
        return history.disturbances.stream()
                .anyMatch(fault -> fault.step().action().targetsName() && fault.overlaps(from, to));
    }

    /** {@return by how much the wall clock of a process may have been ahead (sign 1) or behind (sign -1) in an interval} */
    double clockErrorMillis(Life life, int sign, double from, double to) {
        double millis = 0;
        for (Disturbance fault : history.disturbances) {
            if (fault.step().action() == Action.JUMP_CLOCK && fault.hits(life) && fault.overlaps(from, to)) {
                millis += Math.max(0, sign * fault.step().amount());
            }
        }
        return millis;
    }

    /** {@return for how long in an interval any of some processes was frozen by some kinds of fault} Each freeze counts as longer by a grace period. */
    double frozenMillis(List<Life> lives, Predicate<Action> kinds, double from, double to, long graceMillis) {
        double millis = 0;
        double counted = from;
        for (Disturbance fault : history.disturbances) {
            double begin = Math.max(counted, fault.from());
            double end = Math.min(to, fault.to() + graceMillis);
            if (begin < end
                    && kinds.test(fault.step().action())
                    && lives.stream().anyMatch(fault::hits)) {
                millis += end - begin;
                counted = end;
            }
        }
        return millis;
    }

    /** {@return whether a fault affects gossip or the peer port} */
    static boolean hitsData(Disturbance fault) {
        return !fault.isBusConnection && !ONLY_ON_THE_BUS.contains(fault.step().action());
    }

    static boolean slows(Disturbance fault) {
        return SLOWING.contains(fault.step().action());
    }

    /** {@return whether a fault can hold up a call on the peer port for seconds, while other packets still pass} */
    static boolean impairsPeerPort(Disturbance fault) {
        Action action = fault.step().action();
        return hitsData(fault) && !SILENCING.contains(action) && action != Action.BLOCK_GOSSIP;
    }

    /** {@return when the aftermath of a fault ends} */
    static double repaired(Disturbance fault) {
        double backoff = backsOff(fault) ? fault.to() - fault.from() : 0;
        return fault.to() + Math.min(SETTLE_MILLIS, RECONNECT_MILLIS + backoff);
    }

    static boolean backsOff(Disturbance fault) {
        return !WITHOUT_BACKOFF.contains(fault.step().action());
    }

    /** {@return the faults on a link, in the order of their beginning} */
    List<Disturbance> on(Life one, Life other) {
        return links.computeIfAbsent(
                new Link(one, other),
                link -> history.disturbances.stream()
                        .filter(fault -> fault.to() > Math.max(one.started, other.started) && lies(fault, one, other))
                        .toList());
    }

    private static boolean lies(Disturbance fault, Life one, Life other) {
        Action action = fault.step().action();
        if (one.equals(other)) {
            return action.freezes() && fault.hits(one);
        }
        if (action == Action.ISOLATE_PAIR) {
            return fault.hits(one) != fault.hits(other);
        }
        if (action == Action.CUT || action == Action.DROP_CONNECTION) {
            return fault.hits(one) && fault.hits(other);
        }
        boolean isHarmless = action == Action.JUMP_CLOCK
                || (action == Action.DELAY && fault.step().amount() < HARMFUL_DELAY_MILLIS);
        return !isHarmless
                && ((fault.hits(one) && fault.from() <= one.ended)
                        || (fault.hits(other) && fault.from() <= other.ended));
    }

    static boolean hides(Step step) {
        Action action = step.action();
        return SILENCING.contains(action)
                || action == Action.CUT
                || action == Action.BLOCK_GOSSIP
                || (action == Action.LOSE && step.amount() >= HIDING_LOSS_PERCENT)
                || (action == Action.DELAY && step.amount() >= HIDING_DELAY_MILLIS)
                || (action == Action.THROTTLE && step.amount() <= HIDING_BYTES_PER_SECOND);
    }
}
