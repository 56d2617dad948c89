/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ServiceProvider;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link ProviderIndex} for one name. Successive indexes share it until one of its offers changes, so the results of
 * lookups are kept here, and need no invalidation.
 *
 * <p><b>Threads:</b> immutable. Two threads may race, and compute the same lazy field.
 */
final class ServiceOffers {
    static final ServiceOffers NONE = new ServiceOffers(List.of());

    /** What a cached selection counts beside its providers and its text. */
    private static final int SELECTION_WEIGHT = 4;

    private static final int CHARS_PER_WEIGHT = 16;

    /** In identity order. */
    final List<IndexedOffer> all;

    final Object identity = new Object();
    private volatile @Nullable SelectedProviders unfiltered;
    private volatile @Nullable BoundedCache<Selection, SelectedProviders> filtered;
    private volatile @Nullable List<OfferStatus> shown;
    private volatile @Nullable Map<ServiceProvider, IndexedOffer> callable;

    private ServiceOffers(List<IndexedOffer> all) {
        this.all = all;
    }

    /** {@return this service with the offers of some members replaced} */
    ServiceOffers with(Map<NodeIdentity, List<IndexedOffer>> changed) {
        List<IndexedOffer> next = new ArrayList<>(all.size() + changed.size());
        for (IndexedOffer offer : all) {
            if (!changed.containsKey(offer.member())) {
                next.add(offer);
            }
        }
        changed.values().forEach(next::addAll);
        next.sort(Comparator.comparing(IndexedOffer::member)); // stable, so a member's offers keep their order
        return new ServiceOffers(next);
    }

    SelectedProviders select(Selection selection) {
        if ((selection.isAll() && !selection.prefersZone()) || all.isEmpty()) {
            SelectedProviders known = unfiltered;
            if (known == null) {
                known = new SelectedProviders(all, Selection.ALL);
                unfiltered = known;
            }
            return known;
        }
        BoundedCache<Selection, SelectedProviders> cache = filtered;
        if (cache == null) {
            // Callers choose the selections. There is room for each shard of each offer, or for six selections of all
            // offers.
            long shards = all.stream()
                    .mapToLong(offer -> Math.max(1, offer.listing().shards().size()))
                    .sum();
            cache = new BoundedCache<>(64 + 6 * shards);
            filtered = cache;
        }
        SelectedProviders known = cache.get(selection);
        if (known == null) {
            known = new SelectedProviders(all, selection);
            cache.put(selection, known, SELECTION_WEIGHT + known.listed.size() + selection.length() / CHARS_PER_WEIGHT);
        }
        return known;
    }

    /** {@return the offers in any state, without the dead ones whose addresses other members offer} */
    List<OfferStatus> shown() {
        List<OfferStatus> known = shown;
        if (known == null) {
            known = withoutTakenOver(all.stream()
                    .map(IndexedOffer::shown)
                    .filter(Objects::nonNull)
                    .toList());
            shown = known;
        }
        return known;
    }

    private static List<OfferStatus> withoutTakenOver(List<OfferStatus> offers) {
        if (offers.stream().noneMatch(offer -> offer.state() == OfferState.DEAD)) {
            return offers;
        }
        Function<OfferStatus, String> host = offer -> offer.listing().provider().host();
        Set<String> taken = offers.stream()
                .filter(offer -> offer.state() != OfferState.DEAD)
                .map(host)
                .collect(Collectors.toSet());
        return offers.stream()
                .filter(offer -> offer.state() != OfferState.DEAD || !taken.contains(host.apply(offer)))
                .toList();
    }

    /** {@return the offer of a server that is a provider, or would be one if its member responded} */
    @Nullable
    IndexedOffer find(ServiceProvider provider) {
        Map<ServiceProvider, IndexedOffer> known = callable;
        if (known == null) {
            known = new HashMap<>();
            for (IndexedOffer offer : all) {
                if (offer.isCallable()) {
                    known.put(offer.provider(), offer);
                }
            }
            callable = known;
        }
        return known.get(provider);
    }
}
