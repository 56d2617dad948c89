/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

/**
 * The events that an engine counts from its start. {@link EngineStats#count} returns their totals. Later releases may
 * add constants, so a {@code switch} over them needs a {@code default}.
 */
public enum EngineCounter {
    /** The SYNs with a different cluster id, and the BadCluster responses received. */
    BAD_CLUSTERS,
    /**
     * The identities that were not admitted because of the member limit, or of the rate at which unverified members
     * may replace each other.
     */
    MEMBERS_CAPPED,
    /** The key-values sent. */
    DELTA_ENTRIES_SENT,
    /** The key-values stored from deltas. */
    DELTA_ENTRIES_APPLIED,
    /** The key-values in rejected node deltas. */
    DELTA_ENTRIES_REJECTED,
    /** The node deltas that could not be applied. */
    NODE_DELTAS_REJECTED,
    /**
     * The node deltas that were about this node or an unknown or evicted member, exceeded the capacity of an
     * unverified member, or came from a source that may not update the member.
     */
    NODE_DELTAS_IGNORED,
    /** The node deltas that were not stored in full because of the state limit. */
    STATE_CAPPED,
    /**
     * The times that the keys of a member that was not live were dropped, or not fetched, because of the state limit.
     */
    EVICTIONS,
    /** The copies that were discarded before a delta was applied. */
    RESETS,
    /** The messages sent with a partial digest. */
    DIGESTS_PARTIAL,
    /** The responses that the reply limit truncated or suppressed. */
    REPLIES_LIMITED,
    /** The heartbeats that rose implausibly far and were not accepted immediately. */
    HEARTBEAT_JUMPS,
    /** The implausible claims about this node's own state. */
    IMPLAUSIBLE_CLAIMS,
    /** The times that an identity was rejected because its node id exceeds 1,024 bytes. */
    OVERSIZED_NODE_IDS,
    /** The times that this node moved its versions past those that peers held. */
    RENUMBERINGS,
    /** The key-values that were not relayed because they would stop Rust members. */
    HARMFUL_KEYS_HELD,
    /** The notices that the rate limit suppressed. */
    NOTICES_WITHHELD
}
