/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * The versions that a read of each session may return, given the writes so far. Sessions are numbered, and each has at most one
 * write in flight. A write that failed has an unknown outcome, so its version may be read but need not be. The class is thread-safe.
 */
final class SessionModel {
    /** The writes that a read must reflect. */
    enum Guarantee {
        /** Those that all members acknowledged. This holds at once. */
        ACKNOWLEDGED,

        /** All that succeeded. This holds when lagging members have caught up. */
        SUCCEEDED
    }

    private static final class History {
        private int attempted;
        private int succeeded;
        private int acknowledged;
        private boolean removed;
    }

    private final Map<Integer, History> histories = new HashMap<>();
    private final BitSet recentlyWritten = new BitSet();

    /** Records the start of a write, and returns the version to write. */
    synchronized int beginWrite(int session) {
        History history = history(session);
        history.removed = false;
        return ++history.attempted;
    }

    synchronized void writeSucceeded(int session, int version, boolean acknowledgedByAll) {
        History history = history(session);
        history.succeeded = version;
        if (acknowledgedByAll) {
            history.acknowledged = version;
        }
        recentlyWritten.set(session);
    }

    /** Records that a session must be absent, because it was removed or its only write was rejected. */
    synchronized void expectAbsent(int session) {
        History history = history(session);
        history.removed = true;
        history.succeeded = SessionValues.ABSENT;
        history.acknowledged = SessionValues.ABSENT;
    }

    /** Stops checking a session. */
    synchronized void forget(int session) {
        histories.remove(session);
    }

    /** Returns a check for the result of a read that starts after this call. Writes may go on meanwhile. */
    synchronized IntPredicate beginRead(int session, Guarantee guarantee) {
        History history = history(session);
        if (history.removed) {
            return version -> version == SessionValues.ABSENT;
        }
        int oldest = guarantee == Guarantee.ACKNOWLEDGED ? history.acknowledged : history.succeeded;
        return version -> version >= oldest && version <= attempted(session);
    }

    synchronized List<Integer> sessions() {
        return histories.keySet().stream().sorted().toList();
    }

    /** Returns how many sessions must exist. */
    synchronized int size() {
        return (int) histories.values().stream()
                .filter(history -> history.succeeded != SessionValues.ABSENT)
                .count();
    }

    /** Returns the sessions that were written successfully since the previous call. */
    synchronized List<Integer> takeRecentlyWritten() {
        List<Integer> sessions = recentlyWritten.stream().boxed().toList();
        recentlyWritten.clear();
        return sessions;
    }

    synchronized String describe(int session) {
        History history = history(session);
        return history.removed
                ? "expected to be absent"
                : "acknowledged " + history.acknowledged + ", succeeded " + history.succeeded + ", attempted "
                        + history.attempted;
    }

    @Override
    public synchronized String toString() {
        return size() + " sessions and " + (histories.size() - size()) + " removals";
    }

    private synchronized int attempted(int session) {
        return history(session).attempted;
    }

    private History history(int session) {
        return histories.computeIfAbsent(session, first -> new History());
    }
}
