/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import java.util.Locale;

/**
 * The conditions under which a new cluster manager is held, so that a rolling update stalls instead of losing data. A held data
 * member waits in {@code buildClustered()}, and logs why. A held lite member starts, but fails its readiness check. A member that
 * has been ready is never held, and liveness is not affected. Each value includes the one before it.
 *
 * @see GossipNodeOptions#setStartHold
 */
public enum StartHold {
    /** A member is ready as soon as it has joined, even without the data of the others. */
    OFF,

    /**
     * The default. Beside members that serve, a new member waits until it has their map entries and the voters of the Raft group
     * are complete, or those that a quorum in memory lacks have been silent for 35 s. Without any, it waits while a seed node uses another secret, or while DNS fails or several seed nodes are
     * silent, unless it reaches a majority of its seed nodes. The other waits have no limit. A member that meets nobody, and has one silent
     * seed address or only names without addresses, waits for 30 s. If a running cluster finds a new member whose names have no
     * addresses, it waits until they have some.
     *
     * <p>Beyond the loopback, a member with {@linkplain GossipNodeOptions#setExpectedMembers two or more expected members} also waits
     * for another data member while a seed address does not answer, or any sender has another secret or cluster id. Silent seed
     * nodes do not hold a member whose stored Raft group has a leader.
     */
    MEMBERS,

    /** Reaching a majority of the seed nodes does not end the hold, and names without addresses hold a member without a limit. */
    SEEDS,

    /** Every seed address without a member holds without a limit, even a closed port. A cluster starts only when all its seed nodes run. */
    STRICT;

    /** {@return the name of this level in settings and in JSON} */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
