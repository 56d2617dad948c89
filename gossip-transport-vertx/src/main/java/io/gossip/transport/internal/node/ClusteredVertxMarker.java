/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.gossip.transport.GossipNode;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.Optional;
import java.util.function.Supplier;

/** Records that a Vert.x instance is clustered by this library, for modules that do not depend on the cluster manager. Thread-safe. */
public final class ClusteredVertxMarker {
    /** What to do if an instance should be clustered by this library, but is not. */
    public static final String ADVICE = "Start the application with the launcher's option -cluster and no other cluster"
            + " manager on the class path, or create the instance with"
            + " Vertx.builder().withClusterManager(new GossipClusterManager()).buildClustered()";

    private static final String KEY = "present";

    private record Mark(Supplier<Optional<GossipNode>> node) implements Shareable {}

    private ClusteredVertxMarker() {}

    /** Records the cluster manager for the lifetime of the instance. {@code node} is empty unless it has joined. */
    public static void mark(Vertx vertx, Supplier<Optional<GossipNode>> node) {
        marks(vertx).put(KEY, new Mark(node));
    }

    /** {@return whether the instance is clustered by this library's cluster manager} */
    public static boolean isIn(Vertx vertx) {
        return marks(vertx).containsKey(KEY);
    }

    /** {@return the node of this library's cluster manager; empty if there is none, or if it has not joined or has left} */
    public static Optional<GossipNode> node(Vertx vertx) {
        return Optional.ofNullable(marks(vertx).get(KEY))
                .flatMap(mark -> mark.node().get());
    }

    private static LocalMap<String, Mark> marks(Vertx vertx) {
        return vertx.sharedData().getLocalMap(ClusteredVertxMarker.class.getName());
    }
}
