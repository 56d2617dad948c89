/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import io.gossip.eventbus.GossipService;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/** The part of a member's {@link GossipService} that only the messaging module uses. */
public interface MessagingAdvertiser {
    /** {@return a client that finds the member for each call, as that of {@link GossipService#create} does} */
    static MessagingAdvertiser of(Vertx vertx, String addressPrefix) {
        return (MessagingAdvertiser) GossipService.create(vertx, addressPrefix);
    }

    /**
     * Advertises this member's endpoint for direct messages in the reserved key {@code gossip:messages}.
     *
     * @param advertisement the endpoint in the format of the messaging module, or null to withdraw it
     * @return a future that completes when the key is written; fails with 413 if the value is too large
     */
    Future<Void> serveMessages(@Nullable String advertisement);
}
