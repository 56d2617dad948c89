/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;

/** Records that a Vert.x instance is clustered by this library, for modules that do not depend on the cluster manager. Thread-safe. */
public final class ClusteredVertxMarker {
    private static final String KEY = "present";

    private ClusteredVertxMarker() {}

    /** Records the cluster manager for the lifetime of the instance. */
    public static void mark(Vertx vertx) {
        marks(vertx).put(KEY, true);
    }

    /** {@return whether the instance is clustered by this library's cluster manager} */
    public static boolean isIn(Vertx vertx) {
        return marks(vertx).containsKey(KEY);
    }

    private static LocalMap<String, Boolean> marks(Vertx vertx) {
        return vertx.sharedData().getLocalMap(ClusteredVertxMarker.class.getName());
    }
}
