/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.snapshot.OfferStamp;
import io.gossip.eventbus.internal.snapshot.PredicateBinarySearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link ProviderIndex} that comes from one member. It does not refer to the member's snapshot, so an old index
 * retains no ordinary keys.
 *
 * <p><b>Threads:</b> immutable.
 */
final class MemberOffers {
    /** The key of an offer and what it holds, which is null if it is malformed. */
    private record Parsed(KeyMutation entry, @Nullable Listing listing) {}

    final NodeIdentity identity;
    final List<IndexedOffer> offers;
    final int providers;
    final boolean hasListings;
    private final OfferStamp stamp;
    private final boolean isReplaced;
    private final Optional<String> readerZone;

    /** In the order of the keys. */
    private final List<Parsed> parsed;

    /** Reads a member, and parses only the offers that differ from those in {@code earlier}. */
    MemberOffers(
            MemberPicture member,
            OfferStamp stamp,
            boolean hasRequiredKeys,
            boolean isReplaced,
            Optional<String> readerZone,
            @Nullable MemberOffers earlier) {
        identity = member.identity();
        this.stamp = stamp;
        this.isReplaced = isReplaced;
        this.readerZone = readerZone;
        boolean hasLeft = member.state() == MemberState.LEFT;
        parsed = hasLeft ? List.of() : parse(member, earlier == null ? List.of() : earlier.parsed);
        List<Listing> listings = hasLeft ? List.of() : listings(member, parsed);
        hasListings = !listings.isEmpty();
        offers = hasLeft ? List.of() : index(member, listings, hasRequiredKeys, isReplaced, readerZone);
        providers = (int) offers.stream().filter(IndexedOffer::isProvider).count();
    }

    boolean isCurrent(OfferStamp now, boolean isNowReplaced, Optional<String> readerZoneNow) {
        return stamp.equals(now) && isReplaced == isNowReplaced && readerZone.equals(readerZoneNow);
    }

    Map<String, List<IndexedOffer>> byName() {
        Map<String, List<IndexedOffer>> byName = new HashMap<>(2 * offers.size());
        for (IndexedOffer offer : offers) {
            byName.computeIfAbsent(offer.listing().name(), name -> new ArrayList<>(1))
                    .add(offer);
        }
        return byName;
    }

    /** {@return all offers in a member's keys, regardless of that member's state} */
    static List<OfferStatus> published(MemberPicture member) {
        return OfferStatus.published(member, listings(member, parse(member, List.of())));
    }

    private static List<Parsed> parse(MemberPicture member, List<Parsed> earlier) {
        List<Parsed> all = new ArrayList<>();
        for (KeyMutation entry : member.entries(OfferKey.PREFIX)) {
            if (entry.status() != EntryStatus.TOMBSTONE) {
                Listing previous = all.isEmpty() ? null : all.getLast().listing();
                all.add(parse(member.identity(), entry, earlier, previous));
            }
        }
        return List.copyOf(all);
    }

    private static Parsed parse(
            NodeIdentity member, KeyMutation entry, List<Parsed> earlier, @Nullable Listing previous) {
        int at = PredicateBinarySearch.firstIndex(
                0, earlier.size(), i -> Utf8.compare(earlier.get(i).entry().key(), entry.key()) >= 0);
        return at < earlier.size() && earlier.get(at).entry().equals(entry)
                ? earlier.get(at)
                : new Parsed(
                        entry,
                        OfferKey.read(member, entry.key(), entry.value())
                                .map(listing -> listing.sharingMetadata(previous))
                                .orElse(null));
    }

    /** The key {@code service} is one of the offers, unless another duplicates it. */
    private static List<Listing> listings(MemberPicture member, List<Parsed> parsed) {
        List<Listing> all = new ArrayList<>(parsed.size() + 1);
        for (Parsed each : parsed) {
            Listing listing = each.listing();
            if (listing != null) {
                all.add(listing);
            }
        }
        member.service()
                .map(service -> Listing.ofServiceKey(member.identity(), service))
                .filter(listing -> all.stream().noneMatch(listing::duplicates))
                .ifPresent(listing -> all.add(0, listing));
        return all;
    }

    private static List<IndexedOffer> index(
            MemberPicture member,
            List<Listing> listings,
            boolean hasRequiredKeys,
            boolean isReplaced,
            Optional<String> readerZone) {
        Optional<String> zone = member.zone();
        boolean isNear = zone.isPresent() && zone.equals(readerZone);
        List<IndexedOffer> all = new ArrayList<>(listings.size());
        for (OfferStatus offer : OfferStatus.published(member, listings)) {
            Listing listing = offer.listing();
            OfferStatus shown = isReplaced
                    ? null
                    : OfferState.seen(offer, member, hasRequiredKeys).orElse(null);
            boolean isCallable = !listing.isBus() && offer.state() == OfferState.READY && hasRequiredKeys;
            if (shown != null || isCallable) {
                all.add(new IndexedOffer(
                        listing, shown, isCallable, member.isPaused() || listing.busy(), zone, isNear));
            }
        }
        return List.copyOf(all);
    }
}
