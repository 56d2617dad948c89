/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.MemberPicture;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An offer with its state.
 *
 * @param reason a fixed text, and possibly the cause of a failed check; empty if the offer is ready
 * @param fault whether the offer is failing or dead
 */
public record OfferStatus(Listing listing, OfferState state, String reason, boolean fault) {
    static OfferStatus of(Listing listing, OfferState state) {
        return new OfferStatus(listing, state, state.reason, state == OfferState.FAILING || state == OfferState.DEAD);
    }

    /** {@return all offers in a member's keys, regardless of that member's state} A listed offer overrides a stale state. */
    static List<OfferStatus> published(MemberPicture member, List<Listing> listed) {
        Stream<OfferStatus> unlisted = member.value(StatesKey.KEY).stream()
                .flatMap(StatesKey::read)
                .filter(entry -> member.value(entry.offer().key()).isEmpty())
                .map(entry -> entry.status(member.identity()));
        return Stream.concat(listed.stream().map(listing -> of(listing, OfferState.READY)), unlisted)
                .toList();
    }

    public String name() {
        return listing.name();
    }

    public NodeIdentity member() {
        return listing.provider().member();
    }

    /** {@return the number of offers in each state, with a reason} It names no member, because exceptions reach end users. */
    public static String summary(List<OfferStatus> offers) {
        return offers.stream()
                .collect(Collectors.groupingBy(OfferStatus::state, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(OfferStatus::count)
                .collect(Collectors.joining("; "));
    }

    private static String count(List<OfferStatus> inOneState) {
        OfferStatus first = inOneState.get(0);
        boolean isShared = inOneState.stream().allMatch(offer -> offer.reason.equals(first.reason));
        String reason = isShared ? first.reason : first.state.reason;
        return inOneState.size() + " " + first.state + (reason.isEmpty() ? "" : ": " + reason);
    }
}
