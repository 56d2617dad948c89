/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import org.jspecify.annotations.Nullable;

/**
 * The path that Raft messages take to a member, either direct or through a relay.
 *
 * @param member the destination
 * @param relay the member that forwards messages in both directions, or null for the direct connection
 */
public record RaftMessageRoute(String member, @Nullable String relay) {
    public static RaftMessageRoute direct(String member) {
        return new RaftMessageRoute(member, null);
    }
}
