/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.NodeState;
import io.gossip.core.wire.ProtocolVersion;
import org.jspecify.annotations.Nullable;

/** What the engine keeps of another member beside its node state: is it alive, how do we know it, may we pass it on. */
public final class Member {
    /** How a member came to be known; decides whose word about it counts (see {@code SourceTrust}). */
    public enum Origin {
        /** A live member or a seed node named it, or it spoke for itself long enough to be live. */
        PROVEN,
        /** It spoke from its advertised address, and has not been live yet. */
        SPOKE,
        /** Strangers spoke of it, and its heartbeat rose. */
        RISEN
    }

    /** At which version it said so, unsigned, and when we learnt it. */
    public record Goodbye(long version, long learntNanos) {}

    /** What {@code PeerVersions} keeps while it finds out by asking whether a member reads protocol V1. */
    public static final class V1Trial {
        /** Up to when it counts as a reader because it was heard to speak it. */
        public long readsUntilRound;

        /** The round from which on it may be asked again. */
        public long againInRound;

        /** For how long that was put off. */
        public int pauseRounds;
    }

    public final NodeState node;
    /** Its state as a trusted signer signed it last; null where no signatures are required. */
    public @Nullable NodeState believed;
    /** The public key of that signer; null while nothing of it is believed. */
    public @Nullable String signer;
    /** What operators are told of a lasting doubt about its state. */
    public @Nullable String notBelieved;

    /** The empty state that readers see while its keys are evicted; null otherwise. */
    public @Nullable NodeState placeholder;
    /** The first round in which an incomplete copy of it may be read ahead from the start again. */
    public long nextRescanRound;

    public Origin origin;
    public MemberState state = MemberState.DEAD;
    /** Whether it was ever live here. */
    public boolean everLive;
    /** Since when it has not been live; meaningless while it is. */
    public long deadSinceNanos;
    /**
     * Whether a live successor of the same node id keeps it dead. Its digest entry stays: who still lists it would
     * otherwise take us for ignorant of it, and send it in full in every handshake.
     */
    public boolean retired;
    /** Whether an operator took it off the list; its digest entry stays, as that of a retired one does. */
    public boolean unlisted;
    /** Whether it said goodbye, and that has not lapsed. */
    public boolean leaving;
    /** Whether its process is known to have ended, and it has not spoken for itself since. */
    public boolean gone;
    /** When that became known. */
    public long goneSinceNanos;
    /** The goodbye last learnt: one that lapsed is not learnt again. */
    public @Nullable Goodbye goodbye;
    /** Dead for more than half of its grace period: no longer passed on. */
    public boolean scheduledForDeletion;
    /** Whether it may appear in our digests and deltas to anyone: strangers have to earn that. */
    public boolean shareable;
    /** Position in {@link MemberIndex#inOrder()} when that was made last. */
    public int position;
    /** Whether another generation of its node id was known then, or another address; our own identity counts. */
    public boolean sharesNodeId;
    /** Position in {@code Strangers}, or -1. */
    public int strangerPosition = -1;

    private @Nullable V1Trial v1Trial;

    /** The best version that it announces in {@link ReservedKeys#PROTOCOL}; null as long as none is known. */
    public @Nullable ProtocolVersion announced;

    private String abilitiesRead = "";
    private MemberCapabilities abilities = MemberCapabilities.NONE;

    /** How often its heartbeat rose in its own voice, as long as it is a stranger. */
    public int ownRises;
    /** Whether we have written to it because it was there before us. */
    public boolean greeted;

    /** Whether it was said that one of its entries is too long for our datagrams. */
    public boolean warnedOfLongEntry;
    /** The look at all members in which it was last asked to speak for itself, by {@code Suspects}; 0 for never. */
    public long askedInSweep;

    public Member(NodeState node, Origin origin, long nowNanos) {
        this.node = node;
        this.origin = origin;
        this.deadSinceNanos = nowNanos;
    }

    /** What it says that it can beyond the reference. */
    public MemberCapabilities abilities() {
        String said = node.value(ReservedKeys.CAN).orElse("");
        if (!said.equals(abilitiesRead)) {
            abilitiesRead = said;
            abilities = MemberCapabilities.of(said);
        }
        return abilities;
    }

    /** Begun when it is needed, which it is not for those who announce what they read. */
    public V1Trial v1Trial() {
        if (v1Trial == null) {
            v1Trial = new V1Trial();
        }
        return v1Trial;
    }

    /** Whether it has lately been heard to speak protocol V1. */
    public boolean spokeV1(long round) {
        return v1Trial != null && v1Trial.readsUntilRound > round;
    }

    /** Its state as readers may see it. */
    public NodeState shown() {
        NodeState shown = believed != null ? believed : placeholder;
        if (shown == null) {
            return node;
        }
        shown.heartbeat(node.heartbeat());
        return shown;
    }

    /** Whether its keys were dropped to make capacity. The versions of {@link #node} then say nothing about what is stored. */
    public boolean isEvicted() {
        return placeholder != null;
    }

    /** Whether it may retire earlier generations of its node id: anybody can claim a greater one. */
    public boolean maySucceed() {
        return believed == null || signer != null;
    }

    /** Where the tables that are kept of all members have its row. */
    public int slot() {
        return node.slot();
    }

    /**
     * Whether it is as almost all members are: live, proven, listed, in our digest, and the only one with its node id. Then
     * hearing of it changes numbers in tables and nothing here. {@link MemberIndex} keeps a copy of the answer.
     */
    public boolean isOrdinary() {
        return isLive() && !isStranger() && isInDigest() && !unlisted && !leaving && !retired && !sharesNodeId;
    }

    public NodeIdentity identity() {
        return node.identity();
    }

    public boolean isLive() {
        return state == MemberState.LIVE;
    }

    /** Whether strangers are the only ones who told us of it. */
    public boolean isStranger() {
        return origin != Origin.PROVEN;
    }

    public boolean isInDigest() {
        return shareable && !scheduledForDeletion;
    }
}
