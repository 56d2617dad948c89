/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.StatesKey;
import io.gossip.transport.GossipNode;
import io.vertx.core.http.HttpServer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain Claim claims} of a Vert.x instance. Each key is computed from the current claims, whatever the order of events.
 *
 * <p><b>Threads:</b> confined to the context of the offers.
 */
final class Claims {
    /** A withdrawn server is no longer watched, so only the latest ones are remembered. */
    private static final int MAX_RETIRED = 1_024;

    /** The claims that have not ended, in the order of their creation or expiry. */
    private final List<Claim> claims = new ArrayList<>();

    /** The servers of ended claims, which may still have requests when their owner ends. */
    private final SequencedMap<HttpServer, Claim> retired = new LinkedHashMap<>();

    private final DrainedNames drainedNames;

    Claims(DrainedNames drainedNames) {
        this.drainedNames = drainedNames;
    }

    void add(Claim claim) {
        claims.add(claim);
    }

    void apply(Claim claim, ClaimState.Event event) {
        claim.state = claim.state.after(event);
        if (claim.state == ClaimState.ENDED) {
            claims.remove(claim);
        } else if (event == ClaimState.Event.EXPIRE) {
            claims.remove(claim);
            claims.add(claim);
        }
    }

    /** Completes the withdrawal of a claim, and remembers its servers. */
    void retire(Claim claim) {
        apply(claim, ClaimState.Event.SETTLE);
        claim.servers.forEach(server -> retired.put(server, claim));
        while (retired.size() > MAX_RETIRED) {
            retired.pollFirstEntry();
        }
    }

    void forgetServers(List<Claim> ended) {
        retired.values().removeAll(ended);
    }

    /** {@return the matching claims that expect requests} */
    List<Claim> select(Predicate<Claim> condition) {
        return claims.stream()
                .filter(claim -> claim.state.expectsRequests())
                .filter(condition)
                .toList();
    }

    /** {@return the same, and the matching claims that have left servers behind} */
    List<Claim> withRetired(Predicate<Claim> condition) {
        return Stream.concat(
                        select(condition).stream(),
                        retired.values().stream().distinct().filter(condition))
                .toList();
    }

    /** {@return the leases that are shown as expired, oldest first} */
    Stream<Claim> expired() {
        return claims.stream().filter(claim -> claim.state.isExpired());
    }

    /** {@return an owner's latest claim to a key, among those that expect requests} */
    Optional<Claim> find(GossipNode node, Claim.Owner owner, OfferKey offer) {
        return select(claim -> claim.isAt(node) && claim.hasKeyOf(offer) && claim.owner.equals(owner)).stream()
                .reduce((earlier, later) -> later);
    }

    /** {@return what a node publishes under the key of an offer: its latest healthy claim, or else its latest} */
    Optional<StatesKey.Entry> entry(GossipNode node, OfferKey key) {
        return shown(node)
                .filter(claim -> claim.hasKeyOf(key))
                .reduce((earlier, later) -> earlier.isHealthy() && !later.isHealthy() ? earlier : later)
                .map(claim -> new StatesKey.Entry(
                        claim.offer,
                        claim.offerState(drainedNames.covers(node, key.name())),
                        claim.cause(),
                        claim.checks.areBusy() || hasStalled(node, key)));
    }

    private boolean hasStalled(GossipNode node, OfferKey key) {
        return key.bus() && shown(node).anyMatch(claim -> claim.hasKeyOf(key) && claim.checks.hasStalled());
    }

    /** {@return the claims that have a state at a node} */
    Stream<Claim> shown(GossipNode node) {
        return Stream.concat(expired(), claims.stream().filter(Claim::isActive)).filter(claim -> claim.isAt(node));
    }

    /** Offers that fail their check count too, so that they can return. */
    void requireRoom(GossipNode node, List<OfferKey> added, @Nullable Claim replaced) {
        NodeIdentity self = node.self();
        List<Claim> kept = select(other -> other.isAt(node) && other.isActive() && !other.equals(replaced));
        long bytes = kept.stream().mapToLong(claim -> claim.bytes(self)).sum()
                + added.stream().mapToLong(offer -> offer.bytes(self)).sum();
        if (bytes > OfferKey.MAX_BYTES) { // only now does it matter that several claims can share a key
            Map<String, Integer> sizes = new HashMap<>();
            added.forEach(offer -> sizes.merge(offer.key(), offer.bytes(self), Math::max));
            kept.forEach(claim -> sizes.merge(claim.offer.key(), claim.bytes(self), Math::max));
            bytes = sizes.values().stream().mapToLong(Integer::longValue).sum();
        }
        if (bytes > OfferKey.MAX_BYTES) {
            String others = added.size() > 1 ? " and " + (added.size() - 1) + " more" : "";
            throw new Offers.TooLargeException(
                    "Cannot offer " + added.get(0) + others + ": the offers of this member would take " + bytes
                            + " bytes, and the limit is " + OfferKey.MAX_BYTES + ". Use less metadata or fewer offers");
        }
    }
}
