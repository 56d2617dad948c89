/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.state.NodeState;

/** Selects the members and keys that a delta may carry, and the priority of each member. */
public interface DeltaPolicy {
    /** The priority class of a member in a delta. */
    enum Standing {
        /** The member is ranked by how far the peer is behind. Members that are sent from version 0 come first. */
        NORMAL,
        /** The member is sent after all {@link #NORMAL} members. */
        LAST,
        /** The member is not sent. */
        EXCLUDED
    }

    /**
     * Returns the priority class of a member. It is called only for members that the delta could include.
     *
     * @param node the member's state
     */
    Standing standingOf(NodeState node);

    /**
     * Returns whether a key must be omitted from deltas. The peer's max version still advances past the key's version.
     */
    boolean withholds(String key);
}
