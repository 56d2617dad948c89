/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.protocolv2;

import io.gossip.core.engine.Effect;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.membership.Member;
import io.gossip.core.internal.membership.MemberRegistry;
import io.gossip.core.reconcile.Buckets;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Builds the digests of a V2 handshake.
 *
 * <p>A SYN is brief, with two bytes per member. If only heartbeats differ, the response carries the greater ones and
 * the handshake ends. If more differs in a bucket, the response expands that bucket to full numbers or full identities,
 * and requests a reply. It then plays the role of a V0 SYN: a SYN-ACK and an ACK follow for these buckets only.
 */
public final class CompactHandshake {
    /** Far more rounds than a membership change needs to reach every member. */
    private static final int DIFFERING_ROUNDS = 300;

    /** More rounds than a joining member needs to become live. */
    private static final int LONG_DEAD_ROUNDS = 10;

    private final MemberRegistry members;
    private final EffectBuffer effects;
    private final EngineCounters counters;
    private final RandomGenerator random;

    private HashOrderedMembers roster;
    private long rosterVersion;
    private int turn;
    private boolean wasCut;

    /** The last round in which the local member list changed, or matched that of a peer's SYN. */
    private long agreedInRound;

    private boolean toldOfDifference;

    /** Creates an instance for one engine, confined to its thread. */
    public CompactHandshake(
            MemberRegistry members, EffectBuffer effects, EngineCounters counters, RandomGenerator random) {
        this.members = members;
        this.effects = effects;
        this.counters = counters;
        this.random = random;
        this.roster = new HashOrderedMembers(members);
        this.rosterVersion = members.digestVersion();
    }

    private HashOrderedMembers roster() {
        if (rosterVersion != members.digestVersion()) {
            rosterVersion = members.digestVersion();
            roster = new HashOrderedMembers(members);
            agreedInRound = counters.rounds;
        }
        return roster;
    }

    /** Resolves a digest against the local members. The result is valid until the next call on this thread. */
    public ResolvedDigest read(Digest digest) {
        return new ResolvedDigest(digest, roster());
    }

    /**
     * Builds the digest of a SYN. A node that knows no other member sends its full entry, and gets everything in the
     * first response.
     */
    public Digest question(int roomBytes) {
        if (roster().size() == 1) {
            return ownEntry();
        }
        CompactDigestBuilder draft = new CompactDigestBuilder(roster, roomBytes, random);
        for (HashRange range : roster.ranges()) {
            if (!draft.add(roster.brief(range))) {
                return partOfQuestion(roomBytes);
            }
        }
        return draft.finish(false);
    }

    /** Builds a digest that lists only this node. */
    public Digest ownEntry() {
        return Digest.of(List.of(CompactDigestBuilder.entryOf(members.self)));
    }

    /**
     * Builds a digest that lists this node and as many of the given members as fit, and says nothing about the others.
     */
    public Digest entriesOf(Collection<Member> named, int roomBytes) {
        CompactDigestBuilder draft = new CompactDigestBuilder(roster(), roomBytes, random);
        if (!draft.introduce(members.self)) {
            return ownEntry().with(new Buckets(List.of(), false));
        }
        for (Member member : named) {
            if (!member.isScheduledForDeletion() && !draft.introduce(member.node)) {
                break;
            }
        }
        return draft.finish(false);
    }

    // Rotates through the buckets, from a different start on each member. A random choice would make the longest
    // silences 50 % longer.
    private Digest partOfQuestion(int roomBytes) {
        counters.digestsPartial++;
        List<HashRange> ranges = roster.ranges();
        CompactDigestBuilder draft = new CompactDigestBuilder(roster, roomBytes, random);
        draft.introduce(members.self);
        int start = HashRange.placeOf(members.self.identity().fingerprint());
        while (draft.add(roster.brief(ranges.get((start + turn) % ranges.size())))) {
            turn = (turn + 1) % ranges.size();
        }
        return draft.finish(false);
    }

    /** Builds the digest of the SYN-ACK for a SYN. Returns null if not even the local entry fits. */
    public @Nullable Digest answer(ResolvedDigest syn, GossipAddress target, int roomBytes) {
        noticeLastingDifference(syn, target);
        return spellOut(syn, target, roomBytes, !syn.otherVersions.isEmpty() || !syn.unread.isEmpty());
    }

    /**
     * Builds the digest of the SYN-ACK for a peer that requested a reply. Returns null if the peer needs none or it
     * does not fit.
     */
    public @Nullable Digest answerBack(ResolvedDigest synAck, GossipAddress target, int roomBytes) {
        boolean isNeeded = !synAck.otherVersions.isEmpty() || !synAck.unread.isEmpty() || !synAck.named.isEmpty();
        return isNeeded ? spellOut(synAck, target, roomBytes, false) : null;
    }

    private @Nullable Digest spellOut(ResolvedDigest peer, GossipAddress target, int roomBytes, boolean asksBack) {
        List<HashRange> byName = new ArrayList<>(peer.unread);
        byName.addAll(peer.named);
        CompactDigestBuilder draft = new CompactDigestBuilder(roster(), roomBytes, random);
        Digest numbered = peer.numbered();
        boolean isUsual = numbered.size() == 0 && byName.isEmpty() && peer.otherVersions.isEmpty();
        if (!isUsual) {
            if (!draft.introduce(members.self)) {
                return null;
            }
            introduceTarget(numbered, target, draft);
        }
        peer.news.forEach(draft::add);
        if (!asksBack) {
            draft.leaveHalfOfTheRoom(); // for the delta
        }
        // Either kind may fill every datagram for a long time, so neither always comes first.
        if (!byName.isEmpty() && random.nextBoolean()) {
            draft.addNames(byName);
            draft.addNumbers(peer.otherVersions);
        } else {
            draft.addNumbers(peer.otherVersions);
            draft.addNames(byName);
        }
        wasCut = draft.isCut();
        return draft.finish(asksBack);
    }

    /**
     * Lists the initiator, whatever else fits. An unverified member would otherwise send its whole state every time,
     * and a member that was started twice in one generation learns of that in this way.
     */
    private void introduceTarget(Digest peer, GossipAddress target, CompactDigestBuilder draft) {
        for (Member stranger : members.sender.unverifiedAt(target)) {
            draft.introduce(stranger.node);
        }
        Member sender = members.sender.listedFirstIn(peer);
        if (sender != null && !sender.isScheduledForDeletion()) {
            draft.introduce(sender.node);
        }
    }

    /** Returns whether the last response was truncated. */
    public boolean wasCut() {
        return wasCut;
    }

    /**
     * Returns the states in which the peer is known to be behind, with its versions. Its digest must be the last one
     * processed.
     */
    public Map<NodeState, NodeDigest> stale(ResolvedDigest peer) {
        Map<NodeState, NodeDigest> stale = new LinkedHashMap<>();
        for (HashRange range : peer.named) {
            int end = roster().end(range);
            for (int at = roster.start(range); at < end; at++) {
                int slot = roster.slot(at);
                NodeState node = roster.node(at);
                if (node.maxVersion() != 0
                        && (slot == HashOrderedMembers.SELF || isUnknownTo(peer, members.index.at(slot)))) {
                    stale.put(node, new NodeDigest(node.identity(), 0, 0, 0));
                }
            }
        }
        Digest numbered = peer.numbered();
        for (int i = 0; i < numbered.size(); i++) {
            NodeState node = stateOf(numbered.identity(i));
            if (node != null && Long.compareUnsigned(node.maxVersion(), numbered.maxVersion(i)) > 0) {
                stale.put(node, numbered.entry(i));
            } else if (node != null) {
                stale.remove(node);
            }
        }
        return stale;
    }

    /**
     * Returns whether an unlisted member is unknown to the peer. A long-dead one may already be scheduled for deletion
     * there, and would be sent in full for hours. A peer that really lacks it learns its identity, and shows version 0
     * the next time.
     */
    private boolean isUnknownTo(ResolvedDigest peer, Member member) {
        long longNanos = LONG_DEAD_ROUNDS * members.config().gossipInterval().toNanos();
        boolean mayBeHidden =
                !peer.isWhole && !member.isLive() && effects.nowNanos() - member.deadSinceNanos() > longNanos;
        return !mayBeHidden && !members.index.isMentioned(member);
    }

    private @Nullable NodeState stateOf(NodeIdentity identity) {
        Member member = members.find(identity);
        return member != null ? member.node : identity.equals(members.self.identity()) ? members.self : null;
    }

    private void noticeLastingDifference(ResolvedDigest syn, GossipAddress source) {
        if (syn.unread.isEmpty()) {
            agreedInRound = counters.rounds;
            toldOfDifference = false;
        } else if (!toldOfDifference
                && counters.rounds - agreedInRound > DIFFERING_ROUNDS
                && members.trust.isLiveMember(source)) {
            toldOfDifference = true;
            effects.notice(
                    Effect.Notice.Kind.DIGEST_SIZE,
                    "for " + DIFFERING_ROUNDS
                            + " rounds no peer has listed the same members as this node, so digests are"
                            + " sent by name. That passes if it still lists dead members that older ones have dropped;"
                            + " else compare max-members and the dead node grace period with those of "
                            + source);
        }
    }
}
