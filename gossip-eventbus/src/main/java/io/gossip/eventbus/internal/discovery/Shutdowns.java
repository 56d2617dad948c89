/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.eventbus.internal.lifecycle.StopOrder;
import io.gossip.eventbus.internal.vertx.LastingContext;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.timer.TimerHandle;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Ends the claims of an owner or of a member that stops, and shuts down the servers of an owner once their offers are withdrawn.
 *
 * <p><b>Threads:</b> confined to the context of the offers.
 */
final class Shutdowns {
    private static final Logger LOG = VertxAwareLoggerFactory.of(Shutdowns.class);
    private static final long SHUTDOWN_MILLIS = 10_000;

    private final LastingContext loop;
    private final Claims claims;
    private final Withdrawals withdrawals;

    /** The ends of owners that are in progress, which an undeployment and a close share. */
    private final Map<Claim.Owner, Future<Void>> endingOwners = new LinkedHashMap<>();

    /** A second call of {@code shutdown} would complete at once. */
    private final Map<HttpServer, Future<Void>> endingServers = new HashMap<>();

    Shutdowns(LastingContext loop, Claims claims, Withdrawals withdrawals) {
        this.loop = loop;
        this.claims = claims;
        this.withdrawals = withdrawals;
    }

    /**
     * Withdraws the offers of a stopping member, and keeps their claims for the next member. It also waits for the
     * deployments that end with the member, because their last requests may need it.
     */
    Future<Void> suspend(Offers member, GossipNode node) {
        List<Claim> own = claims.withRetired(claim -> claim.member.equals(member));
        // A provider that ends with the member must have begun its shutdown, even if nothing is left to withdraw.
        Future<?> lingered = own.isEmpty() ? Future.succeededFuture() : withdrawals.linger();
        return all(own.stream()
                        .map(claim -> claim.isActive() ? withdrawals.unlist(claim, node) : withdrawals.withdraw(claim)))
                .eventually(() -> lingered)
                .compose(unlisted -> all(
                        own.stream().map(claim -> endingOwners.getOrDefault(claim.owner, Future.succeededFuture()))));
    }

    /** Withdraws the claims of a deployment, and shuts their servers down. */
    Future<Void> end(Claim.Owner owner) {
        owner.hasEnded = true;
        endingOwners.values().removeIf(Future::isComplete);
        return endingOwners.computeIfAbsent(
                owner, first -> end(claims.withRetired(claim -> claim.owner.equals(owner))));
    }

    /** Withdraws all claims, and shuts their servers down. */
    Future<Void> endAll() {
        withdrawals.closeBegins();
        claims.withRetired(claim -> true).forEach(claim -> end(claim.owner));
        return all(endingOwners.values().stream());
    }

    private Future<Void> end(List<Claim> ending) {
        return all(ending.stream().map(withdrawals::withdraw))
                .compose(withdrawn -> all(ending.stream().map(this::shutDown)))
                .andThen(done -> claims.forgetServers(ending));
    }

    /** A server waits for the withdrawals on its port. If it has an offer of another deployment, that one shuts it down. */
    private Future<Void> shutDown(Claim claim) {
        if (claim.offer.bus()) {
            return Future.succeededFuture(); // a consumer has no port, and its withdrawal has ended it
        }
        List<Claim> onPort = claims.select(other -> other.offer.port() == claim.offer.port() && !other.isActive());
        return all(onPort.stream().map(withdrawals::withdraw))
                .compose(quiet -> all(claim.servers.stream()
                        .filter(server -> claims.select(other -> other.servers.contains(server))
                                .isEmpty())
                        .map(this::shutDown)));
    }

    private Future<Void> shutDown(HttpServer server) {
        endingServers.values().removeIf(Future::isComplete);
        return endingServers.computeIfAbsent(server, this::finishRequests);
    }

    private Future<Void> finishRequests(HttpServer server) {
        String reason = "The stop waits for up to " + SHUTDOWN_MILLIS / 1_000 + " s, until the offered server on port "
                + server.actualPort() + " has finished its requests and streams";
        TimerHandle notice = loop.setTimer(StopOrder.NOTICE_MILLIS, () -> LOG.log(Level.INFO, reason));
        return loop.within(
                        SHUTDOWN_MILLIS + Withdrawals.SLACK_MILLIS,
                        server.shutdown(SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS))
                .andThen(ended -> notice.cancel());
    }

    /** The shutdown continues after a failed step. */
    private static Future<Void> all(Stream<? extends Future<?>> steps) {
        return Future.join(steps.toList()).<Void>mapEmpty().otherwiseEmpty();
    }
}
