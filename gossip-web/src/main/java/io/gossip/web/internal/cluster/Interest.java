/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import java.util.Optional;

/** The changes that can alter the response to a long poll. It may cover more than those, but never fewer. */
public sealed interface Interest {
    /** Every publication. */
    record Anything() implements Interest {}

    /**
     * The members, their states and readiness, and what they announce in reserved keys and in the key {@code service}.
     *
     * @param keys a prefix, if the keys that have it count too
     */
    record Members(Optional<String> keys) implements Interest {
        public Members() {
            this(Optional.empty());
        }
    }

    /**
     * The keys with a prefix at one member, which generation of that member is shown, and its state.
     *
     * @param nodeId empty for this member
     */
    record Keys(Optional<String> nodeId, String prefix) implements Interest {}

    /**
     * The offers in {@link ConditionalLongPollHandler#index}.
     *
     * @param service empty for all
     */
    record Offers(Optional<String> service) implements Interest {}

    /** The providers of a service in the view's snapshot. */
    record Providers(String service) implements Interest {}
}
