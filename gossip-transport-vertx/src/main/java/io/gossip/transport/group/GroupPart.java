/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.group;

import io.vertx.core.Future;

/**
 * A handle through which a node reads the status of the Raft group for consistent data, restarts it or leaves it.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public interface GroupPart {
    /** {@return the state of the group as this member sees it} */
    Future<GroupStatus> status();

    /**
     * Bootstraps a new group from this member, which all other members then join. An operator calls this method after
     * the quorum is permanently lost, or when the cluster has two groups. Never call it while the lost voters may still
     * be running. The latest acknowledged writes may be lost, and locks are released when their leases expire.
     *
     * @param allowEmpty whether to proceed if this member is not a voter and sees none, which discards all data
     * @return whether this member had maps and counters to continue from; otherwise they start empty. Fails with
     *     {@link IllegalStateException} if the group works or has been unavailable for less than 5 s, if this member
     *     has left, or if it has no data and either a live member has some or {@code allowEmpty} is false
     */
    Future<Boolean> restart(boolean allowEmpty);

    /**
     * Leaves the group: stops this member's singletons, releases its locks, and lets another member replace it as a
     * voter. Closing the node does the same. Idempotent.
     *
     * @return completes when the group has removed this member, has not responded for 3 s, or 25 s after the singletons
     *     have stopped
     */
    Future<Void> leave();
}
