/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.ownership.Rendezvous;
import io.gossip.eventbus.ServiceProvider;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The servers that provide a service and match a selection, in identity order, in each form that a lookup needs.
 *
 * <p><b>Threads:</b> immutable. Two threads may race, and compute the same lazy field.
 */
final class SelectedProviders {
    private static final int MAX_DERIVED = 8;

    final List<ServiceProvider> listed;

    /** Without the last resorts, unless there is nothing else. */
    final List<ServiceProvider> preferred;

    private final List<IndexedOffer> offers = new ArrayList<>();

    /** Those of the preferred zone, if one of them is no last resort. Owners and clients use all offers. */
    private final List<IndexedOffer> narrowed;

    private volatile @Nullable List<Provider> callable;
    private volatile @Nullable Rendezvous<IndexedOffer> candidates;
    private volatile @Nullable BoundedCache<Object, Object> derived;

    SelectedProviders(List<IndexedOffer> all, Selection selection) {
        boolean isNarrowed = false;
        for (IndexedOffer offer : all) {
            if (offer.isCallable() && offer.isProvider() && selection.matches(offer.listing())) {
                offers.add(offer);
                isNarrowed |= selection.prefersZone() && offer.isNear() && !offer.isLastResort();
            }
        }
        narrowed = isNarrowed ? offers.stream().filter(IndexedOffer::isNear).toList() : offers;
        // Unlike List.copyOf, toList lets callers search for null.
        listed = narrowed.stream().map(IndexedOffer::provider).toList();
        List<ServiceProvider> running = narrowed.stream()
                .filter(offer -> !offer.isLastResort())
                .map(IndexedOffer::provider)
                .toList();
        preferred = running.isEmpty() || running.size() == listed.size() ? listed : running;
    }

    List<Listing> listings() {
        return narrowed.stream().map(IndexedOffer::listing).toList();
    }

    /** {@return the providers that have an address} */
    List<Provider> callable() {
        List<Provider> known = callable;
        if (known == null) {
            known = callable(offers.stream());
            callable = known;
        }
        return known;
    }

    static List<Provider> callable(Stream<IndexedOffer> offers) {
        return offers.flatMap(offer -> offer.listing().callable(offer.isLastResort(), offer.isNear()))
                .toList();
    }

    /** {@return the possible owners of a key, which are the first offer of each member} */
    Rendezvous<IndexedOffer> candidates() {
        Rendezvous<IndexedOffer> known = candidates;
        if (known == null) {
            Map<NodeIdentity, IndexedOffer> first = new LinkedHashMap<>();
            offers.forEach(offer -> first.putIfAbsent(offer.member(), offer));
            known = Rendezvous.of(first.values(), offer -> offer.member().nodeId());
            candidates = known;
        }
        return known;
    }

    BoundedCache<Object, Object> derived() {
        BoundedCache<Object, Object> known = derived;
        if (known == null) {
            known = new BoundedCache<>(MAX_DERIVED);
            derived = known;
        }
        return known;
    }
}
