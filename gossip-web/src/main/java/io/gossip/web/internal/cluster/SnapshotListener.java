/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;

/** Is told what happens to the picture that {@link SnapshotTracker} has, on its context. */
public interface SnapshotListener {
    /**
     * There is a picture that does not follow from the one before: the first one, or that of another snapshot.
     *
     * @param picture the latest
     */
    void started(ClusterPicture picture);

    /** A publication was applied. */
    default void changed(ClusterPublication publication) {}

    /** The node was found to have another protocol version or other seed nodes, of which no publication tells. */
    default void settled() {}

    /**
     * There is no node any longer.
     *
     * @param reason for people
     */
    default void lost(String reason) {}
}
