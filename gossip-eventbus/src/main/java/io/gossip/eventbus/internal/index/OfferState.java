/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.eventbus.MemberPicture;
import java.util.Locale;
import java.util.Optional;

/**
 * The state of an offer, and the rules that decide it. Its owner publishes what only it can know, and each reader adds what it knows
 * about the owner.
 */
public enum OfferState {
    READY(""),
    PAUSED("its member has just stopped responding"),
    STARTING("its check has not passed yet"),
    FAILING("its check fails"),
    EXPIRED("it was not renewed"),
    DRAINED("until 'gossip resume'"),
    DEAD("its member is dead");

    /** Why an offer is starting although its check passes. Its owner publishes that as a cause, and a reader may also find it out. */
    public static final String LACKS_KEY = "its member lacks a required key";

    final String reason;

    OfferState(String reason) {
        this.reason = reason;
    }

    /** {@return whether lookups list an offer in this state} */
    public boolean isProvider() {
        return this == READY || this == PAUSED;
    }

    /** {@return a published offer as a reader sees it; empty if its member has died after the offer went out of use} */
    static Optional<OfferStatus> seen(OfferStatus published, MemberPicture owner, boolean hasRequiredKeys) {
        Listing listing = published.listing();
        OfferStatus offer = published.state() == READY && !hasRequiredKeys
                ? new OfferStatus(listing, STARTING, LACKS_KEY, false)
                : published;
        boolean isMissed = offer.state() == READY || offer.state() == FAILING;
        if (!owner.isLive()) {
            return isMissed ? Optional.of(OfferStatus.of(listing, DEAD)) : Optional.empty();
        } else if (owner.isOverdue() && isMissed) {
            return Optional.of(new OfferStatus(listing, DEAD, "its member has been paused for too long", true));
        }
        if (offer.state() != READY) {
            return Optional.of(offer);
        } else if (owner.isPaused()) {
            return Optional.of(OfferStatus.of(listing, PAUSED));
        }
        String busy = listing.isBus() ? "its consumer is paused or busy" : "its server is busy";
        return Optional.of(listing.busy() ? new OfferStatus(listing, PAUSED, busy, false) : offer);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
