/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.internal.inprocess.Footprint;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.LocalDeliveryOptionsFactory;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.node.Mailbox;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Republishes each publication as JSON. A publication can be large and the node must not wait for its encoding, so a
 * worker thread encodes them in order. If the workers fall too far behind, only the latest publication of each address is sent, whose
 * sequence number shows subscribers the gap.
 */
public final class JsonRepublisher implements Consumer<ClusterPublication> {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(JsonRepublisher.class);

    private final Vertx vertx;
    private final Mailbox<ClusterPublication> mailbox;
    private final GossipAddresses addresses;

    /** Creates the publisher. Call this on the verticle's context. */
    public JsonRepublisher(Vertx vertx, GossipAddresses addresses) {
        this.vertx = vertx;
        this.addresses = addresses;
        Context context = vertx.getOrCreateContext();
        // The worker also publishes, because the futures of this context can complete out of order.
        mailbox = new Mailbox<>(
                task -> context.executeBlocking(Executors.callable(task), true),
                this::publish,
                Object::getClass,
                Footprint.MAX_BYTES,
                Footprint::of);
    }

    @Override
    public void accept(ClusterPublication publication) {
        if (mailbox.add(publication)) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "Skipping JSON publications of '" + addresses.prefix() + "', because " + (Footprint.MAX_BYTES >> 20)
                            + " MiB are waiting for a worker thread. Their subscribers must request a new snapshot."
                            + " Check for blocked worker threads and slow event bus interceptors");
        }
    }

    private void publish(ClusterPublication publication) {
        String address = publication instanceof MembersPublication ? addresses.membersJson() : addresses.keysJson();
        try {
            vertx.eventBus().publish(address, publication.toJson(), LocalDeliveryOptionsFactory.options());
        } catch (RuntimeException failure) {
            LOGGER.log(
                    System.Logger.Level.ERROR,
                    "Could not send publication " + publication.sequence() + " as JSON, so subscribers of "
                            + address + " must request a new snapshot."
                            + " Check the exception for a failing event bus interceptor; no action is needed during shutdown",
                    failure);
        }
    }
}
