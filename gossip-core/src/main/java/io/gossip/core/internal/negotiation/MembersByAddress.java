/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.negotiation;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.membership.Member;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** One member for each address, as they were at one moment. Sorted arrays: a map takes five times the memory, each time it is made. */
final class MembersByAddress {
    private final GossipAddress[] addresses;
    private final Member[] members;

    /** Of two at one address, {@code decisive} says which one counts. */
    MembersByAddress(List<Member> all, BinaryOperator<Member> decisive) {
        Map<GossipAddress, Member> sorted = new TreeMap<>();
        for (Member member : all) {
            sorted.merge(member.identity().gossipAddress(), member, decisive);
        }
        addresses = sorted.keySet().toArray(new GossipAddress[0]);
        members = sorted.values().toArray(new Member[0]);
    }

    @Nullable
    Member get(GossipAddress address) {
        int at = Arrays.binarySearch(addresses, address);
        return at < 0 ? null : members[at];
    }

    int size() {
        return members.length;
    }
}
