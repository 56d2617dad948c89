/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Profile;
import java.util.function.Supplier;

/**
 * Limits how many unverified members this node starts to relay per dead node grace period.
 *
 * <p>No unverified member is relayed before it is live, because peers would admit it on this node's word, list it in
 * their digests, and so verify it. A member that only relayed heartbeats have made live also needs a permit. Each period
 * has as many permits as the {@link UnverifiedMemberSet} has capacity.
 *
 * <p>While Rust members are allowed, a period has at most {@value #MAX_RELAYED_WITH_RUST_PEERS} permits. Peers keep
 * relayed members for that long, and a chitchat node fails when its digest outgrows a datagram.
 */
final class UnverifiedMemberRelayLimiter {
    private static final int MAX_RELAYED_WITH_RUST_PEERS = 256;

    private final Supplier<GossipConfig> config;
    private int permits;
    private long periodStartNanos;

    UnverifiedMemberRelayLimiter(Supplier<GossipConfig> config) {
        this.config = config;
    }

    /** Returns whether one more unverified live member may be relayed, and if so counts it. */
    boolean tryTakePermit(long nowNanos) {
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

    private int permitsPerPeriod() {
        int capacity = UnverifiedMemberSet.capacity(config.get());
        return config.get().profile() == Profile.INTEROP ? Math.min(MAX_RELAYED_WITH_RUST_PEERS, capacity) : capacity;
    }
}
