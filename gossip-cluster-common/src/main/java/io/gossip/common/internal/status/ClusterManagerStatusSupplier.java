/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus;

/**
 * The source of a cluster manager's status. The cluster manager attaches it to its node with
 * {@code NodeInternals.attach}, where {@link Health} finds it and adds the problems of the node. A node without a cluster
 * manager has none.
 */
@FunctionalInterface
public interface ClusterManagerStatusSupplier {
    /**
     * Returns a recent snapshot. May be called from any thread, and never blocks.
     *
     * @return the status, which is immutable
     */
    ClusterManagerStatus status();

    /** {@return the same as {@link #status}, except that the list of maps may be empty} Its cost does not depend on the maps. */
    default ClusterManagerStatus summary() {
        return status();
    }
}
