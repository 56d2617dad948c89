/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.internal.inprocess.LocalDeliveryOptionsFactory;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.function.Consumer;

/**
 * Republishes each publication as JSON. A publication can be large and the node must not wait for its encoding, so a
 * worker thread encodes them in order.
 */
public final class JsonRepublisher implements Consumer<ClusterPublication> {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(JsonRepublisher.class);

    private final Vertx vertx;
    private final Context context;
    private final GossipAddresses addresses;

    /** Creates the publisher. Call this on the verticle's context. */
    public JsonRepublisher(Vertx vertx, GossipAddresses addresses) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.addresses = addresses;
    }

    @Override
    public void accept(ClusterPublication publication) {
        String address = publication instanceof MembersPublication ? addresses.membersJson() : addresses.keysJson();
        // The worker also publishes, because the futures of this context can complete out of order.
        context.executeBlocking(
                        () -> vertx.eventBus()
                                .publish(address, publication.toJson(), LocalDeliveryOptionsFactory.options()),
                        true)
                .onFailure(failure -> LOGGER.log(
                        System.Logger.Level.ERROR,
                        "Could not send publication " + publication.sequence() + " as JSON, so subscribers of "
                                + address + " must request a new snapshot."
                                + " Check the exception for a failing event bus interceptor; no action is needed during shutdown",
                        failure));
    }
}
