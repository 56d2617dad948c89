/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.run.Clients.Session;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Records which sessions a process has when it becomes ready, and of which it has the last copy when it ends. */
final class CopyTracker {
    private final Cluster cluster;
    private final List<Session> sessions;
    private final History history;
    private final int seedNames;

    CopyTracker(Cluster cluster, List<Session> sessions, History history, int seedNames) {
        this.cluster = cluster;
        this.sessions = sessions;
        this.history = history;
        this.seedNames = seedNames;
    }

    /** Follows a process that has just been started. */
    void follow(Application started) {
        for (int name = 0; name <= seedNames; name++) {
            for (Application seed : cluster.seeds(name)) {
                if (seed.isServing()) {
                    compareWhenReady(started, seed, name);
                }
            }
        }
        started.member().ended().onSuccess(ended -> recordLastCopies(started));
    }

    private void compareWhenReady(Application started, Application seed, int name) {
        List<Session> atStart = sessions.stream()
                .filter(session -> seed.replica().knows(session.key))
                .toList();
        started.member().ready().onSuccess(ready -> {
            List<Session> offered = atStart.stream()
                    .filter(session -> session.writes.stream().allMatch(write -> write.argument != null))
                    .toList();
            long missing = offered.stream()
                    .filter(session -> !started.replica().knows(session.key))
                    .count();
            history.joins.add(new History.Join(started.life(), seed.life(), name, offered.size(), (int) missing));
        });
    }

    private void recordLastCopies(Application ended) {
        List<Application> others = cluster.running().stream()
                .filter(other -> !hasHandedOver(other))
                .toList();
        for (Session session : sessions) {
            int last = session.writes.size() - 1;
            while (last >= 0 && !session.writes.get(last).hasSucceeded()) {
                last--;
            }
            if (last >= 0) {
                List<Operation> current = session.writes.subList(last, session.writes.size());
                // A purged tombstone looks like a session that never arrived. So only a tombstone proves that another
                // member has a removal, and one without a tombstone can have had it only if it was running at the time.
                boolean mayKnow = ended.replica().knows(session.key) || ended.life().started <= current.get(0).returned;
                if (mayKnow) {
                    recordIfLast(ended, others, session, current);
                }
                // A wrong clock can have made an earlier write win.
                session.writes.subList(0, last).stream()
                        .filter(write -> write.argument != null)
                        .forEach(write -> recordIfLast(ended, others, session, List.of(write)));
            }
        }
    }

    /** A member that has announced its leave may still run for seconds, but can no longer pass its copy on. */
    private static boolean hasHandedOver(Application application) {
        GossipNode node = application.replica().node();
        return node != null && NodeInternals.of(node).members().self().announces(ReservedKeys.STATE);
    }

    private void recordIfLast(Application ended, List<Application> others, Session session, List<Operation> writes) {
        if (has(ended, session, writes)
                && others.stream()
                        .noneMatch(other -> other.replica().knows(session.key) && has(other, session, writes))) {
            history.lastCopies
                    .computeIfAbsent(writes.get(0), write -> new ArrayList<>())
                    .add(ended.life());
        }
    }

    private static boolean has(Application application, Session session, List<Operation> writes) {
        String value = application.replica().value(session.key);
        return writes.stream().anyMatch(write -> Objects.equals(write.argument, value));
    }
}
