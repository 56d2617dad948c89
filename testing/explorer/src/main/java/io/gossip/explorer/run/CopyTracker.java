/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.run.Clients.Session;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Records which sessions a process has when it becomes ready, which writes it misses, and of which it has the last copy when it ends. */
final class CopyTracker {
    private final Cluster cluster;
    private final Set<Session> sessions = new LinkedHashSet<>();
    private final History history;
    private final int seedNames;

    CopyTracker(Cluster cluster, History history, int seedNames) {
        this.cluster = cluster;
        this.history = history;
        this.seedNames = seedNames;
    }

    /** Follows a process that has just been started. */
    void follow(Application started) {
        if (started.life().isLite()) {
            return;
        }
        for (int name = 0; name <= seedNames; name++) {
            for (Application seed : cluster.seeds(name)) {
                if (seed.isServing() && !seed.life().isLite()) {
                    compare(started, seed, name, started.member().ready(), history.joins);
                    compare(started, seed, name, started.passedReadiness(), history.admissions);
                }
            }
        }
        started.member().ready().onSuccess(ready -> sessions.forEach(session -> recordIfMissed(started, session)));
        started.member().ended().onSuccess(ended -> recordLastCopies(started));
    }

    /** Follows the last write of a session, which has just been invoked. */
    void follow(Application writer, Session session, Future<Operation> done) {
        sessions.add(session);
        session.writes.get(session.writes.size() - 1).replaced =
                writer.replica().value(session.key);
        done.onSuccess(write -> {
            if (write.hasSucceeded()) {
                recordAcknowledgement(writer, session, write);
            }
        });
    }

    private void recordAcknowledgement(Application writer, Session session, Operation write) {
        List<String> lagging = writer.replica().lagging();
        for (Application other : cluster.data()) {
            GossipNode node = other.replica().node();
            if (node != null && other.life().ready != History.NEVER) {
                recordIfMissed(other, session);
                if (!writer.replica().seesLive(other.replica())
                        || lagging.contains(node.self().nodeId())) {
                    write.lagging.add(other.life());
                }
            }
        }
    }

    private static void recordIfMissed(Application application, Session session) {
        int last = lastAcknowledged(session);
        if (last >= 0
                && !(application.replica().knows(session.key)
                        && has(application, session, session.writes.subList(last, session.writes.size())))) {
            session.writes.get(last).missedBy.add(application.life());
        }
    }

    /** {@return the index of a write, or -1} */
    private static int lastAcknowledged(Session session) {
        int index = session.writes.size() - 1;
        while (index >= 0 && !session.writes.get(index).hasSucceeded()) {
            index--;
        }
        return index;
    }

    private void compare(
            Application started, Application seed, int name, Future<Void> moment, List<History.Join> results) {
        List<Session> atStart = sessions.stream()
                .filter(session -> seed.replica().knows(session.key))
                .toList();
        moment.onSuccess(reached -> {
            List<Session> offered = atStart.stream()
                    .filter(session -> session.writes.stream().allMatch(write -> write.argument != null))
                    .toList();
            long missing = offered.stream()
                    .filter(session -> !started.replica().knows(session.key))
                    .count();
            results.add(new History.Join(started.life(), seed.life(), name, offered.size(), (int) missing));
        });
    }

    private void recordLastCopies(Application ended) {
        List<Application> others = cluster.data().stream()
                .filter(other -> !other.replica().hasLeft())
                .toList();
        for (Session session : sessions) {
            int last = lastAcknowledged(session);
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
