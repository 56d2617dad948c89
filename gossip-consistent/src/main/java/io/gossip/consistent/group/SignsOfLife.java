/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** When a leader has last heard of each session. Confined. */
final class SignsOfLife {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long sessionNanos;
    private final Map<Long, Long> heardNanos = new HashMap<>();

    /** Sessions whose end this leader may have appended to the log. A read could confirm them before that entry commits. */
    private final Set<Long> expired = new HashSet<>();

    private long askedNanos;

    /** {@code sessionMillis}: after which silence a session ends. */
    SignsOfLife(long sessionMillis) {
        this.sessionNanos = TimeUnit.MILLISECONDS.toNanos(sessionMillis);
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

    /** {@return those of the sessions that have ended}; to be asked several times a second */
    Set<Long> silent(Set<Long> sessions, long nowNanos) {
        if (nowNanos - askedNanos > PAUSE_NANOS) {
            clear(); // it was the leader that slept
        }
        askedNanos = nowNanos;
        heardNanos.keySet().retainAll(sessions);
        expired.retainAll(sessions);
        for (long session : sessions) {
            if (nowNanos - heardNanos.computeIfAbsent(session, unheard -> nowNanos) > sessionNanos) {
                expired.add(session);
            }
        }
        return Set.copyOf(expired);
    }
}
