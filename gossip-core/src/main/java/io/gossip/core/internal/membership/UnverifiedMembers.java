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
 * The members that only strangers told us of: how many there may be, and which of them we pass on.
 *
 * <p>Inventing identities costs an attacker nothing. Bounds keep that from mattering: at most a quarter of the member
 * list is open to strangers; one address holds few unproven identities; and none is passed on before it is live. Who is
 * live by its own voice is a stranger no longer. Of those that are live by hearsay alone, at most
 * {@value #SHARED_WITH_RUST_PEERS} are passed on within a dead node grace period while Rust peers may be members,
 * because peers remember them so long, and a reference node dies when its own digest outgrows a datagram. Were they
 * passed on before they are live, our peers would take them in on our word, name them back to us, and so prove them.
 *
 * <p>How many come in a given time is not limited: a cluster that starts anew looks like an attack.
 */
public final class UnverifiedMembers {
    private static final int SHARED_WITH_RUST_PEERS = 256;
    private static final int PER_ADDRESS = 8;

    private final List<Member> members = new ArrayList<>();
    private final Map<GossipAddress, List<Member>> perAddress = new HashMap<>();
    private final Supplier<GossipConfig> config;
    private int shares;
    private long periodStartNanos;

    public UnverifiedMembers(Supplier<GossipConfig> config) {
        this.config = config;
    }

    /** Who is beyond a capacity that was lowered stays until it goes by itself. */
    private int capacity() {
        return Math.max(1, config.get().maxMembers() / 4);
    }

    private int sharesPerPeriod() {
        return config.get().profile() == Profile.INTEROP ? Math.min(SHARED_WITH_RUST_PEERS, capacity()) : capacity();
    }

    public boolean isFull() {
        return members.size() >= capacity();
    }

    public boolean hasRoomAt(GossipAddress address) {
        return at(address).size() < PER_ADDRESS;
    }

    /** The strangers that advertise an address; not to be kept. */
    List<Member> at(GossipAddress address) {
        return perAddress.getOrDefault(address, List.of());
    }

    public void add(Member member) {
        member.moveToUnverifiedPosition(members.size());
        members.add(member);
        perAddress
                .computeIfAbsent(member.identity().gossipAddress(), a -> new ArrayList<>(1))
                .add(member);
    }

    /** Whether one more stranger that is live by hearsay may be passed on; counts it if so. */
    public boolean takeShare(long nowNanos) {
        if (shares == 0
                || nowNanos - periodStartNanos >= config.get().deadNodeGrace().toNanos()) {
            periodStartNanos = nowNanos;
            shares = 0;
        }
        if (shares >= sharesPerPeriod()) {
            return false;
        }
        shares++;
        return true;
    }

    /** Forgets a stranger, because it was removed or is one no longer. */
    public void remove(Member member) {
        if (member.unverifiedPosition() < 0) {
            return;
        }
        Member last = members.remove(members.size() - 1);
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

    /** A stranger that may be dropped to make room: a random one that is not live; null if a few tries find none. */
    public @Nullable Member pickForEviction(RandomGenerator random) {
        for (int tries = 0; tries < 8 && !members.isEmpty(); tries++) {
            Member candidate = members.get(random.nextInt(members.size()));
            if (!candidate.isLive()) {
                return candidate;
            }
        }
        return null;
    }
}
