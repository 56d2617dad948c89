/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.eventbus.ClusterPicture;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Adds to a snapshot what publications do not carry: the current heartbeats and seed addresses. It copies no keys. Thread-safe. */
public final class SnapshotRefresh {
    private static volatile @Nullable BiFunction<ClusterPicture, ClusterAccess, ClusterPicture> function;

    private SnapshotRefresh() {}

    /** Registers the implementation, which is not API. Only {@link ClusterPicture} calls this method. */
    public static void install(BiFunction<ClusterPicture, ClusterAccess, ClusterPicture> value) {
        function = value;
    }

    /** {@return the latest snapshot of a node with the present values of its engine} */
    public static ClusterPicture of(ClusterPicture latest, ClusterAccess access) {
        return Objects.requireNonNull(function).apply(latest, access);
    }
}
