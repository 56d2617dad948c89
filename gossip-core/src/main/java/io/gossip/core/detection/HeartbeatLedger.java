/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.detection;

import io.gossip.core.internal.heartbeat.HeartbeatValidator;

/**
 * Validates received heartbeats, and decides which one of each member to accept, by the rules of the engine. A member
 * is identified by its slot, a small number that is unique among the known members.
 *
 * <p><b>Threads:</b> confined to one thread.
 *
 * @deprecated The engine does not use this wrapper of its internal rules. Use {@link io.gossip.core.engine.Gossiper},
 *     and read accepted heartbeats from {@link io.gossip.core.engine.ClusterAccess#vitals()}.
 */
@Deprecated(since = "0.3.0")
public final class HeartbeatLedger {
    private final HeartbeatValidator heartbeats;

    /** The result of validating a heartbeat. */
    public enum Verdict {
        /** The first heartbeat. It is stored, but does not count as an arrival. */
        FIRST,
        /** Greater, and accepted. */
        RISE,
        /** Not greater. */
        OLD,
        /** Relayed and implausibly far ahead, so not accepted for now. */
        HELD,
        /** Greater, but relayed again after it was refuted, so not accepted. */
        DISOWNED,
        /** Far ahead, and accepted because it kept rising. */
        ADOPTED_JUMP,
        /** Lower, and accepted because it kept rising while the accepted one did not. */
        REFUTED,
        /** Like {@link #REFUTED}, but relayed for a member without a phi value. It does not count as an arrival. */
        OUTVOTED;

        /** {@return whether the failure detector should record an arrival} */
        public boolean isSignOfLife() {
            return HeartbeatValidator.Verdict.valueOf(name()).isSignOfLife();
        }
    }

    /**
     * Creates an empty ledger.
     *
     * @param phiThreshold the phi above which a member is declared dead
     */
    public HeartbeatLedger(double phiThreshold) {
        this.heartbeats = new HeartbeatValidator(phiThreshold);
    }

    /**
     * Changes the threshold, and keeps the recorded heartbeats.
     *
     * @param phiThreshold the phi above which a member is declared dead
     */
    public void reconfigure(double phiThreshold) {
        heartbeats.reconfigure(phiThreshold);
    }

    /**
     * Returns the accepted heartbeat.
     *
     * @param member the member's slot
     * @return the heartbeat, unsigned, or 0 if there is none yet
     */
    public long believed(int member) {
        return heartbeats.accepted(member);
    }

    /**
     * Accepts a heartbeat without validation and resets the slot. It must be called before any other method for that
     * slot.
     *
     * @param member the member's slot
     * @param heartbeat the heartbeat, unsigned, or 0 for none
     */
    public void start(int member, long heartbeat) {
        heartbeats.start(member, heartbeat);
    }

    /**
     * Returns whether a heartbeat is the accepted one, and has been observed before.
     *
     * @param member the member's slot
     * @param heartbeat the heartbeat, unsigned
     * @return whether {@link #observe} would return {@link Verdict#OLD} for any phi
     */
    public boolean isBelieved(int member, long heartbeat) {
        return heartbeats.isAccepted(member, heartbeat);
    }

    /**
     * Validates a heartbeat from a digest.
     *
     * @param member the member's slot
     * @param heartbeat the heartbeat, unsigned
     * @param ownVoice whether the datagram came from the member's advertised address
     * @param phi the member's current phi, or NaN if it is undefined
     * @return the result of the validation
     */
    public Verdict observe(int member, long heartbeat, boolean ownVoice, double phi, long nowNanos) {
        return Verdict.valueOf(
                heartbeats.observe(member, heartbeat, ownVoice, phi, nowNanos).name());
    }
}
