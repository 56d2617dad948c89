/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.internal.heartbeat.HeartbeatForwardingRiseLimiter;
import io.gossip.core.internal.heartbeat.HeartbeatValidator;
import io.gossip.core.internal.heartbeat.HeartbeatValidator.Verdict;
import io.gossip.core.state.ClusterState;
import java.util.List;

/**
 * The accepted and the relayed heartbeat of each member, by slot. The relayed one is stored in the cluster state.
 *
 * <p>Without authentication, the relayed heartbeat follows the accepted one and may lag behind it. With authentication,
 * they are equal: most increases go only into the cluster state, and the validator {@linkplain #resume catches up} when
 * it is needed.
 */
public final class ValidatedHeartbeatTable {

    private final ClusterState cluster;
    private final HeartbeatValidator accepted;
    private final HeartbeatForwardingRiseLimiter riseLimiter = new HeartbeatForwardingRiseLimiter();
    private boolean isAuthenticated;

    /** The heartbeat rate to assume for a member whose own rate is not known yet. */
    private int usualPerSecond;

    ValidatedHeartbeatTable(ClusterState cluster, GossipConfig config) {
        this.cluster = cluster;
        this.accepted = new HeartbeatValidator(config.detector().phiThreshold());
        this.isAuthenticated = config.authenticated();
        this.usualPerSecond = usualPerSecond(config);
    }

    // One increment per round and one per message. In a handshake, one side receives one message and the other two.
    private static int usualPerSecond(GossipConfig config) {
        double roundsPerSecond = 1e9 / config.gossipInterval().toNanos();
        return (int) Math.clamp((1 + 3 * config.fanout()) * roundsPerSecond, 1, 1_000_000);
    }

    void reconfigure(GossipConfig wanted, List<TrackedMember> all, long nowNanos) {
        accepted.reconfigure(wanted.detector().phiThreshold());
        usualPerSecond = usualPerSecond(wanted);
        if (wanted.authenticated() != isAuthenticated) {
            all.forEach(member -> synchronize(member.slot(), nowNanos));
            isAuthenticated = wanted.authenticated();
        }
    }

    private void synchronize(int slot, long nowNanos) {
        resume(slot, nowNanos);
        restartRelay(slot, accepted.accepted(slot));
    }

    /** Initializes the slot of a new member. */
    void start(int slot, long heartbeat) {
        accepted.start(slot, heartbeat);
        restartRelay(slot, heartbeat);
    }

    private void restartRelay(int slot, long heartbeat) {
        riseLimiter.start(slot);
        cluster.heartbeat(slot, heartbeat);
    }

    /** Returns the accepted heartbeat, unsigned. */
    public long accepted(int slot) {
        return isAuthenticated ? cluster.heartbeat(slot) : accepted.accepted(slot);
    }

    /** Updates the validator. It must be called before {@link #isAccepted} and {@link #observe}. */
    public void resume(int slot, long nowNanos) {
        if (isAuthenticated) {
            accepted.resume(slot, cluster.heartbeat(slot), nowNanos);
        }
    }

    /** See {@link HeartbeatValidator#isAccepted}. */
    public boolean isAccepted(int slot, long heartbeat) {
        return accepted.isAccepted(slot, heartbeat);
    }

    /** See {@link HeartbeatValidator#mayMatter}. */
    boolean mayMatter(int slot, long heartbeat, double phi) {
        return accepted.mayMatter(slot, heartbeat, phi);
    }

    /** Validates a heartbeat with {@link HeartbeatValidator#observe}, and updates the relayed one. */
    public Verdict observe(int slot, long heartbeat, boolean isDirect, double phi, long nowNanos) {
        Verdict verdict = accepted.observe(slot, heartbeat, isDirect, phi, nowNanos);
        if (isAuthenticated) {
            cluster.heartbeat(slot, accepted.accepted(slot));
        } else if (verdict.startsNewSequence()) {
            restartRelay(slot, accepted.accepted(slot));
        } else if (isDirect) {
            cluster.heartbeat(slot, riseLimiter.afterDirect(slot, cluster.heartbeat(slot), heartbeat, nowNanos));
        } else if (verdict.isSignOfLife()) {
            relay(slot, accepted.accepted(slot), nowNanos);
        }
        return verdict;
    }

    /** See {@link HeartbeatValidator#tryAcceptSmallRise}; the caller must then {@linkplain #relay relay} an accepted heartbeat. */
    boolean tryAcceptSmallRise(int slot, long heartbeat, long nowNanos) {
        return accepted.tryAcceptSmallRise(slot, heartbeat, nowNanos);
    }

    /**
     * Raises the relayed heartbeat of a member that is not live to one that a peer relays, if that is not above the accepted one.
     * After a member's end, no increase closes that gap, and each new node would take the two values for a heartbeat increase. Steps
     * would look like one too, so this waits until the limiter allows the whole increase.
     */
    public void catchUp(int slot, long heartbeat, long nowNanos) {
        long gap = heartbeat - cluster.heartbeat(slot);
        if (Long.compareUnsigned(heartbeat, cluster.heartbeat(slot)) > 0
                && Long.compareUnsigned(heartbeat, accepted(slot)) <= 0
                && Long.compareUnsigned(gap, Math.max(0, riseLimiter.available(slot, usualPerSecond, nowNanos))) <= 0) {
            relay(slot, heartbeat, nowNanos);
        }
    }

    /**
     * Moves the relayed heartbeat towards an accepted one in steps, because Rust members cannot recover from a forged
     * value.
     */
    void relay(int slot, long heartbeat, long nowNanos) {
        cluster.heartbeat(
                slot, riseLimiter.afterRelayed(slot, cluster.heartbeat(slot), heartbeat, usualPerSecond, nowNanos));
    }
}
