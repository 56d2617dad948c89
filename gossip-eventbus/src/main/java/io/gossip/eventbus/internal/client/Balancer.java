/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.client;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.discovery.Provider;
import io.gossip.eventbus.internal.discovery.ProviderIndex;
import io.gossip.eventbus.internal.discovery.Selection;
import io.gossip.transport.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses among the providers of one service by round-robin. The candidates are the running providers, or else the paused ones, or
 * else those that have recently fallen silent. A candidate that has failed is chosen only if all have.
 *
 * <p><b>Threads:</b> guarded by the {@link RequestQueue}.
 */
final class Balancer {
    /** A restarted member does not inherit the failures of its address. */
    private record Key(NodeIdentity member, HostPort address, boolean tls) {}

    private final Discovery discovery;
    private final String name;
    private final Selection selection;

    private @Nullable ProviderIndex index;
    private List<Provider> ready = List.of();
    private List<Provider> providers = List.of();
    private Map<Key, Endpoint> endpoints = Map.of();
    private Set<Endpoint> offered = Set.of();
    private List<Endpoint> candidates = List.of();
    private long turn;

    Balancer(Discovery discovery, String name, Selection selection, int firstTurn) {
        this.discovery = discovery;
        this.name = name;
        this.selection = selection;
        turn = firstTurn;
    }

    /** Catches up with the member's own snapshot, which has every withdrawal that the member has confirmed. */
    void refresh(long now) {
        ProviderIndex latest = discovery.index();
        if (latest != index) {
            index = latest;
            ready = latest.providers(name, selection);
        } else if (!ready.isEmpty()) {
            return;
        }
        List<Provider> current = ready.isEmpty() ? discovery.silent(name, selection) : ready;
        if (!current.equals(providers)) {
            replace(current, now);
        }
    }

    private void replace(List<Provider> current, long now) {
        Map<Key, Endpoint> before = endpoints;
        providers = current;
        endpoints = new HashMap<>();
        candidates = new ArrayList<>();
        boolean allPaused = current.stream().allMatch(Provider::paused);
        for (Provider provider : current) {
            Endpoint endpoint = endpoints.computeIfAbsent(
                    new Key(provider.listed().member(), provider.address(), provider.tls()),
                    key -> before.containsKey(key) ? before.get(key) : new Endpoint(provider, now));
            if (allPaused || !provider.paused()) {
                candidates.add(endpoint);
            }
        }
        offered = new HashSet<>(endpoints.values());
    }

    boolean isOffered(Endpoint endpoint) {
        return offered.contains(endpoint);
    }

    /** Begins an attempt at the next provider. Returns null if the request has to wait. */
    @Nullable
    Endpoint beginAttempt(long now) {
        boolean allAvoided = true;
        for (int i = 0; i < candidates.size(); i++) {
            Endpoint endpoint = next();
            if (!endpoint.isAvoided(now)) {
                if (endpoint.tryBeginAttempt(now)) {
                    return endpoint;
                }
                allAvoided = false;
            }
        }
        for (int i = 0; allAvoided && i < candidates.size(); i++) {
            Endpoint endpoint = next();
            if (endpoint.tryBeginAttempt(now)) {
                return endpoint;
            }
        }
        return null;
    }

    private Endpoint next() {
        return candidates.get(Math.floorMod(turn++, candidates.size()));
    }

    /** Returns the reason why requests have to wait. */
    String obstacle(long now) {
        if (discovery.picture() == null) {
            return "no GossipVerticle with the registry's address prefix has started in this Vert.x instance";
        }
        if (candidates.isEmpty()) {
            return "no ready member offers the service";
        }
        long failed =
                candidates.stream().filter(endpoint -> endpoint.isAvoided(now)).count();
        return "no provider is available (" + failed + " failing, " + (candidates.size() - failed)
                + " busy or connecting)";
    }

    /** Returns the last failure of a candidate that has not responded since. */
    @Nullable
    Throwable failure() {
        return candidates.stream()
                .map(Endpoint::failure)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    @Override
    public String toString() {
        return "service " + name + selection;
    }
}
