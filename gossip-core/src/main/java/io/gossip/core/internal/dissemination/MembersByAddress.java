/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.membership.TrackedMember;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from each address to one member. It uses sorted arrays, because a map takes five times the memory.
 */
final class MembersByAddress {
    private final GossipAddress[] addresses;
    private final TrackedMember[] members;

    /** Creates the map. {@code decisive} chooses between two members at one address. */
    MembersByAddress(List<TrackedMember> all, BinaryOperator<TrackedMember> decisive) {
        Map<GossipAddress, TrackedMember> sorted = new TreeMap<>();
        for (TrackedMember member : all) {
            sorted.merge(member.identity().gossipAddress(), member, decisive);
        }
        addresses = sorted.keySet().toArray(new GossipAddress[0]);
        members = sorted.values().toArray(new TrackedMember[0]);
    }

    @Nullable
    TrackedMember get(GossipAddress address) {
        int at = Arrays.binarySearch(addresses, address);
        return at < 0 ? null : members[at];
    }

    int size() {
        return members.length;
    }
}
