/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.keyed;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The state that all keyed buses of one member share: the routing tables and the member's own consumers.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class SharedKeyedBusState {
    /** Gossip carries the exact numbers of at most this many consumers per member and address. */
    private static final int MAX_CONSUMERS = 256;

    /**
     * A consumer of this member.
     *
     * @param registered completes when the consumer owns keys
     * @param onChange called on the context of the node when the table has changed; must not block
     */
    public record LocalConsumer(Future<Void> registered, Runnable onChange) {}

    private final Vertx vertx;
    private final KeyedBusRoutingRegistry routes = new KeyedBusRoutingRegistry(this::changed);
    private final PreUnregisterDrainBarrier unregistrationBarrier;
    private final Map<String, Map<Integer, LocalConsumer>> consumersByName = new HashMap<>();

    /** Creates the state of a joining member, given a context that belongs to no verticle. */
    public SharedKeyedBusState(Context context, ClusterManager manager, Supplier<List<String>> reachable) {
        vertx = context.owner();
        unregistrationBarrier = new PreUnregisterDrainBarrier(context, manager, reachable, routes);
    }

    /** {@return the clustered Vert.x instance} */
    public Vertx vertx() {
        return vertx;
    }

    /** {@return the routing tables} */
    public KeyedBusRoutingRegistry routes() {
        return routes;
    }

    /** {@return the protocol that stops consumers gracefully} */
    public PreUnregisterDrainBarrier unregistrationBarrier() {
        return unregistrationBarrier;
    }

    /** Adds a consumer, and returns its number: the lowest free one, so that keys return to the same instance. */
    public synchronized int add(String name, LocalConsumer consumer) {
        Map<Integer, LocalConsumer> consumers = consumersByName.computeIfAbsent(name, first -> new HashMap<>());
        for (int number = 1; number <= MAX_CONSUMERS; number++) {
            if (consumers.putIfAbsent(number, consumer) == null) {
                return number;
            }
        }
        throw new IllegalStateException("This member already has " + MAX_CONSUMERS + " consumers of the keyed bus '"
                + name + "'. Use one consumer per verticle instance, not one per key");
    }

    /** Frees the number of a consumer that has stopped. */
    public synchronized void remove(String name, int number) {
        consumersByName.computeIfPresent(name, (same, consumers) -> {
            consumers.remove(number);
            return consumers.isEmpty() ? null : consumers;
        });
    }

    /** {@return the registration of a consumer of this member that is still in progress, if there is one} */
    public Optional<Future<Void>> pendingRegistration(String name) {
        return consumers(name).stream()
                .map(LocalConsumer::registered)
                .filter(registered -> !registered.isComplete())
                .findFirst();
    }

    private synchronized List<LocalConsumer> consumers(String name) {
        return List.copyOf(consumersByName.getOrDefault(name, Map.of()).values());
    }

    private void changed(String name) {
        consumers(name).forEach(consumer -> consumer.onChange().run());
    }
}
