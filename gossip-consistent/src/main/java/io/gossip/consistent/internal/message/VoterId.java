/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.microraft.RaftEndpoint;

/**
 * The identity of a member in Raft. A member gets a new ID each time it is added to the group, so that it is never
 * confused with an earlier replica that was removed, whether or not that replica knows of its removal.
 *
 * @param member the name of the member
 * @param admission distinguishes the IDs of one member; 0 for an initial voter
 */
public record VoterId(String member, long admission) implements RaftEndpoint {
    @Override
    public Object getId() {
        return member + "#" + Long.toString(admission, Character.MAX_RADIX);
    }
}
