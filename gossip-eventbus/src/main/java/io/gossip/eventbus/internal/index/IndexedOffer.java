/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ServiceProvider;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All that a {@link ProviderIndex} takes from one offer and its member. A service has changed exactly if one of these has.
 *
 * @param shown the offer as operators see it; null if it went out of use before its member died, or the member was replaced
 * @param isCallable whether it is a server that is a provider, or would be one if its member responded
 * @param isLastResort whether its member is paused or its server is busy
 * @param isNear whether its member has a zone, and that is the reader's
 */
record IndexedOffer(
        Listing listing,
        @Nullable OfferStatus shown,
        boolean isCallable,
        boolean isLastResort,
        Optional<String> zone,
        boolean isNear) {
    boolean isProvider() {
        return shown != null && shown.state().isProvider();
    }

    ServiceProvider provider() {
        return listing.provider();
    }

    NodeIdentity member() {
        return listing.provider().member();
    }
}
