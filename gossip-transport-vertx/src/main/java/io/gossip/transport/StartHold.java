/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import java.util.Locale;

/**
 * The conditions under which a new cluster manager is held: it fails its readiness check, so that a rolling update stalls
 * instead of losing data. A member that has been ready is never held, and liveness is not affected. Each level includes the
 * one before it. Later releases may add levels.
 *
 * @see GossipNodeOptions#setStartHold
 */
public enum StartHold {
    /** A member is ready as soon as it has joined. */
    OFF,

    /**
     * Beside members that serve, a new member is held until it has their map entries and the voters of the Raft group are
     * complete. The hold ends five minutes after the outage began. The only running members are never held.
     */
    MEMBERS,

    /**
     * A member that meets no serving member is also held while its seed nodes are silent, and bootstraps no Raft group
     * meanwhile. The limit is five minutes if one name lists several silent addresses, and otherwise 30 s. Seed addresses
     * that no longer exist therefore delay a start of all members. {@link GossipNodeOptions#setHoldIsolated} lifts the limit
     * for a wrong secret.
     */
    SEEDS,

    /**
     * The hold has no time limit, counts every seed address without a member, and also delays {@code buildClustered()}.
     * A cluster starts only when all its seed nodes run.
     */
    STRICT;

    /** {@return the name of this level in settings and in JSON} */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
