/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

/** The result of a write. */
public enum WriteReplicationOutcome {
    /** A majority has the write, and no other member can read without it. */
    REPLICATED,
    /** This member has the write, but no majority acknowledged it in time. It may still spread. */
    TIMED_OUT,
    /** This member has the write, but another member had no capacity for it. */
    REJECTED_BY_PEER
}
