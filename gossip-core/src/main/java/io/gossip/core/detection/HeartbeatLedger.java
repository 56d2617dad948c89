/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.detection;

import io.gossip.core.internal.heartbeat.HeartbeatValidator;

/**
 * Decides which heartbeat of each member to believe, by the rules of the engine. A member is named by its slot, a small
 * number that nobody else has as long as it is known.
 *
 * <p><b>Threads:</b> confined to one thread.
 */
@Deprecated(since = "0.3.0")
public final class HeartbeatLedger {
    private final HeartbeatValidator heartbeats;

    /** What became of an observed heartbeat. */
    public enum Verdict {
        /** The first one: stored, and no sign of life yet. */
        FIRST,
        /** Greater, and believed. */
        RISE,
        /** Not greater. */
        OLD,
        /** Greater by more than hearsay is believed at once: not believed for now. */
        HELD,
        /** Greater, but refuted before, and repeated by others: not believed. */
        DISOWNED,
        /** Greater by much, and believed because it kept rising. */
        ADOPTED_JUMP,
        /** Lower, and believed because it kept rising while the believed one did not. */
        REFUTED,
        /** The same, of a member without phi and by hearsay: believed, and no sign of life. */
        OUTVOTED;

        /** {@return whether the member is to be counted as heard from} */
        public boolean isSignOfLife() {
            return HeartbeatValidator.Verdict.valueOf(name()).isSignOfLife();
        }
    }

    /**
     * A ledger without a heartbeat.
     *
     * @param phiThreshold phi above which the member counts as dead
     */
    public HeartbeatLedger(double phiThreshold) {
        this.heartbeats = new HeartbeatValidator(phiThreshold);
    }

    /**
     * Judges by another threshold from now on; what was heard is kept.
     *
     * @param phiThreshold phi above which the member counts as dead
     */
    public void reconfigure(double phiThreshold) {
        heartbeats.reconfigure(phiThreshold);
    }

    /**
     * The heartbeat to believe.
     *
     * @param member the member's slot
     * @return unsigned; 0 for none yet
     */
    public long believed(int member) {
        return heartbeats.believed(member);
    }

    /**
     * Believes a heartbeat without any question and forgets all else. Nothing else may be asked of a slot before.
     *
     * @param member the member's slot
     * @param heartbeat unsigned; 0 for none
     */
    public void start(int member, long heartbeat) {
        heartbeats.start(member, heartbeat);
    }

    /**
     * Whether a heartbeat is the believed one, and known to be for some time.
     *
     * @param member the member's slot
     * @param heartbeat unsigned
     * @return whether {@link #observe} would find it {@link Verdict#OLD} whatever phi is
     */
    public boolean isBelieved(int member, long heartbeat) {
        return heartbeats.isBelieved(member, heartbeat);
    }

    /**
     * Judges a heartbeat that a digest showed for a member.
     *
     * @param member the member's slot
     * @param heartbeat unsigned
     * @param ownVoice whether the datagram came from the member's own advertised address
     * @param phi the member's phi at this moment; NaN if undefined
     * @return what became of it
     */
    public Verdict observe(int member, long heartbeat, boolean ownVoice, double phi, long nowNanos) {
        return Verdict.valueOf(
                heartbeats.observe(member, heartbeat, ownVoice, phi, nowNanos).name());
    }
}
