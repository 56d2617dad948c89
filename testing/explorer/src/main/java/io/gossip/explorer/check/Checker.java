/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import java.util.Optional;

/** The rules that every run must keep. */
public enum Checker {
    /** No acknowledged write to a session is lost. */
    DURABILITY,
    /** No earlier write undoes the removal of a session. */
    REMOVAL,
    /** A member that becomes ready has the sessions of every seed node that it could reach. */
    JOIN,
    /** The operations on consistent maps and counters are linearizable, including a last read of each. */
    LINEARIZABILITY,
    /** The running holders of a lock or a singleton never overlap, and their fencing tokens grow. */
    EXCLUSION,
    /** A keyed request is handled at most once, and gets the reply of that consumer. A key has one owner in a stable cluster. */
    KEYED_REQUESTS,
    /** Every operation of a ready member, and every graceful stop, ends within a bound, whatever the faults. */
    LATENCY,
    /** Without faults, no start, stop or operation fails, even while members start and stop gracefully. */
    AVAILABILITY,
    /** One crash after a completed start keeps the quorum. */
    QUORUM,
    /** After the faults have ended, everything works again within a bound. */
    RECOVERY,
    /** No exception escapes from a task of a member, and no member logs a bug of its own. */
    EXCEPTIONS;

    /** The time that a cluster has to get over a fault or a crash. */
    public static final long SETTLE_MILLIS = 30_000;

    public Verdict check(History history, Exemptions exemptions) {
        return switch (this) {
            case DURABILITY -> SessionRules.checkWrites(history, exemptions, Operation.Kind.SESSION_PUT);
            case REMOVAL -> SessionRules.checkWrites(history, exemptions, Operation.Kind.SESSION_REMOVE);
            case JOIN -> SessionRules.checkJoins(history, exemptions);
            case LINEARIZABILITY -> Linearizability.check(history, exemptions);
            case EXCLUSION -> Exclusion.check(history, exemptions);
            case KEYED_REQUESTS -> KeyedRules.check(history, exemptions);
            case LATENCY -> ProgressRules.checkLatency(history, exemptions);
            case AVAILABILITY -> ProgressRules.checkAvailability(history, exemptions);
            case QUORUM -> ProgressRules.checkQuorum(history, exemptions);
            case RECOVERY -> ProgressRules.checkRecovery(history, exemptions);
            case EXCEPTIONS -> checkExceptions(history, exemptions);
        };
    }

    private static Verdict checkExceptions(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        if (!history.lives.isEmpty()) {
            Optional<History.Bug> first = history.bugs.stream()
                    .filter(bug -> !exemptions.mayEscape(bug))
                    .findFirst();
            verdict.check(first.isEmpty(), () -> first.orElseThrow().text());
        }
        return verdict;
    }
}
