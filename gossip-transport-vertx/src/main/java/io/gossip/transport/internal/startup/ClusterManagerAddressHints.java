/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.startup;

import org.jspecify.annotations.Nullable;

/**
 * Hints from a cluster manager that affect which address its node selects.
 *
 * @param isClusterManager whether the node belongs to a cluster manager, which runs local discovery and logs the start itself
 * @param clusterHost the host in Vert.x's {@code EventBusOptions}; null if there is none
 */
public record ClusterManagerAddressHints(
        boolean isClusterManager, @Nullable String clusterHost) {
    /** A node that runs by itself. */
    public static final ClusterManagerAddressHints NONE = new ClusterManagerAddressHints(false, null);
}
