/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Records that a Vert.x instance is clustered by this library, for modules that do not depend on the cluster manager. Thread-safe. */
public final class ClusteredVertxMarker {
    /** The remedy if an instance should be clustered by this library, but is not. */
    public static final String ADVICE = "Start the application with the launcher's option -cluster and no other cluster"
            + " manager on the class path, or create the instance with"
            + " Vertx.builder().withClusterManager(new GossipClusterManager()).buildClustered()";

    private static final String KEY = "present";

    private record Mark(Supplier<Optional<?>> node, BooleanSupplier isStarting) implements Shareable {}

    private ClusteredVertxMarker() {}

    /**
     * Records the cluster manager for the lifetime of the instance.
     *
     * @param node empty unless it has joined
     * @param isStarting true until the event bus listens
     */
    public static void mark(Vertx vertx, Supplier<Optional<?>> node, BooleanSupplier isStarting) {
        marks(vertx).put(KEY, new Mark(node, isStarting));
    }

    /** {@return whether {@code buildClustered()} is still under way, so that the application does not have the instance} */
    public static boolean isStarting(Vertx vertx) {
        Mark mark = marks(vertx).get(KEY);
        return mark != null && mark.isStarting().getAsBoolean();
    }

    /** {@return whether the instance is clustered by this library's cluster manager} */
    public static boolean isIn(Vertx vertx) {
        return marks(vertx).containsKey(KEY);
    }

    /**
     * {@return the node of this library's cluster manager; empty if there is none, or if it has not joined or has left}
     *
     * @param type {@code GossipNode}, on which this layer must not depend
     */
    public static <T> Optional<T> node(Vertx vertx, Class<T> type) {
        Mark mark = marks(vertx).get(KEY);
        return mark == null ? Optional.empty() : mark.node().get().map(type::cast);
    }

    private static LocalMap<String, Mark> marks(Vertx vertx) {
        return vertx.sharedData().getLocalMap(ClusteredVertxMarker.class.getName());
    }
}
