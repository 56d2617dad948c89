/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The rules for sessions. Each session has one client, which waits for an operation before it begins the next. So its writes have an
 * order in real time, and a read must return the last acknowledged one, or a later one whose outcome is unknown.
 */
final class SessionRules {
    private SessionRules() {}

    /** Checks the reads that follow an acknowledged write of the given kind. */
    static Verdict checkWrites(History history, Exemptions exemptions, Operation.Kind kind) {
        Verdict verdict = new Verdict();
        for (List<Operation> session :
                history.byKey(Operation.Kind::isOnSession).values()) {
            Operation acknowledged = null;
            Set<Optional<String>> uncertain = new HashSet<>();
            List<Operation> writes = new ArrayList<>();
            for (Operation operation : session) {
                if (operation.kind != Operation.Kind.SESSION_GET) {
                    writes.add(operation);
                    if (operation.hasSucceeded()) {
                        acknowledged = operation;
                        uncertain.clear();
                    } else {
                        uncertain.add(Optional.ofNullable(operation.argument));
                    }
                } else if (acknowledged != null
                        && acknowledged.kind == kind
                        && operation.hasSucceeded()
                        && !exemptions.mayBeStale(operation)) {
                    Operation write = acknowledged;
                    verdict.check(
                            Objects.equals(operation.result, write.argument)
                                    || uncertain.contains(Optional.ofNullable(operation.result))
                                    || exemptions.mayLose(write, writes, operation),
                            () -> describe(history, write, operation));
                }
            }
        }
        return verdict;
    }

    private static String describe(History history, Operation write, Operation read) {
        List<Life> last = history.lastCopies.get(write);
        return write + ". Then " + read + (last == null ? "" : ". The last copy was at " + last);
    }

    static Verdict checkJoins(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (History.Join join : history.joins) {
            if (join.offered() > 0 && !exemptions.mayMissSeed(join)) {
                verdict.check(
                        join.missing() == 0,
                        () -> join.life() + " was ready at " + History.format(join.life().ready) + " without "
                                + join.missing() + " of the " + join.offered() + " sessions of its seed node "
                                + join.seed());
            }
        }
        return verdict;
    }
}
