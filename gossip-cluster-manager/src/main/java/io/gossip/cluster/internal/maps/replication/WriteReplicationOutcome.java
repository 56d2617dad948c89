/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

/** The result of a write. */
public enum WriteReplicationOutcome {
    /** Every member that is not lagging has the write. */
    REPLICATED,
    /** This member has the write, but no other member acknowledged it in time. It may still spread. */
    TIMED_OUT,
    /** This member has the write, but another member had no capacity for it. */
    REJECTED_BY_PEER
}
