/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.vertx.LastingContext;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The claims that expire unless an HTTP client renews them.
 *
 * <p><b>Threads:</b> confined to the context of the offers.
 */
final class Leases {
    private static final Logger LOG = VertxAwareLoggerFactory.of(Leases.class);

    private static final long EXPIRED_MILLIS = 3_600_000;
    private static final int MAX_EXPIRED = 16;

    /** One renewal of a lease. */
    record Term(Duration length, long endNanos) {}

    /** The owner of all leases. */
    final Claim.Owner owner = new Claim.Owner();

    private final LastingContext loop;
    private final LongSupplier clock;
    private final Claims claims;
    private final Publisher publisher;
    private final Withdrawals withdrawals;

    Leases(LastingContext loop, LongSupplier clock, Claims claims, Publisher publisher, Withdrawals withdrawals) {
        this.loop = loop;
        this.clock = clock;
        this.claims = claims;
        this.publisher = publisher;
        this.withdrawals = withdrawals;
    }

    /** Throws if Java code has made an offer with the same key. */
    void requireNoRival(GossipNode node, OfferKey offer) {
        if (claims.shown(node).anyMatch(claim -> claim.hasKeyOf(offer) && !claim.owner.equals(owner))) {
            throw new Offers.ConflictException("The application in this member offers " + offer
                    + ", and only it can change that offer. Use another name or port");
        }
    }

    void renew(Claim claim, Duration length) {
        setTerm(claim, new Term(length, clock.getAsLong() + length.toNanos()));
    }

    void setTerm(Claim claim, Term term) {
        claim.expiry.cancel();
        claim.term = term;
        long millis = TimeUnit.NANOSECONDS.toMillis(term.endNanos() - clock.getAsLong() + 999_999);
        claim.expiry = loop.setTimer(Math.max(1, millis), () -> {
            LOG.log(
                    Level.WARNING,
                    "The offer of " + claim.offer + " has expired, because it was not renewed within "
                            + term.length().toMillis() + " ms");
            expire(claim);
        });
    }

    /** Withdraws a lease, and shows it as expired for a while. */
    private void expire(Claim claim) {
        GossipNode node = claim.member.node();
        if (node == null) {
            withdrawals.withdraw(claim);
            return;
        }
        claims.apply(claim, ClaimState.Event.EXPIRE);
        withdrawals.withdraw(claim);
        claim.expiry = loop.setTimer(EXPIRED_MILLIS, () -> forget(node, claim::equals));
        List<Claim> atNode = claims.expired().filter(old -> old.isAt(node)).toList();
        if (atNode.size() > MAX_EXPIRED) {
            forget(node, atNode.get(0)::equals);
        }
    }

    /** Ends a lease. The result has the members that did not confirm that, and is empty if there is no such lease. */
    Future<Optional<Set<NodeIdentity>>> release(GossipNode node, OfferKey offer) {
        requireNoRival(node, offer);
        Optional<Claim> lease = claims.find(node, owner, offer);
        forget(node, expired -> expired.hasKeyOf(offer));
        return lease.map(claim -> withdrawals.withdraw(claim).map(Optional::of))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()));
    }

    /** Forgets expired leases. One whose member has no node belongs to the member that is leaving this node. */
    void forget(GossipNode node, Predicate<Claim> condition) {
        for (Claim old : claims.expired().toList()) {
            if ((old.isAt(node) || old.member.node() == null) && condition.test(old)) {
                claims.apply(old, ClaimState.Event.FORGET);
                old.stopTimers();
                publisher.publish(old, node);
            }
        }
    }
}
