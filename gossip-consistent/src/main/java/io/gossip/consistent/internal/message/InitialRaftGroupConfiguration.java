/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import java.util.List;

/**
 * The initial configuration of a Raft group.
 *
 * @param group the unique name of the group
 * @param members the names of the initial voters
 */
public record InitialRaftGroupConfiguration(String group, List<String> members) {
    public InitialRaftGroupConfiguration {
        members = List.copyOf(members);
    }

    /** {@return the initial voters as Raft endpoints} */
    public List<VoterId> voters() {
        return members.stream().map(member -> new VoterId(member, 0)).toList();
    }
}
