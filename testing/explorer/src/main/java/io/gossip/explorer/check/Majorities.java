/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.scenario.Action;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * The majorities of the data members, on which the eventually consistent maps rely. A member without one waits. A read can miss an
 * acknowledged write only if the majorities of the reader and the writer need not overlap.
 */
final class Majorities {
    /** A member that was lost in silence counts for this much running time. It includes the margin beyond the promised outage. */
    private static final long LOST_MILLIS = 36_000;

    /** A member must hear that another has become ready, finish a round with it, and update its health at the next tick. */
    private static final long NEW_MAJORITY_MILLIS = 300;

    /** A new member must hear that its source has a majority again, finish a round, and announce its vote. */
    private static final long NEW_VOTE_MILLIS = 1_000;

    private static final Set<Action> BREAK_CONNECTIONS = EnumSet.of(Action.BLOCK_PEER_PORT, Action.DROP_CONNECTION);

    private static final Set<Action> BLOCKS = EnumSet.of(Action.BLOCK_PEER_PORT, Action.CUT);

    private record Silence(double from, double to, double repaired) {}

    /** The data members that a member certainly reaches, including itself, and those that it may miss. */
    private record Count(int reached, int missing) {}

    /** The join of a member beside one that may have lacked a majority. */
    private record Join(Life newcomer, Life source) {}

    private record Question(Join join, double from, double to) {}

    private final History history;
    private final Faults faults;
    private final List<Join> strandedJoins = new ArrayList<>();

    /** The answers of {@link #isStranded}, whose recursion otherwise takes exponential time. They depend on the joins above. */
    private final Map<Question, Boolean> answers = new HashMap<>();

    Majorities(History history, Faults faults) {
        this.history = history;
        this.faults = faults;
        List<Life> lives = history.dataLives().stream()
                .filter(life -> life.ready < life.ended)
                .sorted(Comparator.comparingDouble(life -> life.ready))
                .toList();
        for (Life newcomer : lives) {
            for (Life source : lives) {
                Join join = new Join(newcomer, source);
                if (source.ready < newcomer.ready
                        && source.ended > newcomer.started
                        && !faults.areSeparated(source, newcomer, newcomer.ready, newcomer.ready)
                        && source.meeting(newcomer) <= newcomer.ready + History.SAMPLE_MILLIS
                        && isStranded(join, newcomer.started, newcomer.ready)) {
                    strandedJoins.add(join);
                    answers.clear();
                }
            }
        }
    }

    /** {@return whether the source of a join may lack a majority among the members that served before the newcomer} */
    private boolean isStranded(Join join, double from, double to) {
        Question question = new Question(join, from, to);
        Boolean answer = answers.get(question);
        if (answer == null) {
            Count count = count(join.source(), from, to, Math.min(from, Math.nextDown(join.newcomer().ready)));
            answer = count.reached() <= count.missing();
            answers.put(question, answer);
        }
        return answer;
    }

    /** {@return whether a member has joined beside one without a majority, which may still lack it} It then has no vote, and waits too. */
    private boolean inheritsMinority(Life life, double from, double to) {
        return from <= life.ready + LOST_MILLIS + NEW_VOTE_MILLIS
                && strandedJoins.stream()
                        .anyMatch(join -> join.newcomer().equals(life) && isStranded(join, from - NEW_VOTE_MILLIS, to));
    }

    /** {@return whether a member may have reached no more than half of the data members at some time in an interval} */
    boolean lacksMajority(Life life, double from, double to) {
        Count count = count(life, from, to, from);
        return count.reached() - yielding(life, from, to) <= count.missing()
                || inheritsMinority(life, from, to)
                || mayStandAside(life, from, to);
    }

    /** {@return how many of the members that one reaches may have given up their votes, because a blocked link leaves them no majority} */
    private long yielding(Life life, double from, double to) {
        return history.dataLives().stream()
                .filter(other ->
                        !other.equals(life) && other.serves(from, to) && faults.areConnected(life, other, from, to))
                .filter(other -> history.dataLives().stream()
                        .anyMatch(third -> third.serves(from, to) && isBlocked(other, third, from, to)))
                .map(other -> count(other, from, to, from))
                .filter(count -> count.reached() <= count.missing())
                .count();
    }

    /**
     * {@return whether one-way cuts or blocked ports have kept a member from all others at once, and one of those faults lasts} It may
     * have given up its vote to the member behind that fault, which has then written alone.
     */
    private boolean mayStandAside(Life life, double from, double to) {
        List<List<Disturbance>> links = history.dataLives().stream()
                .filter(other -> !other.equals(life) && other.serves(from, to))
                .map(other -> faults.on(life, other).stream()
                        .filter(fault -> BLOCKS.contains(fault.step().action()))
                        .toList())
                .toList();
        return links.stream()
                .flatMap(List::stream)
                .mapToDouble(Disturbance::from)
                .filter(at -> at <= from && links.stream().allMatch(link -> lasts(link, at, at)))
                .anyMatch(at -> links.stream().anyMatch(link -> lasts(link, at, from)));
    }

    private static boolean lasts(List<Disturbance> faults, double from, double to) {
        return faults.stream().anyMatch(fault -> fault.from() <= from && fault.to() >= to);
    }

    /** {@return whether that may fail its readiness at a time} One of a pair stays ready while the other is silent, but not if only their peer port fails. */
    boolean mayBeUnready(Life life, double time) {
        if (inheritsMinority(life, time, time)) {
            return true;
        }
        Count count = count(life, time, time, time - NEW_MAJORITY_MILLIS);
        return count.reached() <= count.missing()
                && (count.missing() > 1
                        || history.dataLives().stream()
                                .anyMatch(other -> faults.isBroken(life, other, time, time, Faults::impairsPeerPort)));
    }

    /** Only members that were ready by {@code readyBy} are certainly reached. */
    private Count count(Life life, double from, double to, double readyBy) {
        int reached = 1;
        int missing = 0;
        for (Life other : history.dataLives()) {
            boolean isUnknown = other.ended <= life.started && !life.metAfterEnd.contains(other);
            if (other.equals(life) || other.started > to || isUnknown) {
                continue;
            }
            if (other.ended <= to) {
                missing += mayStillCount(life, other, from) ? 1 : 0;
            } else if (!faults.areConnected(life, other, from, to)) {
                missing++;
            } else if (other.serves(readyBy, to) && life.meeting(other) <= from && !inheritsMinority(other, from, to)) {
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
        if (faults.areRejected(reader, writer, from, to)) {
            return Reason.REJECTED;
        }
        if (isLongPartition(reader, writer, from, to)) {
            return Reason.LONG_PARTITION;
        }
        List<Life> ofWriter = counted(writer, from, to);
        List<Life> ofReader = counted(reader, from, to);
        // A majority that was frozen resumes behind a partition, after the writer has gone on without it.
        if (isLongPartition(writer, reader, from, to)
                && faults.areSeparated(writer, reader, to, to)
                && 2
                                * ofReader.stream()
                                        .filter(other -> !ofWriter.contains(other))
                                        .count()
                        > ofReader.size()) {
            return Reason.LONG_PARTITION;
        }
        long disputed = history.dataLives().stream()
                .filter(other -> !other.equals(writer) && !other.equals(reader) && other.started <= to)
                .filter(other ->
                        other.ended > from || mayStillCount(writer, other, from) || mayStillCount(reader, other, from))
                .filter(other -> !ofWriter.contains(other) || !ofReader.contains(other))
                .count();
        return Reason.DIFFERENT_MEMBERS.when(disputed >= 2);
    }

    /** {@return whether a member may have acknowledged a write in an interval without a second copy} Its only partner may stand aside. */
    boolean mayWriteAlone(Life writer, double from, double to) {
        List<Life> others = counted(writer, from, to).stream()
                .filter(other -> !other.equals(writer))
                .toList();
        return others.isEmpty() || (others.size() == 1 && isBlocked(writer, others.getFirst(), from, to));
    }

    private boolean isBlocked(Life one, Life other, double from, double to) {
        return faults.isBroken(
                one, other, from, to, fault -> BLOCKS.contains(fault.step().action()));
    }

    /** {@return the data members that a member must count throughout an interval, including itself} */
    private List<Life> counted(Life life, double from, double to) {
        return history.dataLives().stream()
                .filter(other -> other.equals(life)
                        || (other.serves(from, to)
                                && hasReached(life, other, from)
                                && !faults.areRejected(life, other, from, to)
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
        for (Silence silence : silences(life, other)) {
            since = silence.from() > repaired ? silence.from() : since;
            until = Math.max(until, Math.min(silence.to(), to));
            repaired = Math.max(repaired, silence.repaired());
            double frozenMillis = faults.frozenMillis(List.of(life), Majorities::freezesNode, since, until, 0);
            if (silence.from() <= to && repaired >= from && until > since + frozenMillis + Hiccup.MAX_ABSENCE_MILLIS) {
                return true;
            }
        }
        return false;
    }

    /**
     * {@return when two members heard each other neither by gossip nor over TCP, in the order of the beginning} One blocked port is no
     * silence. But members connect only to those that gossip shows live, so a connection that breaks stays broken while gossip is blocked.
     */
    private List<Silence> silences(Life one, Life other) {
        List<Silence> silences = new ArrayList<>();
        double disconnectedUntil = Double.NEGATIVE_INFINITY;
        double blockedUntil = Double.NEGATIVE_INFINITY;
        for (Disturbance fault : faults.on(one, other)) {
            Action action = fault.step().action();
            boolean isBlock = action == Action.BLOCK_GOSSIP;
            boolean isSilent = Faults.hides(fault.step()) && !isBlock && action != Action.DELAY;
            if (isSilent) {
                silences.add(new Silence(fault.from(), fault.to(), Faults.repaired(fault)));
            }
            if (isBlock) {
                blockedUntil = Math.max(blockedUntil, fault.to());
            } else if (isSilent || (Faults.hitsData(fault) && BREAK_CONNECTIONS.contains(action))) {
                disconnectedUntil = Math.max(disconnectedUntil, Faults.repaired(fault));
            }
            if (fault.from() <= Math.min(blockedUntil, disconnectedUntil)) {
                disconnectedUntil = Math.max(disconnectedUntil, blockedUntil + Faults.RECONNECT_MILLIS);
                silences.add(new Silence(fault.from(), blockedUntil, blockedUntil + Faults.RECONNECT_MILLIS));
            }
        }
        return silences;
    }

    private static boolean freezesNode(Action action) {
        return action.freezes() && action != Action.STALL_APPLICATION;
    }
}
