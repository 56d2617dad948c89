/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.EngineCounter;
import io.gossip.core.engine.Profile;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.reconcile.DeltaPolicy;
import io.gossip.core.state.NodeState;

/** Decides which members a delta may contain, and which keys it must omit. */
public final class DeltaContentPolicy implements DeltaPolicy {
    private final MemberLifecycleRegistry members;
    private final EngineCounters counters;
    private final boolean protectsRustPeers;
    private GossipAddress target;
    private boolean mentionedOnly;

    DeltaContentPolicy(MemberLifecycleRegistry members, EngineCounters counters) {
        this.members = members;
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
        return this;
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
                || !member.isInDigest()
                || member.isRetired()
                || member.isEvicted()
                || member.isUnlisted()
                || member.identity().gossipAddress().equals(target)) {
            return Standing.EXCLUDED;
        }
        return member.wasEverLive() && !member.isLive() ? Standing.LAST : Standing.NORMAL;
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

    /** Returns whether a key starts with a non-ASCII character, which stops a chitchat node that receives it. */
    public static boolean harmsRustPeers(String key) {
        return !key.isEmpty() && key.charAt(0) >= 0x80;
    }
}
