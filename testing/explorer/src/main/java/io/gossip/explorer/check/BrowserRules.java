/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Visit;
import io.gossip.explorer.history.Visit.Purpose;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The promises of the session store. A wrong wall clock excuses nothing, and neither does a partition that has healed.
 * Sessions are in a consistent map only in ordinary scenarios, so they have no exemption there.
 */
record BrowserRules(History history, Exemptions exemptions) {
    Verdict checkEnds() {
        Verdict verdict = new Verdict();
        for (List<Visit> session : sessions()) {
            for (Visit end :
                    session.stream().filter(visit -> visit.purpose.ends()).toList()) {
                for (Visit later : session) {
                    if (end.confirmed < later.invoked && later.loaded != History.NEVER) {
                        verdict.judge(
                                later.found == null,
                                Harm.UNDONE_REMOVAL,
                                forMiss(end, later, later.loaded),
                                () -> end + ". Then " + later);
                    } else if (end.confirmed < later.flushing
                            && later.flushing != History.NEVER
                            && later.purpose == Purpose.REGENERATE) {
                        verdict.judge(
                                later.confirmed == History.NEVER,
                                Harm.UNDONE_REMOVAL,
                                forMiss(end, later, later.flushing),
                                () -> end + ". Then " + later);
                    }
                }
            }
        }
        return verdict;
    }

    Verdict checkChanges() {
        Verdict verdict = new Verdict();
        for (List<Visit> session : sessions()) {
            double ending = session.stream()
                    .filter(visit -> visit.purpose.ends())
                    .mapToDouble(visit -> visit.flushing)
                    .reduce(History.NEVER, Math::min);
            for (Visit change : session) {
                if (change.refused != History.NEVER && (change.purpose != Purpose.APPEND || isLenient(change))) {
                    boolean isChange = change.purpose != Purpose.READ;
                    verdict.judge(
                            isChange && (ending != History.NEVER || change.refused >= expiry(session, change)),
                            Harm.LOST_CHANGE,
                            isChange && expires(change)
                                    ? sinceLogin(session.get(0), change, change, change.refused)
                                    : null,
                            () -> change + ", was refused without a rival");
                }
                if (change.purpose != Purpose.READ && !change.purpose.ends()) {
                    session.stream()
                            .filter(read -> change.confirmed < read.invoked
                                    && (read.found != null || read.loaded < Math.min(ending, expiry(session, read))))
                            .forEach(read -> checkChange(session, change, read, verdict));
                }
            }
        }
        return verdict;
    }

    /** {@return the earliest time at which the session may expire for a request} Each earlier request that ended in time has renewed it. */
    private static double expiry(List<Visit> session, Visit request) {
        double expiry = session.get(0).invoked + request.timeoutMillis;
        for (Visit earlier : session) {
            if (earlier.confirmed < Math.min(expiry, request.invoked)) {
                expiry = earlier.invoked + request.timeoutMillis;
            }
        }
        return expiry;
    }

    private static boolean expires(Visit visit) {
        return visit.timeoutMillis != History.NEVER;
    }

    /**
     * A change of the shared attribute can lose to any that was made out of contact, at any time since the login. And a session can
     * expire at a member that its renewals did not reach.
     */
    private void checkChange(List<Visit> session, Visit change, Visit read, Verdict verdict) {
        boolean mayBeLost = change.purpose == Purpose.APPEND || expires(change);
        Reason reason =
                mayBeLost ? sinceLogin(session.get(0), change, read, read.loaded) : forMiss(change, read, read.loaded);
        verdict.judge(
                finds(read, change)
                        || session.stream().anyMatch(rival -> mayReplace(rival, change) && finds(read, rival)),
                mayBeLost ? Harm.LOST_CHANGE : Harm.STALE_READ,
                reason,
                () -> change + ". Then " + read);
    }

    private static boolean finds(Visit read, Visit change) {
        return read.found != null && read.found.contains(change.mark);
    }

    /** Of two parallel changes of one attribute, a lenient member neither refuses the later nor reports that its own has lost. */
    private static boolean mayReplace(Visit rival, Visit change) {
        return rival.purpose == Purpose.APPEND
                && change.purpose == Purpose.APPEND
                && (isLenient(rival) || isLenient(change))
                && rival.invoked <= change.confirmed
                && change.flushing <= rival.confirmed
                && !finds(rival, change)
                && !finds(change, rival);
    }

    private static boolean isLenient(Visit visit) {
        return visit.life.options.isLenientSessions();
    }

    private @Nullable Reason sinceLogin(Visit login, Visit write, Visit request, double time) {
        return write.isConsistent
                ? null
                : ExpiryRules.forTransfer(write.life, request.life, login.invoked, time, false, history, exemptions);
    }

    /** {@return why the member of a request need not know of a confirmed write by a time} */
    private @Nullable Reason forMiss(Visit write, Visit request, double time) {
        if (write.isConsistent) {
            return null;
        }
        double forgotten = write.flushing + SessionExemptions.TOMBSTONE_MILLIS;
        if (write.purpose.ends()
                && time >= forgotten
                && history.dataLives().stream()
                        .anyMatch(life -> life.runsWithin(forgotten, forgotten)
                                && exemptions.joins.areStrangers(life, write.life, forgotten))) {
            return Reason.UNKNOWN_WRITER;
        }
        double from = Math.max(write.flushing, request.invoked - Checker.SETTLE_MILLIS);
        boolean isInContact = write.life.serves(from, time)
                && write.life.meeting(request.life) <= from
                && !exemptions.joins.areStrangers(write.life, request.life, from)
                && exemptions.faults().areConnected(write.life, request.life, from, time);
        return isInContact || write.life.equals(request.life)
                ? null
                : ExpiryRules.forStaleRead(write.life, request.life, write.flushing, time, history, exemptions);
    }

    private Collection<List<Visit>> sessions() {
        return history.visits.stream()
                .collect(Collectors.groupingBy(visit -> visit.session, TreeMap::new, Collectors.toList()))
                .values();
    }
}
