/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.eventbus.internal.index.StatesKey;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Brings the keys of an offer in line with the current {@link Claims}.
 *
 * <p><b>Threads:</b> confined to the context of the offers.
 */
final class Publisher {
    private static final Logger LOG = VertxAwareLoggerFactory.of(Publisher.class);

    private final Claims claims;
    private final BusOffers bus;

    Publisher(Claims claims, BusOffers bus) {
        this.claims = claims;
        this.bus = bus;
    }

    void republish(Offers member) {
        claims.select(claim -> claim.member.equals(member)).forEach(this::republish);
    }

    void republish(Claim claim) {
        if (claim.isActive()) {
            publish(claim).onComplete(written -> {
                if (written.failed() && !claim.isRefused) {
                    LOG.log(
                            Level.WARNING,
                            "Cannot update the offer of " + claim.offer + ": "
                                    + written.cause().getMessage());
                }
                claim.isRefused = written.failed();
            });
        }
    }

    Future<Void> publish(Claim claim) {
        GossipNode node = claim.member.node();
        return node == null ? Future.succeededFuture() : publish(claim, node);
    }

    Future<Void> publish(Claim claim, GossipNode node) {
        Future<Void> routed = bus.route(claim);
        StatesKey.Entry entry = claims.entry(node, claim.offer).orElse(null);
        Future<Void> written = claim.member.writer.write(node, entry == null ? claim.offer : entry.offer(), entry);
        return claim.offer.bus() ? routed.compose(done -> written) : written;
    }
}
