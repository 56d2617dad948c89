/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.microraft.RaftEndpoint;

/**
 * A member as a voter of a group. Each admission is another voter: one that was removed, knowing of it or not, must never be
 * taken for the same again.
 *
 * @param member its name
 * @param admission 0 for a founder
 */
public record Voter(String member, long admission) implements RaftEndpoint {
    @Override
    public Object getId() {
        return member + "#" + Long.toString(admission, Character.MAX_RADIX);
    }
}
