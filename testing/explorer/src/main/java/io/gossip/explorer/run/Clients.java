/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static java.time.Duration.ofMillis;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.history.Operation.Kind;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The workload: about 20 operations a second, each at a random member.
 *
 * <p>Only recent sessions are written again, and consistent keys are retired after a few operations. Most data therefore rests until the
 * audit, and no later write hides its loss.
 *
 * <p>The {@linkplain Trait#FULL_WORKLOAD full workload} spends its operations where they can find something: it is ten times as fast just
 * after an event, and slow when nothing has happened for a while.
 */
final class Clients {
    private static final long MAX_GAP_MILLIS = 100;
    private static final long RUSH_MILLIS = 200;
    private static final long LULL_AFTER_MILLIS = 12_000;
    private static final int OPERATIONS_PER_PAGE = 16;
    private static final int OTHER_LOCKS = 2;
    private static final int RECENT_SESSIONS = 10;
    private static final int OPERATIONS_PER_KEY = 12;

    /** This many sessions fit into {@linkplain Trait#SMALL_LIMITS small limits}. Further logins renew one of them. */
    private static final int MAX_SMALL_SESSIONS = 2_100;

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
    private final CopyTracker copies;
    private final boolean isFull;
    private final boolean hasSmallLimits;
    private final Prober prober;
    private final BusClients bus;
    private final Browsers browsers;
    private final List<CacheClients> caches = new ArrayList<>();
    private double lastEvent;
    private boolean isSuspended;
    private int mapOperations;
    private int counterOperations;
    private int values;
    private int rounds;
    private int operations;
    private boolean isStopped;

    Clients(
            Simulation simulation,
            Scenario scenario,
            Cluster cluster,
            Prober prober,
            CopyTracker copies,
            History history) {
        this.copies = copies;
        this.simulation = simulation;
        this.cluster = cluster;
        this.history = history;
        this.random = simulation.random("clients");
        this.prober = prober;
        this.hasSmallLimits = scenario.has(Trait.SMALL_LIMITS);
        this.hasConsistentData = scenario.hasConsistentData();
        this.isFull = scenario.has(Trait.FULL_WORKLOAD);
        this.bus = new BusClients(cluster, history, random);
        this.browsers = new Browsers(cluster, history, simulation.random("browsers"), scenario);
        caches.add(new CacheClients(cluster, history, random, false));
        if (hasConsistentData) {
            caches.add(new CacheClients(cluster, history, random, true));
        }
    }

    void start() {
        int round = ++rounds;
        simulation.after(ofMillis(random.nextLong(1, maxGapMillis())), () -> {
            if (!isStopped && round == rounds) {
                anyMember().ifPresent(isFull && random.nextInt(5) < 2 ? this::operateFurther : this::operate);
                if (isFull && !isSuspended && ++operations % OPERATIONS_PER_PAGE == 0) {
                    browsers.browse(cluster.running().stream()
                            .filter(prober::isInService)
                            .toList());
                }
                start();
            }
        });
    }

    /** Follows a process that has just been started. */
    void follow(Application started) {
        if (isFull) {
            started.onStop(() -> started.life().isLite() ? Future.succeededFuture() : logIn(started));
        }
        started.member().ready().onSuccess(ready -> rush());
    }

    /** Takes note of an event, such as a stop or the end of a fault. */
    void rush() {
        if (isFull) {
            lastEvent = cluster.now();
            start();
        }
    }

    private long maxGapMillis() {
        double since = cluster.now() - lastEvent;
        if (isFull && since < RUSH_MILLIS) {
            return MAX_GAP_MILLIS / 10;
        }
        return isFull && since > LULL_AFTER_MILLIS ? 5 * MAX_GAP_MILLIS : MAX_GAP_MILLIS;
    }

    /** Begins no operation during a step that would have it rejected, and returns the result of that step. */
    boolean suspendDuring(Supplier<Boolean> step) {
        isSuspended = true;
        boolean result = step.get();
        isSuspended = false;
        return result;
    }

    private Optional<Application> anyMember() {
        return anyMember(member -> true);
    }

    private Optional<Application> anyMember(Predicate<Application> isSuitable) {
        List<Application> serving = cluster.running().stream()
                .filter(prober::isInService)
                .filter(isSuitable)
                .toList();
        return serving.isEmpty() || isSuspended || isStopped
                ? Optional.empty()
                : Optional.of(serving.get(random.nextInt(serving.size())))
                        .filter(application -> application.pending() < MAX_PENDING);
    }

    void stop() {
        isStopped = true;
    }

    private void operate(Application application) {
        int choice = random.nextInt(hasConsistentData ? 20 : 12);
        if (application.life().isLite() && (choice < 9 || sessions.isEmpty())) {
            request(application);
        } else if (choice < 3 || sessions.isEmpty()) {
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

    void auditBus() {
        bus.audit();
    }

    private void operateFurther(Application application) {
        int choice = random.nextInt(hasConsistentData ? 16 : 12);
        if (choice < 4 || (application.life().isLite() && choice < 12)) {
            bus.operate(application, anyMember().orElse(application));
        } else if (choice < 8) {
            caches.get(random.nextInt(caches.size())).operate(application);
        } else if (choice < 12) {
            redirect(application);
        } else if (choice < 14) {
            application.invoke(Kind.LOCK, Application.LOCK + "-" + random.nextInt(OTHER_LOCKS), null);
        } else if (choice == 14) {
            race(application.invoke(Kind.MAP_PUT, "order-" + mapOperations++ / OPERATIONS_PER_KEY, newValue()));
            mapOperations += 2;
        } else {
            race(count(application, Kind.COUNTER_INCREMENT));
            counterOperations += 2;
        }
    }

    /** Changes a session, and reads it as soon as that is acknowledged: at a member that lacks the change, or else at any. */
    private void redirect(Application application) {
        boolean isNew = sessions.isEmpty() || sessions.get(sessions.size() - 1).isLoggedOut || random.nextBoolean();
        Future<Operation> write = isNew
                ? logIn(application)
                : use(
                        sessions.get(sessions.size() - 1),
                        application,
                        random.nextBoolean() ? Kind.SESSION_PUT : Kind.SESSION_REMOVE);
        Session session = sessions.get(sessions.size() - 1);
        write.onSuccess(written -> anyMember(member -> written.missedBy.contains(member.life()))
                .or(this::anyMember)
                .filter(next -> !next.life().isLite())
                .ifPresent(next -> use(session, next, Kind.SESSION_GET)));
    }

    /** Lets two clients act on a write at the same time, as soon as it is acknowledged. */
    private void race(Future<Operation> write) {
        write.onSuccess(written -> {
            for (int client = 0; client < 2 && written.hasSucceeded(); client++) {
                anyMember().ifPresent(next -> followUp(written, next));
            }
        });
    }

    private void followUp(Operation write, Application application) {
        boolean isCounter = write.kind == Kind.COUNTER_INCREMENT;
        int choice = random.nextInt(3);
        if (choice == 0) {
            application.invoke(isCounter ? Kind.COUNTER_GET : Kind.MAP_GET, write.key, null);
        } else if (isCounter) {
            application.invoke(Kind.COUNTER_SET_IF, write.key, write.result, Integer.toString(100 * ++values));
        } else if (choice == 1) {
            application.invoke(Kind.MAP_REPLACE_IF, write.key, write.argument, newValue());
        } else {
            application.invoke(Kind.MAP_REMOVE_IF, write.key, write.argument, null);
        }
    }

    private String newValue() {
        return "v" + values++;
    }

    Future<Operation> logIn(Application application) {
        if (hasSmallLimits
                && sessions.stream().filter(session -> !session.isLoggedOut).count() >= MAX_SMALL_SESSIONS) {
            return use(
                    sessions.stream()
                            .filter(session -> !session.isLoggedOut && !session.isWaiting)
                            .min(Comparator.comparingInt(session -> session.writes.size()))
                            .orElseThrow(),
                    application,
                    Kind.SESSION_PUT);
        }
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
            copies.follow(application, session, done);
        }
        return done.andThen(returned -> session.isWaiting = false);
    }

    /** Reads every session at every member, and every consistent key at one. */
    void audit() {
        List<Application> serving = cluster.serving();
        if (serving.isEmpty()) {
            return;
        }
        browsers.audit(serving);
        for (Session session : sessions) {
            if (!session.isWaiting) {
                serving.stream()
                        .filter(application -> !application.life().isLite())
                        .forEach(application -> application.invoke(Kind.SESSION_GET, session.key, null));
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
