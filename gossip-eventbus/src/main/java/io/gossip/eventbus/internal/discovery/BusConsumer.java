/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.vertx.MessageConsumers;
import io.gossip.transport.GossipNode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An offered consumer, with the context that has offered it. Thread-safe.
 *
 * @param deliveries null if Vert.x hides the handler, so that only {@link Interceptors} can see its work
 */
record BusConsumer(
        MessageConsumer<?> consumer,
        Context context,
        @Nullable Deliveries deliveries) {
    /** Begins to watch a consumer. One that was offered before keeps its work in progress. */
    static BusConsumer watch(MessageConsumer<?> consumer, Context context, LongSupplier clock) {
        return new BusConsumer(
                consumer,
                context,
                MessageConsumers.tap(consumer, new Deliveries(clock))
                        .map(Deliveries.class::cast)
                        .orElse(null));
    }

    String address() {
        return consumer.address();
    }

    /** Fails unless other members can reach the consumer through the cluster manager of a node. */
    Future<Void> requireOnBusOf(GossipNode node, OfferKey offer) {
        return node.withState(access ->
                        access.get(EventBusReservedKeys.CONSUMERS + address()).isPresent())
                .compose(isAnnounced -> isAnnounced && consumer.isRegistered()
                        ? Future.succeededFuture()
                        : Future.failedFuture(
                                new IllegalStateException("Cannot offer " + offer + ", because " + obstacle())));
    }

    /** Vert.x does not tell whether a consumer is local, so that cause is what remains. */
    private String obstacle() {
        if (!context.owner().isClustered()) {
            return "Vert.x is not clustered. Cluster it with GossipClusterManager";
        }
        if (!consumer.isRegistered()) {
            return "its consumer has no handler, or was unregistered. Set the handler before you offer the consumer";
        }
        return "its consumer is local, or the GossipVerticle does not use the node of a GossipClusterManager. Create the"
                + " consumer with consumer(), not localConsumer(), and let the verticle use that node";
    }

    /** {@return the application's check, which also fails while the consumer is not registered} */
    Supplier<Future<?>> check(@Nullable Supplier<? extends Future<?>> given) {
        return () -> {
            if (!consumer.isRegistered()) {
                return Future.failedFuture(new CheckFailure("consumer not registered"));
            }
            if (deliveries != null) {
                MessageConsumers.tap(consumer, deliveries); // the application may have set another handler
                deliveries.sample(MessageConsumers.waiting(consumer));
            }
            return given == null ? Future.succeededFuture() : given.get();
        };
    }

    /** {@return whether the consumer is registered, and was paused or had a lasting {@link Backlog} at its latest check} */
    boolean isStalled() {
        return deliveries != null && deliveries.isStalled() && consumer.isRegistered();
    }

    /** Takes the consumer off the bus. It still handles the messages that it has got. */
    void detach() {
        MessageConsumers.detach(consumer);
    }

    /** {@return whether the consumer has messages left, behind those that wait on its context} */
    Future<Boolean> hasBacklog() {
        return onContext(() -> MessageConsumers.hasBacklog(consumer));
    }

    /** Unregisters the consumer, which discards its backlog. It does not wait for other members. */
    Future<?> unregister() {
        return onContext(consumer::unregister);
    }

    private <T> Future<T> onContext(Supplier<T> task) {
        Promise<T> done = Promise.promise();
        try {
            context.runOnContext(now -> done.complete(task.get()));
        } catch (RejectedExecutionException ended) {
            done.complete(task.get());
        }
        return done.future();
    }
}
