/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.vertx.core.Future;

/** Tells a starting cluster manager when the Raft group no longer waits for it. Consistent data attaches it to the node. */
public interface VoterReadiness {
    /** The key of a cluster manager that has not been ready yet. */
    String HELD_KEY = "gossip:held";

    /**
     * Returns a future that completes when this member has replaced a missing voter, or when the group lacks none, has no
     * quorum or does not exist. It has no time limit, and is complete at once on a member whose stored group has neither a leader nor an election. Thread-safe.
     *
     * @param isPatient whether to wait also for a quorum that silent voters can restore, and for voters that are leaving
     */
    Future<Void> awaitVoters(boolean isPatient);
}
