/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.vertx.LastingContext;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain Claim claims} of a Vert.x instance. Each key is computed from the current claims, whatever the order of events.
 *
 * <p>An offer ends in four steps: delete the key, wait until the other members confirm that, serve the requests that their
 * confirmations have overtaken, and shut the server down. Each step has a time limit. See {@code docs/internals/discovery.md}.
 *
 * <p><b>Threads:</b> confined to {@link #loop}.
 */
final class OfferTable {
    private static final Logger LOG = VertxAwareLoggerFactory.of(OfferTable.class);

    private static final Duration CONFIRMATION = Duration.ofSeconds(5);
    private static final long LINGER_MILLIS = 250;
    private static final long SHUTDOWN_MILLIS = 10_000;

    /** The node and the servers keep their own limits, unless their event loops are blocked. */
    private static final long SLACK_MILLIS = 100;

    /** A server does not tell whether the application has closed it, so only the latest ones are remembered. */
    private static final int MAX_RETIRED = 1_024;

    final LastingContext loop;

    /** The owner of all offers that expire. */
    final Claim.Owner leases = new Claim.Owner();

    /** The claims in creation order. Each stays until its withdrawal is complete. */
    private final List<Claim> claims = new ArrayList<>();

    /** The servers of withdrawn claims, which may still have requests when their owner ends. */
    private final Map<HttpServer, Claim> retired = new LinkedHashMap<>();

    /** The drains in progress, which an undeployment and a close share. */
    private final Map<Claim.Owner, Future<Void>> drains = new LinkedHashMap<>();

    /** A second call of {@code shutdown} would complete at once. */
    private final Map<HttpServer, Future<Void>> shutdowns = new HashMap<>();

    OfferTable(LastingContext loop) {
        this.loop = loop;
    }

    /** Adds an owner's claim, or replaces its options. The claim stays as it was if the offer is rejected. */
    Future<Claim> put(
            Offers member, Claim.Owner owner, OfferKey offer, @Nullable OfferCheck check, Consumer<Claim> setup) {
        GossipNode node = member.requireNode();
        Optional<Claim> known = find(node, owner, offer).filter(Claim::isActive);
        requireRoom(node, offer, known.orElse(null));
        boolean wasListed = known.filter(Claim::isListed).isPresent();
        Claim claim = known.orElseGet(() -> new Claim(member, owner, offer));
        OfferKey former = claim.offer;
        if (known.isEmpty()) {
            claims.add(claim);
        }
        claim.stopTimers();
        claim.offer = offer;
        claim.check = check;
        setup.accept(claim);
        Future<Void> checked =
                check == null ? Future.succeededFuture() : check.start(wasListed, () -> republish(claim));
        return checked.compose(first -> publish(claim))
                .andThen(written -> {
                    if (written.failed() && known.isPresent()) {
                        claim.offer = former;
                    } else if (written.failed()) {
                        claim.stopTimers();
                        claims.remove(claim);
                    } else if (known.isEmpty()) {
                        LOG.log(Level.INFO, "This member offers " + offer);
                    }
                })
                .map(claim);
    }

    /** {@return an owner's latest claim to a key} Throws if a lease conflicts with an offer from Java code. */
    Optional<Claim> find(GossipNode node, Claim.Owner owner, OfferKey offer) {
        List<Claim> rivals = select(claim -> claim.isAt(node) && claim.hasKeyOf(offer));
        if (owner.equals(leases)
                && rivals.stream().anyMatch(claim -> claim.isActive() && !claim.owner.equals(leases))) {
            throw new Offers.ConflictException("The application in this member offers " + offer
                    + ", and only it can change that offer. Use another name or port");
        }
        return rivals.stream().filter(claim -> claim.owner.equals(owner)).reduce((earlier, later) -> later);
    }

    /** Offers that fail their check count too, so that they can return. */
    private void requireRoom(GossipNode node, OfferKey offer, @Nullable Claim replaced) {
        if (replaced != null && replaced.offer.equals(offer)) {
            return;
        }
        Map<String, Integer> sizes = new HashMap<>(Map.of(offer.key(), offer.bytes(node.self())));
        for (Claim claim : select(other -> other.isAt(node) && other.isActive() && !other.equals(replaced))) {
            sizes.merge(claim.offer.key(), claim.offer.bytes(node.self()), Math::max);
        }
        long bytes = sizes.values().stream().mapToLong(Integer::longValue).sum();
        if (bytes > OfferKey.MAX_BYTES) {
            throw new Offers.TooLargeException("Cannot offer " + offer + ": the offers of this member would take "
                    + bytes + " bytes, and the limit is " + OfferKey.MAX_BYTES + ". Use less metadata or fewer offers");
        }
    }

    void republish(Offers member) {
        select(claim -> claim.member.equals(member)).forEach(this::republish);
    }

    private void republish(Claim claim) {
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

    private Future<Void> publish(Claim claim) {
        GossipNode node = claim.member.node();
        return node == null ? Future.succeededFuture() : publish(claim, node);
    }

    private Future<Void> publish(Claim claim, GossipNode node) {
        List<Claim> listed = select(other -> other.hasKeyOf(claim.offer) && other.isAt(node) && other.isListed());
        return listed.isEmpty()
                ? claim.member.writer.write(node, claim.offer, false)
                : claim.member.writer.write(node, listed.get(listed.size() - 1).offer, true);
    }

    /** Withdraws a claim without shutting its server down. Idempotent. */
    Future<Set<NodeIdentity>> withdraw(Claim claim) {
        Future<Set<NodeIdentity>> begun = claim.withdrawn;
        if (begun != null) {
            return begun;
        }
        Promise<Set<NodeIdentity>> withdrawn = Promise.promise();
        claim.withdrawn = withdrawn.future();
        claim.stopTimers();
        GossipNode node = claim.member.node();
        Future<Set<NodeIdentity>> steps = node == null ? claim.unlisted : unlist(claim, node);
        steps.andThen(done -> retire(claim)).onComplete(withdrawn);
        return withdrawn.future();
    }

    private void retire(Claim claim) {
        claims.remove(claim);
        claim.servers.forEach(server -> retired.put(server, claim));
        while (retired.size() > MAX_RETIRED) {
            retired.remove(retired.keySet().iterator().next());
        }
    }

    /**
     * Withdraws the offers of a stopping member, and keeps their claims for the next member. It also waits for the
     * deployments that end with the member, because their last requests may need it.
     */
    Future<Void> suspend(Offers member, GossipNode node) {
        List<Claim> own = withRetired(claim -> claim.member.equals(member));
        // A provider that ends with the member must have begun its drain, even if nothing is left to withdraw.
        Future<?> lingered = own.isEmpty() ? Future.succeededFuture() : loop.delay(LINGER_MILLIS);
        return all(own.stream().map(claim -> claim.isActive() ? unlist(claim, node) : withdraw(claim)))
                .eventually(() -> lingered)
                .compose(unlisted ->
                        all(own.stream().map(claim -> drains.getOrDefault(claim.owner, Future.succeededFuture()))));
    }

    private Future<Set<NodeIdentity>> unlist(Claim claim, GossipNode node) {
        publish(claim, node); // calls to a node keep their order, and the confirmation need not wait for a store
        claim.unlisted = loop.within(
                        CONFIRMATION.toMillis() + SLACK_MILLIS, OfferWriter.confirm(node, claim.offer, CONFIRMATION))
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
                .eventually(() -> loop.delay(LINGER_MILLIS));
        return claim.unlisted;
    }

    static String unconfirmed(OfferKey offer, Set<NodeIdentity> late) {
        return "The withdrawal of " + offer + " was not confirmed within " + CONFIRMATION.toSeconds() + " s by "
                + ErrorTextSanitizer.oneLine(
                        late.stream().sorted().map(NodeIdentity::nodeId).collect(Collectors.joining(", ")))
                + ", whose requests may fail. Check those members and the network";
    }

    /** Withdraws the claims of a deployment, and shuts their servers down. */
    Future<Void> end(Claim.Owner owner) {
        owner.hasEnded = true;
        drains.values().removeIf(Future::isComplete);
        return drains.computeIfAbsent(owner, first -> drain(withRetired(claim -> claim.owner.equals(owner))));
    }

    /** Withdraws all claims, and shuts their servers down. */
    Future<Void> endAll() {
        withRetired(claim -> true).forEach(claim -> end(claim.owner));
        return all(drains.values().stream());
    }

    private Future<Void> drain(List<Claim> ending) {
        return all(ending.stream().map(this::withdraw))
                .compose(withdrawn -> all(ending.stream().map(this::shutDown)))
                .andThen(done -> retired.values().removeAll(ending));
    }

    /** A server waits for the withdrawals on its port. If it has an offer of another deployment, that one shuts it down. */
    private Future<Void> shutDown(Claim claim) {
        List<Claim> onPort = select(other -> other.offer.port() == claim.offer.port() && !other.isActive());
        return all(onPort.stream().map(this::withdraw))
                .compose(quiet -> all(claim.servers.stream()
                        .filter(server -> claims.stream().noneMatch(other -> other.servers.contains(server)))
                        .map(this::shutDown)));
    }

    private Future<Void> shutDown(HttpServer server) {
        shutdowns.values().removeIf(Future::isComplete);
        return shutdowns.computeIfAbsent(
                server,
                first -> loop.within(
                        SHUTDOWN_MILLIS + SLACK_MILLIS, server.shutdown(SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS)));
    }

    private List<Claim> select(Predicate<Claim> condition) {
        return claims.stream().filter(condition).toList();
    }

    private List<Claim> withRetired(Predicate<Claim> condition) {
        return Stream.concat(claims.stream(), retired.values().stream().distinct())
                .filter(condition)
                .toList();
    }

    /** The shutdown continues after a failed step. */
    private static Future<Void> all(Stream<? extends Future<?>> steps) {
        return Future.join(steps.toList()).<Void>mapEmpty().otherwiseEmpty();
    }
}
