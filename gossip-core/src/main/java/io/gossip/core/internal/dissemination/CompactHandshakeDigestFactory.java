/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineCounter;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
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
 * and requests a reply. It then plays the role of a V0 SYN: a SYN-ACK and an ACK follow for these buckets only. Between members that support it, the
 * {@link Itemizer} replaces the identities with checksums.
 */
final class CompactHandshakeDigestFactory {
    /** Far more rounds than a membership change needs to reach every member. */
    private static final int DIFFERING_ROUNDS = 300;

    /** More rounds than a joining member needs to become live. */
    private static final int LONG_DEAD_ROUNDS = 10;

    private final MemberLifecycleRegistry members;
    private final EffectBuffer effects;
    private final EngineCounters counters;
    private final RandomGenerator random;

    private final Itemizer itemizer;
    private HashOrderedDigestIndex ordered;
    private long orderedVersion;
    private int turn;
    private boolean wasTruncated;

    /** The last round in which the local member list changed, or matched that of a peer's SYN. */
    private long agreedInRound;

    private boolean reportedDifference;

    /** Creates an instance for one engine, confined to its thread. */
    CompactHandshakeDigestFactory(
            MemberLifecycleRegistry members, EffectBuffer effects, EngineCounters counters, RandomGenerator random) {
        this.members = members;
        this.effects = effects;
        this.counters = counters;
        this.random = random;
        this.itemizer = new Itemizer(members, counters, random);
        this.ordered = new HashOrderedDigestIndex(members);
        this.orderedVersion = members.digestVersion();
    }

    private HashOrderedDigestIndex ordered() {
        if (orderedVersion != members.digestVersion()) {
            orderedVersion = members.digestVersion();
            ordered = new HashOrderedDigestIndex(members);
            agreedInRound = counters.rounds;
        }
        return ordered;
    }

    /** Resolves a digest against the local members. The result is valid until the next call on this thread. */
    ResolvedCompactDigest read(Digest digest) {
        return new ResolvedCompactDigest(digest, ordered());
    }

    /**
     * Builds the digest of a SYN. A node that knows no other member sends its full entry, and gets everything in the
     * first response.
     */
    Digest synDigest(int availableBytes) {
        if (ordered().size() == 1) {
            return ownEntry();
        }
        Digest brief = briefDigest(availableBytes);
        return brief == null ? partialSynDigest(availableBytes) : brief;
    }

    /** Builds a digest of brief buckets, which names nobody. Returns null if they do not all fit. */
    @Nullable
    Digest briefDigest(int availableBytes) {
        CompactDigestBuilder builder = new CompactDigestBuilder(ordered(), availableBytes, random);
        for (HashRange range : ordered.ranges()) {
            if (!builder.add(ordered.brief(range))) {
                return null;
            }
        }
        return builder.finish(false);
    }

    /** Builds a digest that lists only this node. */
    Digest ownEntry() {
        return Digest.of(List.of(CompactDigestBuilder.entryOf(members.self)));
    }

    /**
     * Builds a digest that lists this node and as many of the given members as fit, and says nothing about the others.
     */
    Digest entriesOf(Collection<TrackedMember> named, int availableBytes) {
        CompactDigestBuilder builder = new CompactDigestBuilder(ordered(), availableBytes, random);
        if (!builder.introduce(members.self)) {
            return ownEntry().with(new Buckets(List.of(), false));
        }
        for (TrackedMember member : named) {
            if (!member.isScheduledForDeletion() && !builder.introduce(member.node)) {
                break;
            }
        }
        return builder.finish(false);
    }

    // Rotates through the buckets, from a different start on each member. A random choice would make the longest
    // silences 50 % longer.
    private Digest partialSynDigest(int availableBytes) {
        counters.increment(EngineCounter.DIGESTS_PARTIAL);
        List<HashRange> ranges = ordered.ranges();
        CompactDigestBuilder builder = new CompactDigestBuilder(ordered, availableBytes, random);
        builder.introduce(members.self);
        int start = HashRange.placeOf(members.self.identity().fingerprint());
        while (builder.add(ordered.brief(ranges.get((start + turn) % ranges.size())))) {
            turn = (turn + 1) % ranges.size();
        }
        return builder.finish(false);
    }

    /**
     * Builds the digests of the SYN-ACKs for a SYN, or none if not even the local entry fits. {@code partBytes} is the size that
     * arrives wherever the SYN does.
     */
    List<Digest> answer(ResolvedCompactDigest syn, GossipAddress target, int availableBytes, int partBytes) {
        reportLastingDifference(syn, target);
        boolean differs = !syn.otherVersions.isEmpty() || !syn.unread.isEmpty();
        if (differs && itemizer.appliesTo(syn, target, ordered(), partBytes)) {
            CompactDigestBuilder first = new CompactDigestBuilder(ordered, partBytes, random);
            first.introduce(members.self);
            listInitiator(syn.fullEntries(), target, first);
            List<Digest> parts = itemizer.respond(syn, target, ordered, first, partBytes);
            wasTruncated = first.isTruncated();
            return parts;
        }
        Digest whole = buildResponse(syn, target, availableBytes, differs);
        return whole == null ? List.of() : List.of(whole);
    }

    /**
     * Builds the digest of the SYN-ACK for a peer that requested a reply. Returns null if the peer needs none or it
     * does not fit.
     */
    @Nullable
    Digest replyDigest(ResolvedCompactDigest synAck, GossipAddress target, int availableBytes) {
        if (synAck.items != null) {
            return replyToItems(synAck, synAck.items, target, availableBytes);
        }
        boolean isNeeded = !synAck.otherVersions.isEmpty() || !synAck.unread.isEmpty() || !synAck.named.isEmpty();
        return isNeeded ? buildResponse(synAck, target, availableBytes, false) : null;
    }

    /** Names only the members that differ, and asks back if the peer has some that this node does not know. */
    private @Nullable Digest replyToItems(
            ResolvedCompactDigest peer, ItemComparison items, GossipAddress target, int availableBytes) {
        CompactDigestBuilder builder = new CompactDigestBuilder(ordered(), availableBytes, random);
        if (!builder.introduce(members.self)) {
            return null;
        }
        Digest fullEntries = peer.fullEntries();
        listInitiator(fullEntries, target, builder);
        items.news.forEach(builder::add);
        builder.reserveHalf(); // for the delta
        listArchived(fullEntries, builder);
        builder.addNames(items.unknown);
        builder.addNumbers(peer.otherVersions);
        items.staleMembers.stream().filter(this::isKnown).forEach(builder::introduce);
        offered(items).forEach(builder::introduce);
        builder.addNames(peer.unread);
        wasTruncated = builder.isTruncated();
        return builder.finish(!items.unknown.isEmpty());
    }

    /** The peer has probably archived a member that has left. Otherwise it asks for it, in a handshake of its own. */
    private List<NodeState> offered(ItemComparison items) {
        return items.unlisted.stream()
                .filter(node -> {
                    TrackedMember member = members.find(node.identity());
                    return isKnown(node) && (member == null || !member.isLeaving());
                })
                .toList();
    }

    /** An entry of the same digest may have displaced a member since its buckets were resolved. */
    private boolean isKnown(NodeState node) {
        return node.equals(stateOf(node.identity()));
    }

    private @Nullable Digest buildResponse(
            ResolvedCompactDigest peer, GossipAddress target, int availableBytes, boolean asksBack) {
        List<HashRange> byName = new ArrayList<>(peer.unread);
        byName.addAll(peer.named);
        CompactDigestBuilder builder = new CompactDigestBuilder(ordered(), availableBytes, random);
        Digest fullEntries = peer.fullEntries();
        boolean isUsual = fullEntries.size() == 0 && byName.isEmpty() && peer.otherVersions.isEmpty();
        if (!isUsual) {
            if (!builder.introduce(members.self)) {
                return null;
            }
            listInitiator(fullEntries, target, builder);
        }
        peer.heartbeatReplies.forEach(builder::add);
        if (!asksBack) {
            builder.reserveHalf(); // for the delta
        }
        // Either kind may fill every datagram for a long time, so neither always comes first.
        if (!byName.isEmpty() && random.nextBoolean()) {
            builder.addNames(byName);
            builder.addNumbers(peer.otherVersions);
        } else {
            builder.addNumbers(peer.otherVersions);
            builder.addNames(byName);
        }
        listArchived(fullEntries, builder);
        wasTruncated = builder.isTruncated();
        return builder.finish(asksBack);
    }

    /**
     * Lists the initiator, whatever else fits. An unverified member would otherwise send its whole state every time,
     * and a member that was started twice in one generation learns of that in this way.
     */
    private void listInitiator(Digest peer, GossipAddress target, CompactDigestBuilder builder) {
        for (TrackedMember candidate : members.sender.unverifiedAt(target)) {
            builder.introduce(candidate.node);
        }
        TrackedMember sender = members.sender.listedFirstIn(peer);
        if (sender != null && !sender.isScheduledForDeletion()) {
            builder.introduce(sender.node);
        }
    }

    /** Lists the archived members whose end the peer has missed. It would otherwise relay them as silent ones for hours. */
    private void listArchived(Digest peer, CompactDigestBuilder builder) {
        for (int i = 0; i < peer.size(); i++) {
            TrackedMember member = members.find(peer.identity(i));
            if (member != null
                    && member.isArchived()
                    && !member.isScheduledForDeletion()
                    && Long.compareUnsigned(member.node.maxVersion(), peer.maxVersion(i)) > 0
                    && !builder.introduce(member.node)) {
                return;
            }
        }
    }

    /** Returns whether the last response was truncated. */
    boolean wasTruncated() {
        return wasTruncated;
    }

    /**
     * Returns the states in which the peer is known to be behind, with its versions. Its digest must be the last one
     * processed.
     */
    Map<NodeState, NodeDigest> stale(ResolvedCompactDigest peer) {
        Map<NodeState, NodeDigest> stale = new LinkedHashMap<>();
        for (HashRange range : peer.named) {
            int end = ordered().end(range);
            for (int at = ordered.start(range); at < end; at++) {
                int slot = ordered.slot(at);
                NodeState node = ordered.node(at);
                if (node.maxVersion() != 0
                        && (slot == HashOrderedDigestIndex.SELF || isUnknownTo(peer, members.index.at(slot)))) {
                    stale.put(node, new NodeDigest(node.identity(), 0, 0, 0));
                }
            }
        }
        if (peer.items != null) {
            for (NodeState node : offered(peer.items)) {
                TrackedMember member = members.find(node.identity());
                if (node.maxVersion() != 0 && (member == null || isUnknownTo(peer, member))) {
                    stale.put(node, new NodeDigest(node.identity(), 0, 0, 0));
                }
            }
        }
        Digest fullEntries = peer.fullEntries();
        for (int i = 0; i < fullEntries.size(); i++) {
            NodeState node = stateOf(fullEntries.identity(i));
            if (node != null && Long.compareUnsigned(node.maxVersion(), fullEntries.maxVersion(i)) > 0) {
                stale.put(node, fullEntries.entry(i));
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
    private boolean isUnknownTo(ResolvedCompactDigest peer, TrackedMember member) {
        long longNanos = LONG_DEAD_ROUNDS * members.config().gossipInterval().toNanos();
        boolean mayBeHidden =
                !peer.isWhole() && !member.isLive() && effects.nowNanos() - member.deadSinceNanos() > longNanos;
        return !mayBeHidden && !members.index.isMentioned(member);
    }

    private @Nullable NodeState stateOf(NodeIdentity identity) {
        TrackedMember member = members.find(identity);
        return member != null ? member.node : identity.equals(members.self.identity()) ? members.self : null;
    }

    private void reportLastingDifference(ResolvedCompactDigest syn, GossipAddress source) {
        if (syn.unread.isEmpty()) {
            agreedInRound = counters.rounds;
            reportedDifference = false;
        } else if (!reportedDifference
                && counters.rounds - agreedInRound > DIFFERING_ROUNDS
                && members.trust.isLiveMember(source)) {
            reportedDifference = true;
            effects.notice(
                    Effect.Notice.Kind.DIGEST_SIZE,
                    "this node's member list has differed from those of its peers for " + DIFFERING_ROUNDS
                            + " rounds, which makes digests larger. No action is needed if this node only lists dead"
                            + " members that older members have already removed. Otherwise, set the same max-members"
                            + " and dead-node-grace-period on this node and on " + source);
        }
    }
}
