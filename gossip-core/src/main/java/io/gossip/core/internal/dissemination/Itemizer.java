/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.encoding.CompactDigestWriter;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.table.Member;
import io.gossip.core.reconcile.Bucket;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.reconcile.HashRange;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Responds to a SYN whose buckets differ from the local ones, without naming members and without IP fragments.
 *
 * <p>A range with other members is halved down to <i>items</i>, which are buckets of one member. An item takes about 11 bytes, and its
 * checksum identifies the member, so the peer reads each one that it knows, whatever else differs. {@link ItemComparison} is that side.
 * The buckets are spread over several digests, each of which is a complete response for its ranges.
 *
 * <p>Items are ordinary V2 buckets, which every reader can decode. But only one with the capability asks for those that it does not know.
 */
final class Itemizer {
    /** Items take five times the space of a SYN, so this many digests of its size hold them all. */
    private static final int MAX_PARTS = 8;

    private final MemberLifecycleRegistry members;
    private final EngineCounters counters;
    private final RandomGenerator random;
    private long surveyedInRound = -1;
    private boolean doAllAnnouncedReadItems;

    Itemizer(MemberLifecycleRegistry members, EngineCounters counters, RandomGenerator random) {
        this.members = members;
        this.counters = counters;
        this.random = random;
    }

    static boolean readsItems(NodeState node) {
        return Capabilities.has(node, Member.ITEMS);
    }

    /** Returns whether a SYN that differs gets this kind of response, in digests of at most {@code partBytes}. */
    boolean appliesTo(ResolvedCompactDigest syn, GossipAddress source, HashOrderedDigestIndex ordered, int partBytes) {
        if (!ordered.usesItems()
                || !syn.named.isEmpty()
                || 4 * members.self.identity().wireLength() > partBytes) {
            return false;
        }
        TrackedMember sender = ordered.liveMemberAt(source);
        if (sender != null && hasAnnounced(sender)) {
            return readsItems(sender.node);
        }
        // A SYN does not name its sender, which may have just joined.
        // One that knows few members needs their names anyway.
        return 2 * syn.briefMembers() > ordered.size() && doAllAnnouncedReadItems();
    }

    /** A node writes this key after its capabilities. A member without it never sends V2. */
    private static boolean hasAnnounced(TrackedMember member) {
        return member.node.get(ReservedKeys.PROTOCOL) != null;
    }

    /** Ignores members whose keys have not arrived. A rollout always has some, and a wrong guess affects only one handshake. */
    private boolean doAllAnnouncedReadItems() {
        if (surveyedInRound != counters.rounds) {
            surveyedInRound = counters.rounds;
            doAllAnnouncedReadItems = members.index.unordered().stream()
                    .allMatch(member -> !member.isLive() || !hasAnnounced(member) || readsItems(member.node));
        }
        return doAllAnnouncedReadItems;
    }

    /**
     * Builds the digests of the response. Only a live member gets more than one.
     *
     * @param first the builder of the first digest, with its entries
     */
    List<Digest> respond(
            ResolvedCompactDigest syn,
            GossipAddress target,
            HashOrderedDigestIndex ordered,
            CompactDigestBuilder first,
            int partBytes) {
        // Versions come first, because only the first response to a SYN starts a catch-up.
        List<Bucket> buckets = new ArrayList<>();
        syn.otherVersions.forEach(range -> divide(range, Bucket.MOST_MEMBERS, ordered, partBytes, buckets));
        buckets.addAll(syn.heartbeatReplies);
        syn.unread.forEach(range -> divide(range, 1, ordered, partBytes, buckets));
        int maxParts = members.trust.isLiveMember(target) ? MAX_PARTS : 1;
        if (2 * buckets.stream().mapToInt(CompactDigestWriter::bytesOf).sum() > maxParts * partBytes) {
            Collections.rotate(buckets, random.nextInt(buckets.size())); // some may not fit, and each gets its turn
        }
        List<Digest> parts = new ArrayList<>();
        CompactDigestBuilder part = first;
        for (Bucket bucket : buckets) {
            if (!part.add(bucket)) {
                if (parts.size() + 1 == maxParts) {
                    break;
                }
                parts.add(part.finish(true));
                part = new CompactDigestBuilder(ordered, partBytes, random);
                part.introduce(members.self);
                part.add(bucket);
            }
        }
        parts.add(part.finish(true));
        return parts;
    }

    private static void divide(
            HashRange range, int maxMembers, HashOrderedDigestIndex ordered, int partBytes, List<Bucket> buckets) {
        int count = ordered.count(range);
        if (count <= (range.bits() == HashRange.MOST_BITS ? Bucket.MOST_MEMBERS : maxMembers)) {
            Bucket bucket = count == 0 ? new Bucket.Names(range) : ordered.numbers(range);
            if (2 * CompactDigestWriter.bytesOf(bucket) <= partBytes) {
                buckets.add(bucket);
                return;
            }
        }
        range.halves().forEach(half -> divide(half, maxMembers, ordered, partBytes, buckets));
    }
}
