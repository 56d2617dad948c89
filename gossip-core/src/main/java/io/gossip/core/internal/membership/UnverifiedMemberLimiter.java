/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Profile;
import io.gossip.core.identity.GossipAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The members that only unverified senders have reported, with limits on their number and on relaying them.
 *
 * <p>Inventing identities costs an attacker nothing, so they are bounded. Unverified members may take at most a quarter
 * of the member list, and one address may hold only a few. None is relayed before it is live, because peers would admit
 * it on this node's word, list it in their digests, and so verify it. A member that direct heartbeats have made live is
 * verified.
 *
 * <p>While Rust members are allowed, at most {@value #MAX_RELAYED_WITH_RUST_PEERS} members that only relayed heartbeats have
 * made live are relayed per dead node grace period. Peers keep them for that long, and a chitchat node fails when its
 * digest outgrows a datagram.
 *
 * <p>The arrival rate is not limited, because a restarting cluster looks like an attack.
 */
public final class UnverifiedMemberLimiter {
    private static final int MAX_RELAYED_WITH_RUST_PEERS = 256;
    private static final int MAX_PER_ADDRESS = 8;

    private final List<TrackedMember> members = new ArrayList<>();
    private final Map<GossipAddress, List<TrackedMember>> perAddress = new HashMap<>();
    private final Supplier<GossipConfig> config;
    private int permits;
    private long periodStartNanos;

    public UnverifiedMemberLimiter(Supplier<GossipConfig> config) {
        this.config = config;
    }

    /** Returns the capacity. Members beyond a lowered capacity stay until they are removed for other reasons. */
    private int capacity() {
        return Math.max(1, config.get().maxMembers() / 4);
    }

    private int permitsPerPeriod() {
        return config.get().profile() == Profile.INTEROP
                ? Math.min(MAX_RELAYED_WITH_RUST_PEERS, capacity())
                : capacity();
    }

    public boolean isFull() {
        return members.size() >= capacity();
    }

    public boolean hasRoomAt(GossipAddress address) {
        return at(address).size() < MAX_PER_ADDRESS;
    }

    /** Returns the unverified members that advertise an address. Do not keep the list. */
    List<TrackedMember> at(GossipAddress address) {
        return perAddress.getOrDefault(address, List.of());
    }

    public void add(TrackedMember member) {
        member.moveToUnverifiedPosition(members.size());
        members.add(member);
        perAddress
                .computeIfAbsent(member.identity().gossipAddress(), a -> new ArrayList<>(1))
                .add(member);
    }

    /** Returns whether one more unverified live member may be relayed, and if so counts it. */
    public boolean tryTakeRelayPermit(long nowNanos) {
        if (permits == 0
                || nowNanos - periodStartNanos >= config.get().deadNodeGrace().toNanos()) {
            periodStartNanos = nowNanos;
            permits = 0;
        }
        if (permits >= permitsPerPeriod()) {
            return false;
        }
        permits++;
        return true;
    }

    /** Forgets a member that was removed or verified. */
    public void remove(TrackedMember member) {
        if (member.unverifiedPosition() < 0) {
            return;
        }
        TrackedMember last = members.remove(members.size() - 1);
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
    public @Nullable TrackedMember pickForEviction(RandomGenerator random) {
        for (int tries = 0; tries < 8 && !members.isEmpty(); tries++) {
            TrackedMember candidate = members.get(random.nextInt(members.size()));
            if (!candidate.isLive()) {
                return candidate;
            }
        }
        return null;
    }
}
