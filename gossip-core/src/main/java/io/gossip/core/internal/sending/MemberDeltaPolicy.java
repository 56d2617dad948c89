/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.sending;

import io.gossip.core.engine.Profile;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.membership.Member;
import io.gossip.core.internal.membership.MemberRegistry;
import io.gossip.core.reconcile.DeltaPolicy;
import io.gossip.core.state.NodeState;

/** Which members a delta may tell of, and which keys it must not carry. */
public final class MemberDeltaPolicy implements DeltaPolicy {
    private final MemberRegistry members;
    private final EngineCounters counters;
    private final boolean sparesRustPeers;
    private GossipAddress target;
    private boolean mentionedOnly;

    public MemberDeltaPolicy(MemberRegistry members, EngineCounters counters) {
        this.members = members;
        this.counters = counters;
        this.target = members.self.identity().gossipAddress();
        this.sparesRustPeers = members.config().profile() == Profile.INTEROP;
    }

    /**
     * Sets whom the next delta goes to.
     *
     * @param mentionedOnly whether the digest that it answers had no room for all members: then who is missing from it is
     *     not unknown there as a rule, and would crowd out real news. Who is unknown there is named by our digests first
     */
    public MemberDeltaPolicy towards(GossipAddress address, boolean mentionedOnly) {
        target = address;
        this.mentionedOnly = mentionedOnly;
        return this;
    }

    @Override
    public Standing standingOf(NodeState node) {
        Member member = members.find(node.identity());
        if (member == null) {
            return Standing.NORMAL; // ourselves
        }
        // A member is never told about itself: a reference peer would take our word over its own. The receiver is known
        // by its address, for a SYN does not say which of its entries is the sender.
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
        // Who was told of the versions around such a key takes itself for up to date, and does not get it from others
        // either before it is written again. So each is counted.
        if (sparesRustPeers && harmsRustPeers(key)) {
            counters.harmfulKeysHeld++;
            return true;
        }
        return false;
    }

    /** A key whose first character is not ASCII stops the reference node that receives it. */
    public static boolean harmsRustPeers(String key) {
        return !key.isEmpty() && key.charAt(0) >= 0x80;
    }
}
