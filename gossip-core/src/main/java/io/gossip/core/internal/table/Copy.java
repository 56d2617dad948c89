/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

/** How much of a member's keys this node has. The engine's {@code KeyTransfer} decides it, and each reader decides how long to wait. */
public enum Copy {
    /** No key has arrived, no digest has shown one, and the member has not had time to respond. */
    UNASKED,
    /** No key has arrived, and the member has responded to none of several requests. */
    UNANSWERED,
    /** The first transfer has not reached the version that digests show, or the end of the initial keys. */
    FILLING,
    /** The first transfer is unfinished and has had a reset, so the member is old enough to have collected a tombstone. */
    FILLING_AFTER_RESET,
    /** A reset or an eviction has emptied the copy, and its keys may still be on their way. */
    REFILLING,
    /** The keys were dropped to save memory, and do not arrive until the member is live. */
    EVICTED,
    /** The state limit has cut the copy short, so it may never advance. */
    TRUNCATED,
    /** The copy has reached the version that digests showed. The member may have no keys, or have written more since. */
    WHOLE;

    /** {@return whether there is evidence that keys of a new member are missing} */
    public boolean lacksFirstKeys() {
        return this == UNANSWERED || this == FILLING || this == FILLING_AFTER_RESET;
    }

    /** {@return whether keys are arriving after the copy was emptied} */
    public boolean isRefilling() {
        return this == FILLING_AFTER_RESET || this == REFILLING;
    }

    /** {@return whether a key that is missing counts as deleted} */
    public boolean isSettled() {
        return this == WHOLE || this == TRUNCATED;
    }
}
