/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus.Problem;
import java.util.Optional;

/** Tells whether the consistent data is full. The directory of a node that has joined the Raft group implements it. Thread-safe. */
public interface ConsistentCapacity {
    /** {@return the problem of a full state, as of at most two seconds ago} It does not involve the node's event loop. */
    Optional<Problem> problem();
}
