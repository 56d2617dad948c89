/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Member;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.vertx.LastingContext;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The first three steps of the end of an offer: delete the key, wait until the other members confirm that, and serve the requests that
 * their confirmations have overtaken. Each step has a time limit. The fourth follows at once for a consumer, and in {@link Shutdowns}
 * for a server. See {@code docs/internals/discovery.md}.
 *
 * <p><b>Threads:</b> confined to the context of the offers.
 */
final class Withdrawals {
    private static final Logger LOG = VertxAwareLoggerFactory.of(Withdrawals.class);

    static final Duration CONFIRMATION = Duration.ofSeconds(5);
    private static final long LINGER_MILLIS = 250;

    /** The node and the servers keep their own limits, unless their event loops are blocked. */
    static final long SLACK_MILLIS = 100;

    private final LastingContext loop;
    private final Claims claims;
    private final Publisher publisher;
    private final BusOffers bus;
    private boolean isClosing;

    Withdrawals(LastingContext loop, Claims claims, Publisher publisher, BusOffers bus) {
        this.loop = loop;
        this.claims = claims;
        this.publisher = publisher;
        this.bus = bus;
    }

    /** Records that Vert.x closes. */
    void closeBegins() {
        isClosing = true;
    }

    /** Withdraws a claim, and unregisters its consumers, but does not shut its server down. Idempotent. */
    Future<Set<NodeIdentity>> withdraw(Claim claim) {
        Future<Set<NodeIdentity>> begun = claim.withdrawn;
        if (begun != null) {
            return begun;
        }
        Promise<Set<NodeIdentity>> withdrawn = Promise.promise();
        claim.withdrawn = withdrawn.future();
        claims.apply(claim, ClaimState.Event.WITHDRAW);
        claim.stopTimers();
        GossipNode node = claim.member.node();
        Future<Set<NodeIdentity>> steps = node == null ? claim.unlisted : unlist(claim, node);
        steps.eventually(() -> endConsumers(claim, steps.result()))
                .andThen(done -> claims.retire(claim))
                .onComplete(withdrawn);
        return withdrawn.future();
    }

    /** Members that ignore the routing key do obey the announcement of a close, which follows, and must find the consumers until then. */
    private Future<Void> endConsumers(Claim claim, @Nullable Set<NodeIdentity> late) {
        return isClosing && (late == null || !late.isEmpty()) ? bus.leaveToClose(claim) : bus.unregister(claim);
    }

    /** Runs the three steps for a claim that is withdrawn, or whose member has given up the node. */
    Future<Set<NodeIdentity>> unlist(Claim claim, GossipNode node) {
        // Calls to a node keep their order, and the confirmation need not wait for a store.
        Future<Void> written = publisher.publish(claim, node);
        Future<Set<NodeIdentity>> receipts = OfferWriter.confirm(node, claim.offer, CONFIRMATION);
        if (claim.offer.bus()) {
            receipts = receipts.compose(late -> written.failed()
                    ? Future.failedFuture(written.cause())
                    : BusOffers.withIgnoring(node, late, Member::isLive));
        }
        claim.unlisted = confirmed(receipts)
                .andThen(late -> {
                    if (late.failed()) {
                        LOG.log(
                                Level.WARNING,
                                "Cannot confirm the withdrawal of " + claim.offer + ": "
                                        + late.cause().getMessage());
                    } else if (late.result().isEmpty()) {
                        LOG.log(Level.INFO, "This member has withdrawn an offer of " + claim.offer);
                    } else {
                        LOG.log(Level.WARNING, unconfirmed(claim.offer, late.result()));
                    }
                })
                .eventually(this::linger);
        return claim.unlisted;
    }

    Future<Set<NodeIdentity>> confirmed(Future<Set<NodeIdentity>> receipts) {
        return loop.within(CONFIRMATION.toMillis() + SLACK_MILLIS, receipts);
    }

    /** Waits for the requests that confirmations have overtaken. */
    Future<Void> linger() {
        return loop.delay(LINGER_MILLIS);
    }

    static String unconfirmed(OfferKey offer, Set<NodeIdentity> late) {
        return "The withdrawal of " + offer + " was not confirmed within " + CONFIRMATION.toSeconds() + " s by "
                + ErrorTextSanitizer.oneLine(
                        late.stream().sorted().map(NodeIdentity::nodeId).collect(Collectors.joining(", ")))
                + ", whose requests may fail. Check those members and the network"
                + (offer.bus()
                        ? ". A cluster manager on the module path without --add-opens never confirms it for an event bus service"
                        : "");
    }
}
