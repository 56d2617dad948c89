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

    /**
     * Returns whether a state is sent as if its older tombstones had been collected, so that their real collection cannot
     * restart a long transfer. Its node deltas then omit the tombstones up to the last GC version that they state. The
     * default is {@code false}.
     */
    default boolean collectsAhead(NodeState node) {
        return false;
    }

    /**
     * Returns the unsigned last GC version with which the transfer of a state begins, if it {@linkplain #collectsAhead is
     * collected ahead}. It must be the state's own, which is the default, or a result of {@link NodeState#lastGcVersionAfter}.
     */
    default long resetVersion(NodeState node) {
        return node.lastGcVersion();
    }
}
