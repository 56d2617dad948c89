/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.heartbeat.HeartbeatValidator;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.table.IdentitySuccessionRule;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.state.NodeState;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Bounds what departed members cost. A member has <i>departed</i> if it has left, was replaced, or is a lite member that is not
 * live. Any other silent member may hold data behind a partition, and stays for the whole grace period.
 *
 * <p><b>Traffic.</b> Only the {@value #MAX_RELAYED} departed members with the greatest generations are relayed. The others are
 * <i>archived</i>: still listed, but neither in the digest nor probed. A V2 digest is brief only between peers that relay the same
 * members, so the choice follows from replicated facts. A timeout would begin again at each joining member, and a verified crash is
 * known only to those that were there. Former voters of a Raft group in memory come first, because only they show that it has ended.
 *
 * <p><b>Capacity.</b> A full member list gives up a departed or crashed member for a new one.
 */
public final class DepartedMembers {

    /** Each adds two bytes to a SYN, and its keys to a join. */
    private static final int MAX_RELAYED = 16;

    /** The time in which the last keys of a member reach all others. */
    private static final int SPREADING_ROUNDS = 10;
    /** The same for a leave, which its sender delivers itself. Joining members cannot wait, so their digests differ for this long. */
    private static final int LEAVING_ROUNDS = 1;

    /** The time in which a running member becomes live. It is short, so that joining members do not hand departed ones on. */
    private static final int JOINING_ROUNDS = 2;

    /** After this time, no peer has the keys of a member that is only known by name. */
    private static final int KEYLESS_ROUNDS = 30;

    /** The heartbeats of a few rounds, which a silent member may have sent only to others. */
    private static final int UNSEEN_HEARTBEATS = 32;

    private static final Comparator<NodeIdentity> BY_GENERATION = Comparator.comparing(
                    NodeIdentity::generation, Long::compareUnsigned)
            .thenComparing(Comparator.naturalOrder());

    private static final Comparator<TrackedMember> OLDEST_FIRST =
            Comparator.comparing(TrackedMember::identity, BY_GENERATION);

    private static final Comparator<TrackedMember> RELAY_ORDER = Comparator.comparing(DepartedMembers::hasVoted)
            .thenComparing(OLDEST_FIRST)
            .reversed();

    /** Those that are no longer relayed go first, but a member that may be a Raft voter always goes last. */
    private static final Comparator<TrackedMember> REMOVAL_ORDER = Comparator.comparing(DepartedMembers::mayVote)
            .thenComparing(TrackedMember::isInDigest)
            .thenComparing(member -> !member.isLeaving() && !member.wasReplaced())
            .thenComparing(OLDEST_FIRST);

    private final MemberLifecycleRegistry members;

    /** The members that may make room. They are kept for a round, because one digest can ask for thousands of places. */
    private final Deque<TrackedMember> removable = new ArrayDeque<>(0);

    private long removableAtUpdates = -1;
    private long reviewedAtUpdates = -1;
    private int reviewsLeft;
    private long mixedRounds;

    DepartedMembers(MemberLifecycleRegistry members) {
        this.members = members;
    }

    /** Archives members, or relays them again. {@code usesV2} tells whether all live members get V2 digests. */
    public void roundEnds(boolean usesV2, long nowNanos) {
        removable.clear();
        removableAtUpdates = -1;
        if (reviewedAtUpdates != members.index.updates()) {
            reviewsLeft = 2 * KEYLESS_ROUNDS; // outlasts every wait, also with the fast first rounds
        }
        if (reviewsLeft > 0 && canArchive(members.self)) {
            reviewsLeft--;
            review(usesV2, nowNanos);
        }
        reviewedAtUpdates = members.index.updates();
    }

    /** Records that a peer's digest lists an archived member. */
    public void listedByPeer(TrackedMember member) {
        member.markListedByPeer();
        reviewsLeft = Math.max(reviewsLeft, 1);
    }

    private void review(boolean usesV2, long nowNanos) {
        List<TrackedMember> absent = absent();
        if (absent.size() <= MAX_RELAYED) {
            absent.forEach(member -> members.setArchived(member, false));
            return;
        }
        markReplaced(absent);
        boolean doAllArchive = usesV2 && live().allMatch(member -> canArchive(member.node));
        mixedRounds = doAllArchive ? 0 : mixedRounds + 1;
        boolean isMixed = mixedRounds > SPREADING_ROUNDS; // a joining member can be live before its keys arrive
        // A difference from a member that waits longer costs names, so one whose keys have not arrived counts as such.
        boolean doAllArchiveEarly =
                archivesEarly(members.self) && live().allMatch(member -> archivesEarly(member.node));
        int departed = 0;
        for (TrackedMember member : absent.stream().sorted(RELAY_ORDER).toList()) {
            int rounds = member.isLeaving() && (doAllArchiveEarly || member.isArchived())
                    ? LEAVING_ROUNDS
                    : SPREADING_ROUNDS;
            boolean hasSpread = !member.wasEverLive() || isAbsentFor(rounds, member, nowNanos);
            boolean isSurplus = hasSpread && hasDeparted(member, nowNanos) && ++departed > MAX_RELAYED;
            // Other peers would send the identity or the whole state of an omitted member in every handshake.
            boolean mayOmit = doAllArchive || (member.isArchived() && !(isMixed && member.isListedByPeer()));
            members.setArchived(member, isSurplus && mayOmit);
        }
    }

    private static boolean canArchive(NodeState node) {
        return Capabilities.has(node, Member.ARCHIVE);
    }

    /** Returns whether a member waits only {@link #LEAVING_ROUNDS} after a leave, which the capability for items implies. */
    private static boolean archivesEarly(NodeState node) {
        return Capabilities.has(node, Member.ITEMS);
    }

    /** Removes members until the list has a free place, and returns whether it has one. */
    boolean makeRoom(long nowNanos) {
        if (members.isFull() && removable.isEmpty() && removableAtUpdates != members.index.updates()) {
            removableAtUpdates = members.index.updates();
            findRemovable(nowNanos);
        }
        while (members.isFull() && !removable.isEmpty()) {
            TrackedMember member = removable.remove();
            if (!member.isLive() && member.equals(members.find(member.identity()))) {
                remove(member);
            }
        }
        return !members.isFull();
    }

    /** Frees the place of a sender's predecessor, which cannot count as replaced before that sender is admitted. */
    void removePredecessorOf(NodeIdentity sender) {
        absent().stream()
                .filter(member -> IdentitySuccessionRule.hasTakenAddress(sender, member.identity()))
                .min(OLDEST_FIRST)
                .ifPresent(this::remove);
    }

    /** Peers still relay the member, possibly with a later heartbeat than this node has seen. That must not bring it back. */
    private void remove(TrackedMember member) {
        boolean hasEnded = member.isLeaving() || member.isGone() || member.wasReplaced();
        members.remove(member, hasEnded ? HeartbeatValidator.ALLOWANCE : UNSEEN_HEARTBEATS);
    }

    private void findRemovable(long nowNanos) {
        List<TrackedMember> absent = absent();
        markReplaced(absent);
        Set<String> reportedCrashes = live().flatMap(member -> member.shown()
                        .value(ReservedKeys.GONE)
                        .orElse("")
                        .lines()
                        .limit(MemberTable.MAX_REPORTED))
                .collect(Collectors.toSet());
        absent.stream()
                .filter(member -> hasDeparted(member, nowNanos)
                        || member.isGone()
                        || member.isUnlisted()
                        || reportedCrashes.contains(member.identity().toString()))
                .sorted(REMOVAL_ORDER)
                .forEach(removable::add);
    }

    private static boolean mayVote(TrackedMember member) {
        return !member.isLeaving() && member.shown().value(ReservedKeys.GROUP).isPresent();
    }

    private static boolean hasVoted(TrackedMember member) {
        return member.shown().value(ReservedKeys.GROUP_VOTERS).isPresent();
    }

    private boolean hasDeparted(TrackedMember member, long nowNanos) {
        if (member.isLeaving()) {
            return true;
        }
        if (member.isLite() || member.wasReplaced()) {
            return member.wasEverLive() || isAbsentFor(JOINING_ROUNDS, member, nowNanos);
        }
        return !member.wasEverLive() && member.node.maxVersion() == 0 && isAbsentFor(KEYLESS_ROUNDS, member, nowNanos);
    }

    private boolean isAbsentFor(int rounds, TrackedMember member, long nowNanos) {
        return nowNanos - member.deadSinceNanos()
                > rounds * members.config().gossipInterval().toNanos();
    }

    private void markReplaced(List<TrackedMember> absent) {
        Map<GossipAddress, NodeIdentity> latestAtAddress = new HashMap<>();
        Map<String, NodeIdentity> latestWithId = new HashMap<>();
        BinaryOperator<NodeIdentity> later = BinaryOperator.maxBy(BY_GENERATION);
        Stream.concat(
                        Stream.of(members.self.identity()),
                        verified().filter(TrackedMember::maySucceed).map(TrackedMember::identity))
                .forEach(identity -> {
                    latestAtAddress.merge(identity.gossipAddress(), identity, later);
                    latestWithId.merge(identity.nodeId(), identity, later);
                });
        for (TrackedMember member : absent) {
            if (hasSucceeded(latestAtAddress.get(member.identity().gossipAddress()), member)
                    || hasSucceeded(latestWithId.get(member.identity().nodeId()), member)) {
                member.markReplaced();
            }
        }
    }

    /** After a clock was set back, the greater generation is the predecessor. So it must not have ended first. */
    private boolean hasSucceeded(@Nullable NodeIdentity latest, TrackedMember member) {
        if (latest == null
                || Long.compareUnsigned(latest.generation(), member.identity().generation()) <= 0) {
            return false;
        }
        TrackedMember other = members.find(latest); // null for this node
        return other == null
                || other.isLive()
                || !member.wasEverLive()
                || (other.wasEverLive() && other.deadSinceNanos() - member.deadSinceNanos() > 0);
    }

    List<TrackedMember> absent() {
        return verified().filter(member -> !member.isLive()).toList();
    }

    Stream<TrackedMember> live() {
        return verified().filter(TrackedMember::isLive);
    }

    private Stream<TrackedMember> verified() {
        return members.index.unordered().stream().filter(member -> !member.isUnverified());
    }
}
