/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus;
import io.vertx.core.Future;
import java.util.List;

/**
 * What a node's cluster manager offers to the other modules. {@link Ports} has it. The defaults are those of a manager without a bus or
 * data. Except for {@link #afterVote}, the methods may be called on any thread, and do not involve the node's event loop.
 */
public interface ManagerPort {
    /** The key of a cluster manager that has not been ready yet. */
    String HELD_KEY = "gossip:held";

    /** {@return a recent snapshot} {@link Health} adds the problems of the node. */
    ClusterManagerStatus status();

    /** {@return the same as {@link #status}, except that the list of maps may be empty} Its cost does not depend on the maps. */
    default ClusterManagerStatus summary() {
        return status();
    }

    default BusUsage busUsage() {
        return BusUsage.NONE;
    }

    /** {@return the Vert.x node ids of the members on the bus that are worth waiting for, including this one} It omits silent ones. */
    default List<String> reachable() {
        return List.of();
    }

    /**
     * Runs the part of a departure that follows the wait with the Raft vote, on the context of the node. A replica that nobody has
     * relieved runs until this part has ended, so that a late heir of the maps gets the consistent data too.
     *
     * @param waitedMillis the part of the departure's time limit that the vote has used
     */
    default Future<Void> afterVote(long waitedMillis) {
        return Future.succeededFuture();
    }
}
