/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;

/** The leader's record of when it last heard from each session. Not thread-safe. */
final class SessionExpiryTracker {
    /** A longer gap between two checks restarts all leases, so a slow leader does not blame its clients. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A session that is silent for longer has missed a keep-alive. The shortest lease is three times as long. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongUnaryOperator leaseMillis;
    private final Map<Long, Long> heardNanos = new HashMap<>();

    /** Sessions whose end this leader may have appended to the log. A read could confirm them before that entry commits. */
    private final Set<Long> expired = new HashSet<>();

    private long checkedNanos;

    /** Creates an empty record. {@code leaseMillis} returns the silence after which a session ends. */
    SessionExpiryTracker(LongUnaryOperator leaseMillis) {
        this.leaseMillis = leaseMillis;
    }

    /** {@return whether the session's lease was renewed; false if it has expired, and must not be confirmed to its member} */
    boolean renew(long session, long nowNanos) {
        heardNanos.put(session, nowNanos);
        return !expired.contains(session);
    }

    /** Forgets expired sessions: a later term commits or discards their end before it serves anything. */
    void leadershipLost() {
        expired.clear();
    }

    /** Restarts every lease that has not expired. */
    void clear() {
        heardNanos.clear();
    }

    /** {@return whether a session has missed a keep-alive, so that its lease may run out} */
    boolean isAnySilent(Set<Long> sessions, long nowNanos) {
        return sessions.stream()
                .anyMatch(session -> nowNanos - heardNanos.getOrDefault(session, nowNanos) > SILENCE_NANOS);
    }

    /** {@return the sessions whose lease has expired} Must be called several times a second. */
    Set<Long> findExpired(Set<Long> sessions, long nowNanos) {
        if (nowNanos - checkedNanos > PAUSE_NANOS) {
            clear(); // the leader itself was paused
        }
        checkedNanos = nowNanos;
        heardNanos.keySet().retainAll(sessions);
        expired.retainAll(sessions);
        for (long session : sessions) {
            long silentNanos = nowNanos - heardNanos.computeIfAbsent(session, unheard -> nowNanos);
            if (silentNanos > TimeUnit.MILLISECONDS.toNanos(leaseMillis.applyAsLong(session))) {
                expired.add(session);
            }
        }
        return new TreeSet<>(expired);
    }
}
