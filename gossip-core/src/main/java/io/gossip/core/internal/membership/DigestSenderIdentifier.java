/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.IdentitySuccessionRule;
import io.gossip.core.reconcile.Digest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines which member sent a digest.
 *
 * <p>A SYN has no sender field, so the sender is inferred from the source address. The result decides whether a heartbeat is
 * direct, and whom a response must list even if it cannot list everyone: the initiator's ACK carries its own keys only as far
 * as the response asks for them.
 *
 * <p>The address alone is ambiguous after a restart, because a successor also relays the heartbeats of its predecessors at
 * that address. Outdated ones would count as direct proof that the predecessor runs, and make it live again. The other
 * entries of the digest therefore {@linkplain #rulesOut rule those predecessors out}. In doubt, a heartbeat counts as
 * relayed, which only delays the correction of a forged one.
 */
public final class DigestSenderIdentifier {
    private final MemberIndex index;
    private final UnverifiedMemberSet unverified;

    DigestSenderIdentifier(MemberIndex index, UnverifiedMemberSet unverified) {
        this.index = index;
        this.unverified = unverified;
    }

    /** Returns whether the member in a slot advertises the source address. It is the sender unless it is ruled out. */
    public boolean isAt(int slot, GossipAddress source) {
        return index.isAt(slot, source);
    }

    /** Returns whether a member is at the source address, and is live or may await the confirmation of its leave. */
    public boolean mayBeSender(TrackedMember member, GossipAddress source) {
        return (member.isLive() || (member.isLeaving() && !member.isRetired())) && isAt(member.slot(), source);
    }

    /** Returns the unverified members at the source address, any of which may be the sender. Do not keep the list. */
    public List<TrackedMember> unverifiedAt(GossipAddress source) {
        return unverified.at(source);
    }

    /** Returns the member of the first entry, where a V2 digest that has entries puts its sender, or null if there is none. */
    public @Nullable TrackedMember listedFirstIn(Digest digest) {
        return digest.size() == 0 ? null : index.find(digest.identity(0));
    }

    /** Returns whether a digest lists a successor at the address of a removed identity, which is then not the sender. */
    boolean listsSuccessor(Digest digest, NodeIdentity removed) {
        for (int i = 0; i < digest.size(); i++) {
            if (isSuccessor(digest.identity(i), removed)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether an identity in a digest shows that a member is not the sender. Of the identities at one address,
     * the sender is the one that ran last, whatever its generation.
     */
    public boolean rulesOut(NodeIdentity listed, TrackedMember member) {
        if (!IdentitySuccessionRule.mayHaveTakenAddress(listed, member.identity())) {
            return false;
        }
        if (!member.isGone()) {
            return isSuccessor(listed, member.identity());
        }
        TrackedMember other = index.find(listed);
        return other == null || other.isLive() || other.deadSinceNanos() - member.goneSinceNanos() >= 0;
    }

    /** A successor whose clock was set back has the lower generation, and is recognized by being live. */
    private boolean isSuccessor(NodeIdentity listed, NodeIdentity predecessor) {
        return IdentitySuccessionRule.hasTakenAddress(listed, predecessor)
                || (IdentitySuccessionRule.mayHaveTakenAddress(listed, predecessor) && isLive(listed));
    }

    private boolean isLive(NodeIdentity identity) {
        TrackedMember member = index.find(identity);
        return member != null && member.isLive();
    }
}
