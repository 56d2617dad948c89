/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of the Raft group as one member sees it.
 *
 * @param group the name of the group, or null if the member has not joined one yet
 * @param leader the leader, or null if it is unknown
 * @param voters the voters, according to Raft on a voter and according to gossip on other members
 * @param votes whether this member is a voter
 * @param otherGroup a rival group that works, which stops this member's operations; normally null
 * @param refused the number of operations that were rejected or got no response
 * @param trouble why operations cannot succeed now, or null if they can
 */
public record LocalRaftGroupView(
        @Nullable String group,
        @Nullable String leader,
        List<String> voters,
        boolean votes,
        @Nullable String otherGroup,
        long refused,
        @Nullable String trouble) {}
