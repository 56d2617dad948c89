/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;

/** Receives changes of the snapshot that a {@link LocalNodeViewTracker} holds. It is called on the tracker's context. */
public interface LocalNodeViewListener {
    /**
     * Called with a snapshot that does not continue the previous one: the first snapshot, or one after a reset.
     *
     * @param picture the latest snapshot
     */
    void onSnapshot(ClusterPicture picture);

    /** Called after a publication was applied to the snapshot. */
    default void onPublication(ClusterPublication publication) {}

    /** Called when the keys of members may have settled, which can make them ready without a publication. */
    default void onKeysSettled() {}

    /** Called when the node's protocol version or seed nodes have changed. No publication reports these. */
    default void onSettingsChanged() {}

    /**
     * Called when the node has stopped.
     *
     * @param reason a human-readable explanation
     */
    default void onNodeLost(String reason) {}
}
