/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.history.History;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A holder's lease ends before the leader's. Both count from the arrival of a request whose reply has confirmed the session: the group
 * keeps the session for a whole lease, and the holder trusts it for nine tenths of one at most. Each half is checked by itself, so a
 * fault shows even if no lock changes hands.
 */
public final class LeaseInvariants {
    /** A session of a Raft group. */
    public record Session(String group, long id) {}

    /**
     * The arrival of a request at a replica.
     *
     * @param holder the process that has sent it
     * @param leaseMillis its {@code lock-lease}
     * @param millis the time of the simulation, which no monotonic clock outruns
     * @param holderMillis the time on the holder's monotonic clock
     */
    public record Renewal(String holder, long leaseMillis, double millis, double holderMillis) {}

    private final Findings findings;
    private final Predicate<String> hasDiverged;
    private final Map<String, Double> trustedUntil = new HashMap<>();
    private final Map<Session, Double> keptUntil = new HashMap<>();
    private final Map<Session, Double> expired = new HashMap<>();

    /** @param hasDiverged tells whether a group {@linkplain GroupInvariants#hasDiverged has diverged}, and so may have lost a committed expiry */
    public LeaseInvariants(Findings findings, Predicate<String> hasDiverged) {
        this.findings = findings;
        this.hasDiverged = hasDiverged;
    }

    /** Notes a reply that tells the holder that its session is alive. */
    public void confirmed(Session session, Renewal renewal) {
        long millis = renewal.leaseMillis();
        trustedUntil.merge(renewal.holder(), renewal.holderMillis() + trusted(millis), Math::max);
        keptUntil.merge(session, renewal.millis() + millis, Math::max);
        checkExpiry(session);
    }

    private static long trusted(long leaseMillis) {
        return leaseMillis - leaseMillis / 10;
    }

    /** Notes that the group has committed the end of a session which its holder has not asked for. */
    public void expired(Session session, double millis) {
        expired.putIfAbsent(session, millis);
        checkExpiry(session);
    }

    private void checkExpiry(Session session) {
        Double end = expired.get(session);
        Double promised = keptUntil.get(session);
        if (end != null && promised != null) {
            findings.judge(
                    Checker.LEADER_LEASE,
                    end >= promised,
                    hasDiverged.test(session.group()) ? Reason.OLDER_COPY : null,
                    () -> session + " expired at " + History.format(end) + ", but was confirmed until "
                            + History.format(promised));
        }
    }

    /** Notes that a holder has extended its lease to a time on its monotonic clock. */
    public void extended(String holder, double endMillis) {
        double excess = endMillis - trustedUntil.getOrDefault(holder, Double.NEGATIVE_INFINITY);
        findings.check(
                Checker.HOLDER_LEASE,
                excess < 1, // it may round
                () -> holder + " trusts its lease for " + excess + " ms longer than the replies of the group allow");
    }

    /** Notes that a holder has handed a lock to its application, at a time on its monotonic clock. */
    public void handedOut(String holder, long leaseMillis, double holderMillis) {
        double left = trustedUntil.getOrDefault(holder, Double.NEGATIVE_INFINITY) - holderMillis;
        findings.check(
                Checker.HOLDER_LEASE,
                2 * (left + 1) > trusted(leaseMillis),
                () -> holder + " handed out a lock with " + left + " ms of its lease left");
    }
}
