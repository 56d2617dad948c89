/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rules for sessions. Each session has one client, which waits for an operation before it begins the next. So its writes have an
 * order in real time, and a read must return the last acknowledged one, or a later one whose outcome is unknown.
 */
final class SessionRules {
    private SessionRules() {}

    /** Checks the reads that follow an acknowledged write of the given kind. */
    static Verdict checkReads(History history, Exemptions exemptions, Operation.Kind kind) {
        Verdict verdict = new Verdict();
        for (List<Operation> session :
                history.byKey(Operation.Kind::isOnSession).values()) {
            Operation acknowledged = null;
            List<Operation> writes = new ArrayList<>();
            for (Operation operation : session) {
                if (operation.kind != Operation.Kind.SESSION_GET) {
                    writes.add(operation);
                    acknowledged = operation.hasSucceeded() ? operation : acknowledged;
                } else if (acknowledged != null && acknowledged.kind == kind && operation.hasSucceeded()) {
                    checkRead(history, exemptions.sessions, acknowledged, writes, operation, verdict);
                }
            }
        }
        return verdict;
    }

    private static void checkRead(
            History history,
            SessionExemptions exemptions,
            Operation write,
            List<Operation> writes,
            Operation read,
            Verdict verdict) {
        int index = writes.indexOf(write);
        Predicate<Operation> isRead = other -> Objects.equals(other.argument, read.result);
        boolean isRight = writes.subList(index, writes.size()).stream().anyMatch(isRead);
        Reason reason = exemptions.forLoss(write, read.returned);
        Harm harm = write.argument == null ? Harm.UNDONE_REMOVAL : Harm.LOST_SESSION;
        if (reason == null) {
            reason = exemptions.forStaleRead(write, read);
            harm = reason == null ? harm : Harm.STALE_READ;
        }
        for (Operation earlier : writes.subList(0, index)) {
            // An earlier write that has won can be lost in turn.
            if (reason == null
                    && (isRight || isRead.test(earlier) || exemptions.forLoss(earlier, read.returned) != null)) {
                reason = exemptions.forReordering(earlier, write, writes, read.returned);
            }
        }
        if (read.result != null && writes.stream().noneMatch(isRead)) {
            reason = null; // nobody wrote that
        }
        List<Life> last = history.lastCopies.get(write);
        verdict.judge(
                read,
                isRight,
                harm,
                reason,
                () -> write + ". Then " + read + (last == null ? "" : ". The last copy was at " + last));
    }

    /** Checks each write as if its client had read it at every serving member, at the moment of the acknowledgement. */
    static Verdict checkAcknowledgements(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (List<Operation> writes : history.byKey(kind -> kind.isOnSession() && kind != Operation.Kind.SESSION_GET)
                .values()) {
            for (Operation write : writes) {
                for (Life life : history.dataLives()) {
                    if (write.hasSucceeded() && life.serves(write.returned, write.returned)) {
                        Reason reason = exemptions.sessions.forMiss(write, life);
                        for (Operation earlier : writes.subList(0, writes.indexOf(write))) {
                            if (reason == null) {
                                reason = exemptions.sessions.forReordering(earlier, write, writes, write.invoked);
                            }
                        }
                        verdict.judge(
                                !write.missedBy.contains(life),
                                Harm.MISSED_WRITE,
                                reason,
                                () -> write + ", but " + life + " lacked it, and was "
                                        + (write.lagging.contains(life) ? "" : "not ") + "reported as lagging or dead");
                    }
                }
            }
        }
        return verdict;
    }

    static Verdict checkJoins(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        history.joins.forEach(join -> checkJoin(
                join,
                exemptions.joins.forStart(join),
                " had started at " + History.format(join.life().ready),
                verdict));
        history.admissions.forEach(join -> checkJoin(
                join,
                exemptions.joins.forReadiness(join),
                " passed readiness at " + History.format(join.life().passedReadiness),
                verdict));
        return verdict;
    }

    private static void checkJoin(History.Join join, @Nullable Reason reason, String event, Verdict verdict) {
        if (join.offered() > 0) {
            verdict.judge(
                    join.missing() == 0,
                    Harm.INCOMPLETE_START,
                    reason,
                    () -> join.life() + event + " without " + join.missing() + " of the " + join.offered()
                            + " sessions of its seed node " + join.seed());
        }
    }
}
