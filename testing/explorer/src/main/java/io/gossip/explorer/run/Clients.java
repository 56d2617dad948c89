/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static java.time.Duration.ofMillis;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.history.Operation.Kind;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The workload: about 20 operations a second, each at a random member.
 *
 * <p>Only recent sessions are written again, and consistent keys are retired after a few operations. Most data therefore rests until the
 * audit, and no later write hides its loss.
 */
final class Clients {
    private static final long MAX_GAP_MILLIS = 100;
    private static final int RECENT_SESSIONS = 10;
    private static final int OPERATIONS_PER_KEY = 12;

    /** A member that answers nothing gets no more requests than this. */
    private static final int MAX_PENDING = 32;

    private static final List<Kind> ON_MAPS = List.of(
            Kind.MAP_GET, Kind.MAP_GET, Kind.MAP_PUT, Kind.MAP_PUT_IF_ABSENT, Kind.MAP_REPLACE, Kind.MAP_REMOVE);

    /** One user, who waits for each response. */
    static final class Session {
        final String key;
        final List<Operation> writes = new ArrayList<>();
        private boolean isWaiting;
        private boolean isLoggedOut;

        private Session(String key) {
            this.key = key;
        }
    }

    private final Simulation simulation;
    private final Cluster cluster;
    private final History history;
    private final SplittableRandom random;
    private final boolean hasConsistentData;
    private final List<Session> sessions = new ArrayList<>();
    private int mapOperations;
    private int counterOperations;
    private int values;
    private boolean isStopped;

    Clients(Simulation simulation, Cluster cluster, History history, boolean hasConsistentData) {
        this.simulation = simulation;
        this.cluster = cluster;
        this.history = history;
        this.random = simulation.random("clients");
        this.hasConsistentData = hasConsistentData;
    }

    List<Session> sessions() {
        return sessions;
    }

    void start() {
        simulation.after(ofMillis(random.nextLong(1, MAX_GAP_MILLIS)), () -> {
            if (!isStopped) {
                List<Application> serving = cluster.serving();
                Application application = serving.isEmpty() ? null : serving.get(random.nextInt(serving.size()));
                if (application != null && application.pending() < MAX_PENDING) {
                    operate(application);
                }
                start();
            }
        });
    }

    void stop() {
        isStopped = true;
    }

    private void operate(Application application) {
        int choice = random.nextInt(hasConsistentData ? 20 : 12);
        if (choice < 3 || sessions.isEmpty()) {
            logIn(application);
        } else if (choice < 6) {
            Session recent =
                    sessions.get(sessions.size() - 1 - random.nextInt(Math.min(sessions.size(), RECENT_SESSIONS)));
            if (!recent.isLoggedOut) {
                use(recent, application, choice == 3 ? Kind.SESSION_REMOVE : Kind.SESSION_PUT);
            }
        } else if (choice < 9) {
            use(sessions.get(random.nextInt(sessions.size())), application, Kind.SESSION_GET);
        } else if (choice < 12) {
            request(application);
        } else if (choice < 16) {
            Kind kind = ON_MAPS.get(random.nextInt(ON_MAPS.size()));
            boolean hasValue = kind != Kind.MAP_GET && kind != Kind.MAP_REMOVE;
            application.invoke(kind, "order-" + mapOperations++ / OPERATIONS_PER_KEY, hasValue ? newValue() : null);
        } else if (choice < 19) {
            count(application, choice == 16 ? Kind.COUNTER_GET : Kind.COUNTER_INCREMENT);
        } else {
            lock(application);
        }
    }

    private String newValue() {
        return "v" + values++;
    }

    Future<Operation> logIn(Application application) {
        Session session = new Session("session-" + sessions.size());
        sessions.add(session);
        return use(session, application, Kind.SESSION_PUT);
    }

    Future<Operation> request(Application application) {
        return application.invoke(Kind.KEYED_REQUEST, "key-" + random.nextInt(20), newValue());
    }

    Future<Operation> count(Application application, Kind kind) {
        return application.invoke(kind, "counter-" + counterOperations++ / OPERATIONS_PER_KEY, null);
    }

    Future<Operation> lock(Application application) {
        return application.invoke(Kind.LOCK, Application.LOCK, null);
    }

    private Future<Operation> use(Session session, Application application, Kind kind) {
        if (session.isWaiting) {
            return Future.failedFuture("The user of " + session.key + " still waits for a response");
        }
        session.isWaiting = true;
        session.isLoggedOut |= kind == Kind.SESSION_REMOVE;
        Future<Operation> done = application.invoke(kind, session.key, kind == Kind.SESSION_PUT ? newValue() : null);
        if (kind != Kind.SESSION_GET) {
            session.writes.add(history.operations.get(history.operations.size() - 1));
        }
        return done.andThen(returned -> session.isWaiting = false);
    }

    /** Reads every session at every member, and every consistent key at one. */
    void audit() {
        List<Application> serving = cluster.serving();
        if (serving.isEmpty()) {
            return;
        }
        for (Session session : sessions) {
            if (!session.isWaiting) {
                serving.forEach(application -> application.invoke(Kind.SESSION_GET, session.key, null));
            }
        }
        for (int key = 0; key * OPERATIONS_PER_KEY < mapOperations; key++) {
            serving.get(key % serving.size()).invoke(Kind.MAP_GET, "order-" + key, null);
        }
        for (int key = 0; key * OPERATIONS_PER_KEY < counterOperations; key++) {
            serving.get(key % serving.size()).invoke(Kind.COUNTER_GET, "counter-" + key, null);
        }
    }
}
