/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.check.Checker.SETTLE_MILLIS;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.scenario.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** When a member may lack an acknowledged write to a session, for a while or for good. */
final class SessionExemptions {
    /** The time for which a removal is remembered while no known member is absent. */
    static final long TOMBSTONE_MILLIS = 600_000;

    /** A stopping member waits this long for an heir. */
    private static final long HANDOVER_MILLIS = 25_000;

    private final History history;
    private final Faults faults;
    private final JoinExemptions joins;
    private final Majorities majorities;

    SessionExemptions(History history, Faults faults, JoinExemptions joins, Majorities majorities) {
        this.history = history;
        this.faults = faults;
        this.joins = joins;
        this.majorities = majorities;
    }

    /** {@return why a write may be acknowledged before a member has it} The writer must have a cause, and say so. This excuses no read there. */
    @Nullable
    Reason forMiss(Operation write, Life other) {
        if (joins.areStrangers(write.life, other, write.invoked)) {
            return Reason.STRANGERS;
        }
        if (faults.areConnected(write.life, other, write.invoked, write.returned)) {
            return Reason.BEHIND_SLOW_PULL.when(
                    write.lagging.contains(other) && mayAwaitSlowPull(other, write.life, write.invoked));
        }
        return Reason.CUT_OFF.when(write.lagging.contains(other));
    }

    /**
     * {@return whether one fault has slowed a member's link to a third one, from when its link to a writer was still broken until a time}
     * After a new connection, writes wait for the member only once it has pulled from their writer. It must have done so
     * {@link Checker#SETTLE_MILLIS} after that link was repaired.
     */
    private boolean mayAwaitSlowPull(Life life, Life writer, double time) {
        if (faults.areConnected(life, writer, time - SETTLE_MILLIS, time)) {
            return false;
        }
        return history.dataLives().stream()
                .filter(third -> !third.equals(writer) && third.runsWithin(time, time))
                .anyMatch(third -> faults.isBroken(
                        life,
                        third,
                        time,
                        time,
                        fault -> Faults.slows(fault)
                                && !faults.areConnected(life, writer, Math.max(fault.from(), third.started), time)));
    }

    /** {@return why a read may be stale} Its member must have missed that very write. Being cut off does not suffice. */
    @Nullable
    Reason forStaleRead(Operation write, Operation read) {
        if (!write.missedBy.contains(read.life) || mustCatchUpFirst(write, read)) {
            return null;
        }
        Reason lag = forLag(write, read.life, read.invoked);
        if (lag != null && joins.areStrangers(read.life, write.life, write.invoked)) {
            return Reason.STRANGERS;
        }
        return lag == Reason.CUT_OFF
                ? majorities.forStaleRead(write.life, read.life, write.invoked, read.returned)
                : lag;
    }

    /** A member that resumes delays its reads until it has what the members that it knew and reaches wrote during its pause. */
    private boolean mustCatchUpFirst(Operation write, Operation read) {
        return faults.frozenMillis(List.of(read.life), Action::freezes, write.invoked, write.returned, 0) > 0
                && read.life.meeting(write.life) <= write.invoked
                && !joins.areStrangers(read.life, write.life, write.invoked)
                && write.life.serves(write.invoked, read.returned)
                && !faults.isBroken(
                        read.life,
                        write.life,
                        write.invoked,
                        read.returned,
                        fault -> Faults.hitsData(fault)
                                && !(fault.step().action().freezes() && fault.hits(read.life)));
    }

    /** {@return why a member that has missed a write need not have caught up by a time} */
    private @Nullable Reason forLag(Operation write, Life life, double time) {
        double from = time - SETTLE_MILLIS;
        Reason reason = null;
        for (Life other : history.dataLives()) {
            // Another member that has missed the write matters only as a relay, if the writer cannot be asked.
            boolean isNeedless = write.missedBy.contains(other)
                    && write.life.leaving > time
                    && faults.areConnected(life, write.life, time, time);
            if (other.equals(life) || isNeedless || !other.runsWithin(Math.max(from, write.invoked), time)) {
                continue;
            }
            if (!faults.areConnected(life, other, time, time)) {
                reason = Reason.CUT_OFF;
            } else if (joins.areStrangers(life, other, time)) {
                reason = Reason.STRANGERS;
            } else if (write.returned <= from
                    && !write.missedBy.contains(other)
                    && other.serves(from, time)
                    && life.meeting(other) <= from
                    && faults.areConnected(life, other, from, time)) {
                return null;
            }
        }
        return reason;
    }

    /** {@return why no copy of a write need be left by a time} */
    @Nullable
    Reason forLoss(Operation write, double time) {
        for (Life last : history.lastCopies.getOrDefault(write, List.of())) {
            Reason reason = last.ended <= time ? forLastCopy(write, last) : null;
            if (reason != null) {
                return reason;
            }
        }
        return null;
    }

    private @Nullable Reason forLastCopy(Operation write, Life last) {
        if (last.hasEndedAbruptly() || (last.hasDrained && write.returned > last.leaving)) {
            return Reason.LAST_COPY_CRASHED.when(mayBeOnlyCopy(write, last)
                    && history.dataLives().stream()
                            .filter(life -> life.serves(write.invoked, last.ended))
                            .allMatch(life -> forLag(write, life, last.ended) != null));
        }
        Reason reason = forHandover(last);
        return reason == Reason.NOBODY_STAYED || last.hasReportedLoss ? reason : null;
    }

    /** From two members on, an acknowledged write has a second copy, so one crash cannot lose it. */
    private boolean mayBeOnlyCopy(Operation write, Life last) {
        return majorities.mayWriteAlone(write.life, write.invoked, write.returned)
                || history.dataLives().stream()
                        .anyMatch(other -> !other.equals(last)
                                && !write.missedBy.contains(other)
                                && other.ended >= write.invoked
                                && other.leaving <= last.ended);
    }

    /** {@return why a stopping member may find no heir} One that gives up early is not excused by a fault that would have ended in time. */
    @Nullable
    Reason forHandover(Life leaver) {
        List<Life> heirs = history.dataLives().stream()
                .filter(life -> life.serves(leaver.leaving, leaver.ended))
                .toList();
        double limit = leaver.leaving + HANDOVER_MILLIS;
        return heirs.isEmpty()
                ? Reason.NOBODY_STAYED
                : Reason.HEIR_UNREACHABLE.when(heirs.stream().noneMatch(heir -> {
                    boolean isKnown = leaver.meeting(heir) <= leaver.leaving;
                    return ((isKnown || joins.canFind(leaver, heir, leaver.nodeEnded()))
                                    && faults.canTransfer(leaver, heir, leaver.leaving, leaver.nodeEnded()))
                            || (isKnown
                                    && faults.canTransfer(
                                            leaver,
                                            heir,
                                            limit - Faults.RECONNECT_MILLIS,
                                            Math.max(limit, leaver.nodeEnded())));
                }));
    }

    /** {@return why an earlier one of the writes to a session may have won against a later one by a time} */
    @Nullable
    Reason forReordering(Operation earlier, Operation write, List<Operation> writes, double time) {
        if (write.argument == null && time >= write.invoked + TOMBSTONE_MILLIS && isForgotten(write)) {
            return Reason.UNKNOWN_WRITER;
        }
        if (ancestry(write, writes).contains(earlier)) {
            return null;
        }
        double stamp = write.invoked - faults.clockErrorMillis(write.life, -1, write.invoked, write.returned);
        double earlierStamp = ancestry(earlier, writes).stream()
                .mapToDouble(this::latestWallMillis)
                .max()
                .orElseThrow();
        return earlierStamp > stamp
                ? Reason.WRONG_CLOCK
                : Reason.SAME_MILLISECOND.when(Math.floor(earlierStamp) == Math.floor(stamp));
    }

    /** {@return the latest time that the clock of its member may have shown at a write} */
    private double latestWallMillis(Operation write) {
        double end = Math.min(write.returned, write.life.ended);
        return end + faults.clockErrorMillis(write.life, 1, write.invoked, end);
    }

    /** {@return a write, the one that it replaced at its member, and so on} Its timestamp is above theirs. */
    private static List<Operation> ancestry(Operation write, List<Operation> writes) {
        List<Operation> chain = new ArrayList<>(List.of(write));
        for (int index = writes.indexOf(write) - 1; index >= 0; index--) {
            if (Objects.equals(writes.get(index).argument, chain.get(chain.size() - 1).replaced)) {
                chain.add(writes.get(index));
            }
        }
        return chain;
    }

    /** {@return whether, when its tombstone ended, those who had a removal had met others, but never a member that had missed it} */
    private boolean isForgotten(Operation removal) {
        double end = removal.invoked + TOMBSTONE_MILLIS;

        List<Life> running = history.dataLives().stream()
                .filter(life -> life.runsWithin(end, end))
                .toList();
        return running.stream()
                .filter(removal.missedBy::contains)
                .anyMatch(stranger -> running.stream()
                        .filter(keeper -> !removal.missedBy.contains(keeper))
                        .allMatch(keeper -> joins.areStrangers(keeper, stranger, end)
                                && history.dataLives().stream()
                                        .anyMatch(other -> !other.equals(keeper) && keeper.meeting(other) <= end)));
    }
}
