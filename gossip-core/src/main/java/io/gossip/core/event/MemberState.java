/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.event;

/** The liveness of a member as the local node sees it: live, dead or left. */
public enum MemberState {
    /** The member's heartbeats arrive as expected. The local node is always live. */
    LIVE,
    /**
     * The member's heartbeats have stopped, too few of them have arrived yet, or a live member with the same node id
     * has superseded it.
     */
    DEAD,
    /** The member announced its graceful leave. */
    LEFT
}
