/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.internal.inprocess.LocalDelivery;
import io.gossip.transport.internal.logging.Loggers;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.function.Consumer;

/**
 * Publishes the same as JSON. Publications may be large, and the node must not wait for their JSON: a worker makes it, one
 * after another.
 */
public final class JsonPublisher implements Consumer<ClusterPublication> {
    private static final System.Logger LOGGER = Loggers.of(JsonPublisher.class);

    private final Vertx vertx;
    private final Context context;
    private final GossipAddresses addresses;

    /** To be made on the verticle's context. */
    public JsonPublisher(Vertx vertx, GossipAddresses addresses) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.addresses = addresses;
    }

    @Override
    public void accept(ClusterPublication publication) {
        String address = publication instanceof MembersPublication ? addresses.membersJson() : addresses.keysJson();
        // Published by the worker as well: futures of this context may complete out of order.
        context.executeBlocking(
                        () -> vertx.eventBus().publish(address, publication.toJson(), LocalDelivery.once()), true)
                .onFailure(failure -> LOGGER.log(
                        System.Logger.Level.ERROR,
                        "publication " + publication.sequence() + " could not be published as JSON",
                        failure));
    }
}
