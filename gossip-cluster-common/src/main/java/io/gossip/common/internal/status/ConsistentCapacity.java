/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.common.status.ConsistentDirectory;
import io.vertx.core.Future;
import java.util.Optional;

/** Tells how full the consistent data is. The directory of a node that has joined the Raft group implements it. Thread-safe. */
public interface ConsistentCapacity {
    /** {@return the problem of a full state, as of at most two seconds ago} It does not involve the node's event loop. */
    Optional<Problem> problem();

    /** {@return a summary whose bytes omit the counters at 0 that are dropped when their room is needed} */
    Future<ConsistentDirectory.Summary> usage();
}
