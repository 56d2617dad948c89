/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.ownership.Rendezvous;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.ServiceProvider;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one definition of a provider: an offer of a ready member. Each snapshot builds its index at the first lookup, and passes it on
 * until an offer or the state of a member changes. A lookup visits only the offers with its name.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class ProviderIndex {
    static final ProviderIndex EMPTY = new ProviderIndex();

    private static volatile @Nullable Function<ClusterPicture, ProviderIndex> accessor;

    private final Map<String, List<Listing>> ready = new HashMap<>();

    /** The offers of members that would be ready if they responded. */
    private final Map<String, List<Listing>> unresponsive = new HashMap<>();

    private final Map<String, List<ServiceProvider>> listed = new TreeMap<>();
    private final Map<String, List<ServiceProvider>> services = Collections.unmodifiableMap(listed);
    private final Map<ServiceProvider, Map<String, String>> metadata = new HashMap<>();
    private final Map<NodeIdentity, String> zones = new HashMap<>();
    private final Set<NodeIdentity> paused = new HashSet<>();
    private final Map<String, Rendezvous<ServiceProvider>> ownership = new ConcurrentHashMap<>();

    private ProviderIndex() {}

    /** Builds an index. Only {@link ClusterPicture} calls this constructor. */
    public ProviderIndex(ClusterPicture picture, Function<MemberPicture, List<Listing>> offersOf) {
        for (MemberPicture member : picture.members()) {
            if (member.isPaused()) {
                paused.add(member.identity());
            }
            if (member.state() != MemberState.LEFT) {
                add(member, offersOf.apply(member), picture.isReady(member) ? ready : unresponsive);
            }
        }
        ready.forEach((name, listings) -> listed.put(name, providersOf(listings)));
    }

    private void add(MemberPicture member, List<Listing> offers, Map<String, List<Listing>> byName) {
        member.zone().ifPresent(zone -> zones.put(member.identity(), zone));
        for (Listing offer : offers) {
            byName.computeIfAbsent(offer.name(), name -> new ArrayList<>()).add(offer);
            metadata.put(offer.provider(), offer.metadata());
        }
    }

    /** Registers the accessor for a snapshot's index, which is not API. Only {@link ClusterPicture} calls this method. */
    public static void install(Function<ClusterPicture, ProviderIndex> value) {
        accessor = value;
    }

    public static ProviderIndex of(ClusterPicture picture) {
        return Objects.requireNonNull(accessor).apply(picture);
    }

    /** {@return the names that have a provider, sorted} */
    public Set<String> names() {
        return services.keySet();
    }

    /** See {@link ClusterPicture#services}. */
    public Map<String, List<ServiceProvider>> services() {
        return services;
    }

    /** {@return the number of providers of all services} */
    public int size() {
        return ready.values().stream().mapToInt(List::size).sum();
    }

    /** {@return the providers that have an address, including paused ones, in identity order} */
    public List<Provider> providers(String name, Selection selection) {
        return callable(select(ready, name, selection));
    }

    /** {@return the providers in identity order} */
    public List<Listing> listings(String name, Selection selection) {
        return select(ready, name, selection).toList();
    }

    /** {@return the providers as the public lookups return them} */
    public List<ServiceProvider> listed(String name, Selection selection) {
        return selection.isAll() ? listed.getOrDefault(name, List.of()) : providersOf(listings(name, selection));
    }

    List<Provider> unresponsive(String name, Selection selection, Predicate<NodeIdentity> counts) {
        return callable(select(unresponsive, name, selection)
                .filter(offer -> counts.test(offer.provider().member())));
    }

    public Map<String, String> metadata(ServiceProvider provider) {
        return metadata.getOrDefault(provider, Map.of());
    }

    /** {@return the providers that are not paused; all of them if all are} */
    public List<ServiceProvider> preferred(List<ServiceProvider> providers) {
        if (paused.isEmpty()) {
            return providers;
        }
        List<ServiceProvider> running = providers.stream()
                .filter(provider -> !paused.contains(provider.member()))
                .toList();
        return running.isEmpty() ? providers : running;
    }

    public Optional<ServiceProvider> owner(String name, Selection selection, String key) {
        Rendezvous<ServiceProvider> candidates = candidates(name, selection);
        long keyHash = Rendezvous.hash(key);
        return candidates.size() == 0 ? Optional.empty() : Optional.of(candidates.owner(keyHash));
    }

    public List<ServiceProvider> owners(String name, Selection selection, String key, int count) {
        return candidates(name, selection)
                .owners(Rendezvous.hash(key), count, provider -> Optional.ofNullable(zones.get(provider.member())));
    }

    private Rendezvous<ServiceProvider> candidates(String name, Selection selection) {
        if (!selection.isAll() || !ready.containsKey(name)) { // callers could fill a cache of these without limit
            return onePerMember(listed(name, selection));
        }
        Rendezvous<ServiceProvider> known = ownership.get(name); // unlike computeIfAbsent, it never locks
        return known != null ? known : ownership.computeIfAbsent(name, absent -> onePerMember(listed(name, selection)));
    }

    private static Rendezvous<ServiceProvider> onePerMember(List<ServiceProvider> providers) {
        Map<NodeIdentity, ServiceProvider> first = new LinkedHashMap<>();
        providers.forEach(provider -> first.putIfAbsent(provider.member(), provider));
        return Rendezvous.of(first.values(), provider -> provider.member().nodeId());
    }

    private static Stream<Listing> select(Map<String, List<Listing>> byName, String name, Selection selection) {
        return byName.getOrDefault(name, List.of()).stream().filter(selection::matches);
    }

    private List<Provider> callable(Stream<Listing> offers) {
        return offers.flatMap(
                        offer -> offer.callable(paused.contains(offer.provider().member())))
                .toList();
    }

    private static List<ServiceProvider> providersOf(List<Listing> offers) {
        return offers.stream().map(Listing::provider).toList();
    }
}
