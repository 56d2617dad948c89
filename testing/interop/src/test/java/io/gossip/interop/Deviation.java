/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

/** Where this project means to differ from the reference. Any other difference is a bug, here or there. */
enum Deviation {
    STRANGERS("whoever is neither live nor a seed node speaks only for itself"),
    HEARSAY_IS_PACED("a heartbeat heard from others is passed on no faster than its member beats"),
    OWN_STATE("nobody but its owner writes a state"),
    NOT_TOLD_ABOUT_ITSELF("a delta holds nothing about the member that it is sent to"),
    RETIRED("while a newer generation lives, the older one counts as dead and is in no delta"),
    HIDDEN_A_ROUND_LATER("who is scheduled for deletion is decided at the end of a round"),
    ASKS_AGAIN("an answer that brought news and shows more is followed by another SYN at once"),
    MISSED_DELETIONS("in the middle of a reset, who has collected less is not listened to"),
    BARE_NODE_OPERATION("a node operation with nothing behind it empties no state"),
    HEARTBEAT_SURVIVES_RESET("a reset forgets keys, not the heartbeat"),
    DELETED_STAYS_DELETED("deleteAfterTtl does not bring a deleted key back"),
    DELETED_ONCE("delete does nothing to a tombstone"),
    COLLECTED_NOW_AND_THEN("own tombstones are collected at most once per grace period, not in every round"),
    DEAD_LAST("members that were live and are dead come last in a delta"),
    TOMBSTONE_WITHOUT_VALUE("a tombstone has no value, whatever was sent with it");

    private final String what;

    Deviation(String what) {
        this.what = what;
    }

    @Override
    public String toString() {
        return name() + ": " + what;
    }
}
