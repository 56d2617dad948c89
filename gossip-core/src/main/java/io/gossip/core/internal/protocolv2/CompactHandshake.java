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
 * Our side of a handshake in version 2.
 *
 * <p>A question is brief: two bytes for a member. Where only heartbeats differ, the answer has the greater ones, and that is all.
 * Where more differs the answer spells the bucket out, by numbers or by names, and asks back. It then stands for the SYN of
 * version 0: a SYN-ACK and an ACK follow, about these buckets alone.
 */
public final class CompactHandshake {
    /** Far longer than it takes for a change of the members to be known everywhere. */
    private static final int DIFFERING_ROUNDS = 300;

    /** Longer than it takes for a newcomer to be live. */
    private static final int LONG_DEAD_ROUNDS = 10;

    private final MemberRegistry members;
    private final EffectBuffer effects;
    private final EngineCounters counters;
    private final RandomGenerator random;

    private HashOrderedMembers roster;
    private long rosterVersion;
    private int turn;
    private boolean wasCut;

    /** The last round in which our roster changed, or was that of a peer who asked. */
    private long agreedInRound;

    private boolean toldOfDifference;

    /** For one engine, and confined like it. */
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

    /** The reading is valid until the next one on this thread. */
    public ResolvedDigest read(Digest digest) {
        return new ResolvedDigest(digest, roster());
    }

    /** The digest of a SYN. Who knows nobody says so by name, and is told everything in the first answer. */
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

    /** A digest that names nobody but ourselves. */
    public Digest ownEntry() {
        return Digest.of(List.of(CompactDigestBuilder.entryOf(members.self)));
    }

    /** A digest that names ourselves and as many of some members as fit, and says nothing of the others. */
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

    // In turn, each member from another start: by lot, the longest silences would be half as long again.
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

    /** The digest of the SYN-ACK that answers a SYN; null if there is no room even for our own entry. */
    public @Nullable Digest answer(ResolvedDigest syn, GossipAddress target, int roomBytes) {
        noticeLastingDifference(syn, target);
        return spellOut(syn, target, roomBytes, !syn.otherVersions.isEmpty() || !syn.unread.isEmpty());
    }

    /** The digest of the SYN-ACK for a peer that asked back; null if it has nothing to learn from one, or there is no room. */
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
            draft.leaveHalfOfTheRoom(); // to the delta
        }
        // Either may fill every datagram for a long time, so neither is always the first.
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
     * A peer is told what we hold of it, whatever else finds room. A stranger would send all of it again each time, and who was
     * started twice in one generation finds it out so.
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

    /** Whether the last answer says less than it would with more room. */
    public boolean wasCut() {
        return wasCut;
    }

    /** What the peer is known to have less of, and how much it has. Its digest must be the one that was taken in last. */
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
     * Who has long been dead and is not named may be hidden there already, and would be sent in full for hours. A peer that does
     * lack it learns its name, and shows version 0 the next time.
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
