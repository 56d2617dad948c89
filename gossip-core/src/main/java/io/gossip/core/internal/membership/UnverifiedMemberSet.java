/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The bounded set of members that only unverified senders have reported.
 *
 * <p>Inventing identities costs an attacker nothing, so they are bounded. Unverified members may take at most a quarter
 * of the member list, and one address may hold only a few. A member that direct heartbeats have made live is
 * verified. Until then, {@link UnverifiedMemberRelayLimiter} limits relaying it.
 *
 * <p>The arrival rate is not limited, because a restarting cluster looks like an attack.
 */
final class UnverifiedMemberSet {
    private static final int MAX_PER_ADDRESS = 8;

    private final List<TrackedMember> members = new ArrayList<>();
    private final Map<GossipAddress, List<TrackedMember>> perAddress = new HashMap<>();
    private final Supplier<GossipConfig> config;

    UnverifiedMemberSet(Supplier<GossipConfig> config) {
        this.config = config;
    }

    /** Returns the capacity. Members beyond a lowered capacity stay until they are removed for other reasons. */
    static int capacity(GossipConfig config) {
        return Math.max(1, config.maxMembers() / 4);
    }

    boolean isFull() {
        return members.size() >= capacity(config.get());
    }

    boolean hasRoomAt(GossipAddress address) {
        return at(address).size() < MAX_PER_ADDRESS;
    }

    /** Returns the unverified members that advertise an address. Do not keep the list. */
    List<TrackedMember> at(GossipAddress address) {
        return perAddress.getOrDefault(address, List.of());
    }

    void add(TrackedMember member) {
        member.moveToUnverifiedPosition(members.size());
        members.add(member);
        perAddress
                .computeIfAbsent(member.identity().gossipAddress(), a -> new ArrayList<>(1))
                .add(member);
    }

    /** Forgets a member that was removed or verified. */
    void remove(TrackedMember member) {
        if (member.unverifiedPosition() < 0) {
            return;
        }
        TrackedMember last = members.removeLast();
        if (last != member) {
            members.set(member.unverifiedPosition(), last);
            last.moveToUnverifiedPosition(member.unverifiedPosition());
        }
        member.moveToUnverifiedPosition(-1);
        perAddress.computeIfPresent(member.identity().gossipAddress(), (address, there) -> {
            there.remove(member);
            return there.isEmpty() ? null : there;
        });
    }

    /** Returns a random unverified member that is not live, or null if a few attempts find none. */
    @Nullable
    TrackedMember pickForEviction(RandomGenerator random) {
        for (int tries = 0; tries < 8 && !members.isEmpty(); tries++) {
            TrackedMember candidate = members.get(random.nextInt(members.size()));
            if (!candidate.isLive()) {
                return candidate;
            }
        }
        return null;
    }
}
