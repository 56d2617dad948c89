/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.cluster.internal.maps.store.LocalMapEntryStore;
import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.invariant.MapInvariants;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Shows the copies of the sessions to their invariants. Each sample takes those that were written since the last, and a few others in turn. */
final class MapWatch {
    private static final int OTHERS_PER_SAMPLE = 2;

    /** The tombstone of a session outlives this time, unless a small limit displaces it. */
    private static final long REMOVAL_MILLIS = LocalMapEntryStore.TOMBSTONE_MILLIS / 2;

    private static final class Session {
        final QualifiedMapKey key;
        final MapInvariants invariants;
        double removed = History.NEVER;

        Session(String name, Findings findings) {
            key = Replica.key(name);
            invariants = new MapInvariants(name, findings);
        }
    }

    private final History history;
    private final Findings findings;
    private final long removalMillis;
    private final Map<String, Session> byName = new HashMap<>();
    private final List<Session> sessions = new ArrayList<>();
    private int operations;
    private int turn;

    MapWatch(History history, Findings findings, boolean hasSmallLimits) {
        this.history = history;
        this.findings = findings;
        this.removalMillis = hasSmallLimits ? 0 : REMOVAL_MILLIS;
    }

    /** @param members the processes that have a replica of the maps */
    void sample(List<Application> members, double now) {
        List<Session> due = new ArrayList<>();
        for (; operations < history.operations.size(); operations++) {
            Operation operation = history.operations.get(operations);
            if (operation.kind == Operation.Kind.SESSION_PUT || operation.kind == Operation.Kind.SESSION_REMOVE) {
                Session session = byName.computeIfAbsent(operation.key, this::add);
                if (operation.kind == Operation.Kind.SESSION_REMOVE) {
                    session.removed = Math.min(session.removed, operation.invoked);
                }
                due.add(session);
            }
        }
        for (int count = 0; count < Math.min(OTHERS_PER_SAMPLE, sessions.size()); count++) {
            turn = Math.floorMod(turn - 1, sessions.size());
            due.add(sessions.get(turn));
        }
        for (Session session : due) {
            if (now < session.removed + removalMillis) {
                List<MapInvariants.Copy> copies = new ArrayList<>();
                for (Application member : members) {
                    Replica replica = member.replica();
                    copies.add(new MapInvariants.Copy(member.life(), replica.entry(session.key), replica.writers()));
                }
                session.invariants.observe(copies, session.removed <= now);
            }
        }
    }

    private Session add(String name) {
        Session session = new Session(name, findings);
        sessions.add(session);
        return session;
    }
}
