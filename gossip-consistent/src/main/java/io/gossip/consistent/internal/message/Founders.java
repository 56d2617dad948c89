/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import java.util.List;

/**
 * With whom a group began.
 *
 * @param group its name, which no other has
 * @param members the first voters
 */
public record Founders(String group, List<String> members) {
    public Founders {
        members = List.copyOf(members);
    }

    /** {@return the first voters} */
    public List<Voter> voters() {
        return members.stream().map(member -> new Voter(member, 0)).toList();
    }
}
