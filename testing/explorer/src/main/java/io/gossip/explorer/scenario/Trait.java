/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.scenario;

import java.time.Duration;

/** The ways in which a scenario can differ from default settings and the basic workload. */
public enum Trait {
    /**
     * The cluster is run as the guides say. Clients call only members that pass readiness. A stop or a
     * crash waits until all members pass it, and is skipped while fewer than the initial number run. A fault or a crash waits until the
     * previous one is over. The run enforces this, so a scenario stays ordinary when steps are removed.
     */
    ORDINARY,
    /** No further data member starts before the first bootstrap, because the manual warns that too many of them can form two groups. */
    LATE_SPARES,
    /**
     * If the cluster does not recover although its voters are back at their addresses, the operator restarts the members in turn
     * instead of the Raft group. Half of the other runs end with a crash of most voters and such a restart.
     */
    ROLLING_REPAIR,

    /** Clients use all kinds of operation, at a rate that follows the events. */
    FULL_WORKLOAD,
    /** Members share a secret. Keys and nonces stay random, so the traces of two runs differ. */
    SECRET,
    /** Members are spread over three zones. */
    ZONES,
    /** A member keeps its node id when it restarts. */
    FIXED_IDS,
    /** {@code lock-lease} has its smallest value. */
    SHORT_LEASE,
    /** No datagram needs IP fragments. */
    SMALL_DATAGRAMS,
    /** Members prefer different versions of the gossip protocol. */
    MIXED_PROTOCOLS,
    /** Each gossip round contacts only two members, and eager pushes are batched. */
    SPARSE_GOSSIP,
    /** Only missing heartbeats reveal a crash. */
    NO_LIFE_LINE,
    /** The limits of both kinds of map are a few MiB, and differ among the members. */
    SMALL_LIMITS,
    /** Members have a {@code consistent-data-dir}, which follows them to new hosts. */
    DISKS,
    /** The initial members run before the first step, with large indexes, terms and versions, and full tables of former members and writers. */
    OLD,
    /** Members bridge no hiccup: nothing waits, a pause counts as a death, and a voter that stops does not keep its vote. */
    NO_TOLERANCE,
    /** Neither operations nor messages wait during a hiccup. With {@link #NO_TOLERANCE}, every second process has these settings. */
    NO_WAITS,
    /** With one of those two: every second process that starts has the default settings, as during a rolling update or its rollback. */
    MIXED_TOLERANCE,
    /** {@code tombstone-grace-period} is so short that many faults outlast it, and make members fetch each other's keys again. */
    SHORT_TOMBSTONES,
    /** {@code quorum-recovery=available}, which may lose data. */
    AVAILABLE_RECOVERY,
    /** Processes run the gossip and web verticles, their readers and a service, instead of the clients of the cluster manager. */
    VERTICLES,
    /** With {@link #VERTICLES}: Vert.x is not clustered, and the verticle starts the node. */
    NO_MANAGER;

    /** The lease of {@link #SHORT_LEASE}. */
    public static final Duration SHORTEST_LEASE = Duration.ofSeconds(3);
}
