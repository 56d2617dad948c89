/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.scenario.Action;
import java.util.List;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * The majorities of the data members, on which the eventually consistent maps rely. A member without one waits. A read can miss an
 * acknowledged write only if the majorities of the reader and the writer need not overlap.
 */
record Majorities(History history, Faults faults) {
    /** A member that was lost in silence counts for this much running time. It includes the margin beyond the promised outage. */
    private static final long LOST_MILLIS = 36_000;

    /** The data members that a member certainly reaches, including itself, and those that it may miss. */
    private record Count(int reached, int missing) {}

    /** {@return whether a member may have reached no more than half of the data members at some time in an interval} */
    boolean lacksMajority(Life life, double from, double to) {
        Count count = count(life, from, to);
        return count.reached() <= count.missing();
    }

    /** {@return whether that may fail its readiness at a time} One of a pair stays ready while the other is silent, but not if only their peer port fails. */
    boolean mayBeUnready(Life life, double time) {
        return lacksMajority(life, time, time)
                && (count(life, time, time).missing() > 1
                        || history.dataLives().stream()
                                .anyMatch(other -> faults.isBroken(life, other, time, time, Faults::impairsPeerPort)));
    }

    private Count count(Life life, double from, double to) {
        int reached = 1;
        int missing = 0;
        for (Life other : history.dataLives()) {
            if (other.equals(life) || other.started > to || other.ended <= life.started) {
                continue;
            }
            if (other.ended <= to) {
                missing += mayStillCount(life, other, from) ? 1 : 0;
            } else if (!faults.areConnected(life, other, from, to)) {
                missing++;
            } else if (other.serves(from, to) && life.meeting(other) <= from) {
                reached++;
            }
        }
        return new Count(reached, missing);
    }

    /** A leave or a kill is known at once, unless a fault hides it. */
    private boolean mayStillCount(Life observer, Life ended, double time) {
        boolean isAnnounced = !ended.hasCrashed() || (ended.wasKilled && observer.options.isLifeLine());
        boolean isKnown = isAnnounced
                && faults.areConnected(observer, ended, ended.leaving, ended.ended + History.CONFIRMATION_MILLIS);
        double frozenMillis = faults.frozenMillis(List.of(observer), Action::freezes, ended.ended, time, 0);
        return time - ended.ended - frozenMillis <= (isKnown ? History.CONFIRMATION_MILLIS : LOST_MILLIS);
    }

    /** {@return why a read at the end of an interval may miss a write from its beginning, which a fault has kept from the reader} */
    @Nullable
    Reason forStaleRead(Life writer, Life reader, double from, double to) {
        if (isLongPartition(reader, writer, from, to)) {
            return Reason.LONG_PARTITION;
        }
        List<Life> ofWriter = counted(writer, from, to);
        List<Life> ofReader = counted(reader, from, to);
        return Reason.PAIR.when(ofWriter.size() < 3 || ofReader.size() < 3);
    }

    /** {@return whether a member may have acknowledged a write in an interval without a second copy} */
    boolean mayWriteAlone(Life writer, double from, double to) {
        return counted(writer, from, to).size() < 3;
    }

    /** {@return the data members that a member must count throughout an interval, including itself} */
    private List<Life> counted(Life life, double from, double to) {
        return history.dataLives().stream()
                .filter(other -> other.equals(life)
                        || (other.serves(from, to)
                                && hasReached(life, other, from)
                                && !isLongPartition(life, other, from, to)))
                .toList();
    }

    private boolean hasReached(Life life, Life other, double time) {
        double met = Math.max(life.meeting(other), Math.max(life.ready, other.ready));
        return DoubleStream.concat(
                        DoubleStream.of(met),
                        faults.on(life, other).stream().mapToDouble(fault -> Math.nextUp(Faults.repaired(fault))))
                .anyMatch(at -> at >= met && at <= time && faults.areConnected(life, other, at, at));
    }

    /**
     * {@return whether a member had not heard from another for longer than a hiccup, at some time in an interval} Faults add up if
     * each begins before the link has been repaired. The member's own freezes keep the link broken, but their time does not count.
     */
    private boolean isLongPartition(Life life, Life other, double from, double to) {
        double since = 0;
        double until = Double.NEGATIVE_INFINITY;
        double repaired = Double.NEGATIVE_INFINITY;
        for (Disturbance fault : faults.on(life, other)) {
            if (fault.from() > to || !silences(fault)) {
                continue;
            }
            since = fault.from() > repaired ? fault.from() : since;
            until = Math.max(until, Math.min(fault.to(), to));
            repaired = Math.max(repaired, Faults.repaired(fault));
            double frozenMillis = faults.frozenMillis(List.of(life), Majorities::freezesNode, since, until, 0);
            if (repaired >= from && until > since + frozenMillis + Hiccup.MAX_ABSENCE_MILLIS) {
                return true;
            }
        }
        return false;
    }

    /** A member that is heard by gossip, or over TCP, is not silent. So one blocked port makes no partition, however long it lasts. */
    private static boolean silences(Disturbance fault) {
        Action action = fault.step().action();
        return Faults.hides(fault.step()) && action != Action.BLOCK_GOSSIP && action != Action.DELAY;
    }

    private static boolean freezesNode(Action action) {
        return action.freezes() && action != Action.STALL_APPLICATION;
    }
}
