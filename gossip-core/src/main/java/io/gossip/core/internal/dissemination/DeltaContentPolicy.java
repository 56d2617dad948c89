/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.EngineCounter;
import io.gossip.core.engine.Profile;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.encoding.GossipWireFormat;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.table.Member;
import io.gossip.core.reconcile.DeltaPolicy;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.state.NodeState;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members a delta may contain, and which keys it must omit.
 *
 * <p>A transfer starts over whenever a sender's last GC version passes the receiver's, and under steady deletions that happens in
 * every round. A long transfer therefore begins with the last GC version that the sender will have half a grace period later. To
 * the receiver, the sender looks like a member with a shorter grace period. Delaying the collection instead would need every member
 * to know of the transfer, and to keep tombstones for longer.
 */
public final class DeltaContentPolicy implements DeltaPolicy {
    private final MemberLifecycleRegistry members;
    private final EffectBuffer effects;
    private final EngineCounters counters;
    private final boolean protectsRustPeers;
    private GossipAddress target;
    private boolean mentionedOnly;
    private boolean isLeaving;
    private @Nullable Digest digest;

    DeltaContentPolicy(MemberLifecycleRegistry members, EffectBuffer effects, EngineCounters counters) {
        this.members = members;
        this.effects = effects;
        this.counters = counters;
        this.target = members.self.identity().gossipAddress();
        this.protectsRustPeers = members.config().profile() == Profile.INTEROP;
    }

    /**
     * Sets the receiver of the next delta.
     *
     * @param mentionedOnly whether the peer's digest was partial. Members that it omits are then usually known to the
     *     peer, and would displace real updates. The peer learns of unknown members from this node's digests first
     */
    DeltaContentPolicy towards(GossipAddress address, boolean mentionedOnly) {
        target = address;
        this.mentionedOnly = mentionedOnly;
        isLeaving = members.self
                .value(ReservedKeys.STATE)
                .filter(ReservedKeys.LEAVING::equals)
                .isPresent();
        digest = null;
        return this;
    }

    /**
     * Admits the archived members that the digest of the same message lists. The keys must not overtake the last heartbeat, which
     * would later seem to disprove the leave.
     */
    DeltaContentPolicy after(@Nullable Digest own) {
        digest = own;
        return this;
    }

    private boolean isRelayed(TrackedMember member) {
        for (int i = 0; member.isArchived() && digest != null && i < digest.size(); i++) {
            if (digest.identity(i).equals(member.identity())) {
                return true;
            }
        }
        return member.isInDigest();
    }

    @Override
    public Standing standingOf(NodeState node) {
        TrackedMember member = members.find(node.identity());
        if (member == null) {
            return Standing.NORMAL; // the local node
        }
        // A member is never sent its own state, because a chitchat peer would overwrite its own with it. The receiver
        // is identified by its address, because a SYN does not say which of its entries is the sender.
        if ((mentionedOnly && !members.index.isMentioned(member))
                || !isRelayed(member)
                || member.isRetired()
                || member.isEvicted()
                || member.isUnlisted()
                || member.identity().gossipAddress().equals(target)) {
            return Standing.EXCLUDED;
        }
        // A leaving node has little time, so nothing may displace its own state.
        return isLeaving || (member.wasEverLive() && !member.isLive()) ? Standing.LAST : Standing.NORMAL;
    }

    @Override
    public boolean withholds(String key) {
        // A peer that receives the versions around such a key considers itself up to date, and does not get the key
        // from others before it is written again. Each one is therefore counted.
        if (protectsRustPeers && harmsRustPeers(key)) {
            counters.increment(EngineCounter.HARMFUL_KEYS_HELD);
            return true;
        }
        return false;
    }

    /** At least the owner must be able to continue a transfer from above its own last GC version, which chitchat is not. */
    @Override
    public boolean collectsAhead(NodeState node) {
        return isLarge(node) && Capabilities.has(node, Member.RESUME);
    }

    @Override
    public long resetVersion(NodeState node) {
        return node.lastGcVersionAfter(members.config().tombstoneGrace().toNanos() / 2, effects.nowNanos());
    }

    /** Returns whether the keys and values of a state exceed the largest datagram. */
    static boolean isLarge(NodeState node) {
        return node.stateBytes() > GossipWireFormat.MAX_DATAGRAM_BYTES;
    }

    /** Returns whether a key starts with a non-ASCII character, which stops a chitchat node that receives it. */
    public static boolean harmsRustPeers(String key) {
        return !key.isEmpty() && key.charAt(0) >= 0x80;
    }
}
