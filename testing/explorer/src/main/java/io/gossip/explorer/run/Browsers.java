/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.cluster.GossipSessionStore;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Visit;
import io.gossip.explorer.history.Visit.Purpose;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Trait;
import io.vertx.core.Future;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.SessionStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Loads pages of six parallel requests, each at a random member. A request calls the session store as vertx-web's handler does. */
final class Browsers {
    private static final String CONSISTENT = "consistent-sessions";
    private static final long TIMEOUT_MILLIS = Duration.ofHours(12).toMillis();

    /** Most pages renew such a session, and it expires if they fail to, or when the browser has moved on. */
    private static final long SHORT_TIMEOUT_MILLIS = 10_000;

    private static final int REQUESTS_PER_PAGE = 6;
    private static final int RECENT_COOKIES = 3;

    /** What the requests of a page do, apart from reading. */
    private static final List<List<Purpose>> PAGES = List.of(
            List.of(Purpose.ADD),
            List.of(Purpose.ADD, Purpose.ADD, Purpose.ADD),
            List.of(Purpose.ADD, Purpose.ADD, Purpose.APPEND),
            List.of(Purpose.APPEND, Purpose.APPEND));

    /** The same for pages that end the session. */
    private static final List<List<Purpose>> LAST_PAGES = List.of(
            List.of(Purpose.LOG_OUT, Purpose.ADD, Purpose.ADD),
            List.of(Purpose.LOG_OUT, Purpose.REGENERATE),
            List.of(Purpose.REGENERATE, Purpose.ADD));

    private static final class Cookie {
        final int number;
        final boolean isConsistent;
        final boolean expires;
        String id = "";
        boolean hasEnded;
        Future<?> page = Future.succeededFuture();

        Cookie(int number, boolean isConsistent, boolean expires) {
            this.number = number;
            this.isConsistent = isConsistent;
            this.expires = expires;
        }
    }

    private final Cluster cluster;
    private final History history;
    private final SplittableRandom random;
    private final boolean usesConsistentMap;
    private final boolean hasWrongClocks;
    private final List<Cookie> cookies = new ArrayList<>();

    Browsers(Cluster cluster, History history, SplittableRandom random, Scenario scenario) {
        this.cluster = cluster;
        this.history = history;
        this.random = random;
        this.usesConsistentMap = scenario.hasConsistentData() && scenario.has(Trait.ORDINARY);
        this.hasWrongClocks = MemberSettings.hasWrongClocks(scenario);
    }

    void browse(List<Application> serving) {
        boolean isNew = cookies.isEmpty() || random.nextInt(4) == 0;
        Cookie cookie = isNew
                ? newCookie()
                : cookies.get(cookies.size() - 1 - random.nextInt(Math.min(cookies.size(), RECENT_COOKIES)));
        List<Application> members = able(serving, cookie);
        if (members.isEmpty() || !cookie.page.isComplete()) {
            return;
        }
        List<Purpose> purposes = new ArrayList<>();
        if (isNew) {
            cookies.add(cookie);
            purposes.add(Purpose.LOG_IN);
        } else {
            if (!cookie.expires || random.nextBoolean()) {
                // Another end would hide that the first had not lasted.
                boolean ends = random.nextInt(cookie.hasEnded ? 20 : 2) == 0;
                List<List<Purpose>> pages = ends ? LAST_PAGES : PAGES;
                purposes.addAll(pages.get(random.nextInt(pages.size())));
                cookie.hasEnded |= ends;
            }
            purposes.addAll(Collections.nCopies(REQUESTS_PER_PAGE - purposes.size(), Purpose.READ));
        }
        int maxWorkMillis = random.nextBoolean() ? 1 : 20;
        cookie.page = Future.join(purposes.stream()
                .map(purpose -> visit(
                        members.get(random.nextInt(members.size())),
                        cookie,
                        purpose,
                        1 + random.nextInt(maxWorkMillis)))
                .toList());
    }

    /** In a consistent map, renewals need clocks that agree, as the known limits say. */
    private Cookie newCookie() {
        boolean isConsistent = usesConsistentMap && random.nextInt(3) == 0;
        return new Cookie(cookies.size(), isConsistent, random.nextInt(3) == 0 && !(isConsistent && hasWrongClocks));
    }

    /** Reads every session at every member. */
    void audit(List<Application> serving) {
        cookies.forEach(cookie -> able(serving, cookie).forEach(member -> visit(member, cookie, Purpose.READ, 1)));
    }

    private static List<Application> able(List<Application> members, Cookie cookie) {
        return members.stream()
                .filter(member -> cookie.isConsistent || !member.life().isLite())
                .toList();
    }

    private Future<Void> visit(Application application, Cookie cookie, Purpose purpose, int workMillis) {
        Visit visit = new Visit(
                purpose,
                application.life(),
                cookie.number,
                cookie.isConsistent,
                "v" + history.visits.size(),
                cluster.now());
        visit.timeoutMillis = cookie.expires ? SHORT_TIMEOUT_MILLIS : History.NEVER;
        history.visits.add(visit);
        return application.member().call(vertx -> {
            SessionStore store =
                    GossipSessionStore.create(vertx, cookie.isConsistent ? CONSISTENT : Application.SESSIONS);
            if (purpose == Purpose.LOG_IN) {
                Session session = store.createSession(cookie.expires ? SHORT_TIMEOUT_MILLIS : TIMEOUT_MILLIS);
                cookie.id = session.id();
                return flush(store, session, visit);
            }
            return store.get(cookie.id).compose(session -> {
                visit.loaded = cluster.now();
                if (session == null) {
                    return Future.succeededFuture();
                }
                Set<String> marks = new TreeSet<>();
                session.data()
                        .values()
                        .forEach(value ->
                                Collections.addAll(marks, value.toString().split(" ", -1)));
                visit.found = marks;
                return vertx.timer(workMillis).compose(worked -> flush(store, session, visit));
            });
        });
    }

    private Future<Void> flush(SessionStore store, Session session, Visit visit) {
        visit.flushing = cluster.now();
        Future<Void> flush = switch (visit.purpose) {
            case LOG_IN -> store.put(session.put("cart", visit.mark));
            case READ -> store.put(session);
            case ADD -> store.put(session.put(visit.mark, visit.mark));
            case APPEND -> store.put(session.put("cart", session.<String>get("cart") + " " + visit.mark));
            case LOG_OUT -> store.delete(session.id());
            case REGENERATE -> store.delete(session.regenerateId().oldId()).compose(deleted -> store.put(session));
        };
        return flush.onComplete(stored -> visit.confirmed = cluster.now(), failure -> {
            if (String.valueOf(failure.getMessage()).startsWith("Cannot store the session")) {
                visit.refused = cluster.now();
            }
        });
    }
}
