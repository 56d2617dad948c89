/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

/** The intentional differences between this library and chitchat. Any other difference is a bug in one of them. */
enum Deviation {
    UNVERIFIED_SENDERS("a sender that is neither live nor a seed node is trusted only about itself"),
    RELAYED_HEARTBEAT_RATE_LIMIT("a relayed heartbeat advances no faster than its member could increment it"),
    OWN_STATE("a member's own state cannot be written by others"),
    DELTA_OMITS_RECIPIENT("a delta omits the state of its recipient"),
    SUPERSEDED_GENERATION("while a newer generation is live, the older one is dead and is omitted from deltas"),
    HIDDEN_A_ROUND_LATER("members are scheduled for deletion at the end of a round"),
    FOLLOW_UP_SYN("a response to a probe, or one that brought updates and shows that more exist, triggers another SYN"),
    PROBE("a SYN to an address that has no live member and is no seed node lists nobody"),
    FOREIGN_CLUSTER("a node at an inherited address is ignored unless it is a seed node or names a known member"),
    MISSED_DELETIONS("during a reset, deltas from peers with a lower GC version are ignored"),
    CONTINUED_RESET(
            "a delta for a peer in the middle of a reset states the peer's GC version, if the sender has reached it"),
    COLLECTED_AHEAD("the transfer of a Java member's large state omits tombstones that are half a grace period old"),
    BARE_NODE_OPERATION("a node operation without further operations does not reset a state"),
    HEARTBEAT_SURVIVES_RESET("a reset discards the keys but keeps the heartbeat"),
    DELETED_STAYS_DELETED("deleteAfterTtl does not bring a deleted key back"),
    DELETED_ONCE("delete does nothing to a tombstone"),
    BATCHED_TOMBSTONE_GC("own tombstones are collected at most once per grace period, not in every round"),
    DEAD_LAST("members that were live and are dead come last in a delta"),
    TOMBSTONE_WITHOUT_VALUE("a tombstone has no value, whatever was sent with it");

    private final String description;

    Deviation(String description) {
        this.description = description;
    }

    @Override
    public String toString() {
        return name() + ": " + description;
    }
}
