/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.dissemination.ResolvedCompactDigest;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.reconcile.Digest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two clusters with the same id apart when one inherits an address from the other.
 *
 * <p>A digest is <i>related</i> if it names this node or a member that it knows. An earlier or later run with the same
 * node id and address counts too. Members of one cluster send related digests, however long they were partitioned. Two
 * unrelated nodes may meet only because one has the other as a seed node, and only the initiator knows that. So:
 *
 * <ul>
 * <li>An address without a live member gets a <i>probe</i>, a SYN that names nobody, unless it is a current seed.
 * <li>An unrelated response counts only if it comes from a current seed. But a seed may respond from another address
 * than the one contacted. So after a dropped response, the seeds without a live member get the SYN of a joining node,
 * which lists only its sender. Its receiver learns of this node, and the response is related wherever it comes from.
 * <li>A SYN that was meant for a predecessor at this node's address is answered, but teaches nothing. If this node is
 * the sender's seed, the sender accepts the response, and its next digest is related.
 * </ul>
 *
 * <p>A seed address that came from a lookup is current only for a moment, because its process may have ended since.
 * An unrelated response from it is {@linkplain #takeForeign reported}, so that the driver repeats the lookup. An address
 * that the application asked to gossip with is a current seed for a few seconds.
 *
 * <p>This guards against accidents, not against attackers. Every mistake that keeps nodes apart heals by a later round,
 * as long as they are related or one is a seed of the other.
 */
final class ForeignClusterGuard {
    private static final int MAX_CONTACTS = 4_096;
    private static final long CURRENT_NANOS = 2_000_000_000L;
    private static final long INVITED_NANOS = 10_000_000_000L;

    /** A probe can cost its receiver a full datagram, and a dead member's address is contacted for a day. */
    private static final long PAUSE_NANOS = 60_000_000_000L;

    /** The decision about a received digest. */
    enum Verdict {
        /** Process it. */
        ACCEPT,
        /** Process it and send a SYN, because its sender may not have learned of this node. Only for a response. */
        INTRODUCE,
        /** Respond, but learn nothing from it. Only for a SYN. */
        ANSWER,
        /** Ignore it. Only for a response. */
        DROP,
        /** Ignore it, and tell the operator, because the address has been foreign for long. Only for a response. */
        REPORT
    }

    /** An address that has not sent an accepted digest since this node contacted it. The times are deadlines. */
    private static final class Contact {
        boolean isProbed;
        boolean wasPaused;
        boolean skipsPauseOnce;

        @Nullable
        String rememberedNodeId;

        long invitedNanos;
        long pausedNanos;

        Contact(long nowNanos) {
            invitedNanos = nowNanos;
            pausedNanos = nowNanos;
        }
    }

    private final MemberLifecycleRegistry members;
    private final Map<GossipAddress, Contact> contacts = new LinkedHashMap<>();

    /** The seed addresses that came from lookups, with the time until which each is current. */
    private final Map<GossipAddress, Long> lookedUp = new HashMap<>();

    /** The addresses in {@link #lookedUp} that may have sent a dropped response since their last lookup. */
    private final Set<GossipAddress> awaitingLookup = new LinkedHashSet<>();

    private final Set<GossipAddress> foreign = new LinkedHashSet<>();

    ForeignClusterGuard(MemberLifecycleRegistry members) {
        this.members = members;
    }

    /** Records the result of a lookup, and returns the confirmed seeds that were waiting for it. */
    List<GossipAddress> seedsLookedUp(Set<GossipAddress> all, Set<GossipAddress> confirmed, long nowNanos) {
        long currentNanos = Math.max(CURRENT_NANOS, 2 * intervalNanos());
        lookedUp.keySet().retainAll(all);
        all.forEach(seed -> lookedUp.putIfAbsent(seed, nowNanos));
        confirmed.forEach(seed -> lookedUp.replace(seed, nowNanos + currentNanos));
        List<GossipAddress> due = awaitingLookup.stream()
                .filter(seed -> isCurrentSeed(seed, nowNanos))
                .toList();
        awaitingLookup.retainAll(all);
        due.forEach(awaitingLookup::remove);
        return due;
    }

    /** Treats an address as a current seed for a while. */
    void invite(GossipAddress target, long nowNanos) {
        if (!members.trust.isSeed(target) || lookedUp.containsKey(target)) {
            contact(target, nowNanos).invitedNanos = nowNanos + INVITED_NANOS;
        }
    }

    /** Records the node id that an earlier run of this node knew at an address. */
    void remember(GossipAddress target, String nodeId, long nowNanos) {
        contact(target, nowNanos).rememberedNodeId = nodeId;
    }

    /**
     * Lets the next probe of an address pass a pause, because a peer has relayed a new heartbeat of a member there. The address may
     * have seemed foreign only because one of the two nodes had not joined yet.
     */
    void heardOfMemberAt(GossipAddress target) {
        Contact contact = contacts.get(target);
        if (contact != null) {
            contact.skipsPauseOnce = true;
        }
    }

    /** Returns whether a SYN to an address may name members. Otherwise it must be a probe. */
    boolean mayIntroduce(GossipAddress target, long nowNanos) {
        return members.trust.isLiveMember(target) || isCurrentSeed(target, nowNanos);
    }

    /** Records a probe. Returns false if none may be sent, because the address has recently proved foreign. */
    boolean tryProbe(GossipAddress target, long nowNanos) {
        Contact contact = contact(target, nowNanos);
        contact.isProbed = true;
        boolean isDue =
                members.trust.isSeed(target) || contact.skipsPauseOnce || !isBefore(nowNanos, contact.pausedNanos);
        contact.skipsPauseOnce = false;
        return isDue;
    }

    /** Judges a SYN. {@code resolved} is null for V0 and V1. */
    Verdict syn(Digest digest, @Nullable ResolvedCompactDigest resolved, GossipAddress source, long nowNanos) {
        if (isRelated(digest, resolved, source) || (digest.size() > 0 && isCurrentSeed(source, nowNanos))) {
            contacts.remove(source);
            return Verdict.ACCEPT;
        }
        // A partial digest may omit the predecessor. A joining node sends a whole one.
        boolean isWhole = resolved == null || resolved.isWhole();
        return digest.size() > 0 && isWhole && !listsPredecessor(digest) ? Verdict.ACCEPT : Verdict.ANSWER;
    }

    /** Judges a SYN-ACK. {@code resolved} is null for V0 and V1. */
    Verdict synAck(Digest digest, @Nullable ResolvedCompactDigest resolved, GossipAddress source, long nowNanos) {
        Contact contact = contacts.get(source);
        boolean isProbed = contact != null && contact.isProbed;
        boolean isRelated = isRelated(digest, resolved, source);
        // Between two hosts with several addresses each, not even the response to a lone node's first SYN is related.
        boolean isJoining = members.index.size() == 0 && !isProbed;
        if (isRelated || (digest.size() > 0 && (isJoining || isCurrentSeed(source, nowNanos)))) {
            contacts.remove(source);
            boolean hasLearnedNothing = isProbed || (!isRelated && !isJoining);
            // In V2, the responder asks back instead.
            return resolved == null && hasLearnedNothing ? Verdict.INTRODUCE : Verdict.ACCEPT;
        }
        return digest.size() == 0 ? Verdict.ACCEPT : reject(source, nowNanos);
    }

    /**
     * Returns the current seeds without a live member, any of which may have sent a dropped response from another
     * address. The outdated ones are reported, and {@link #seedsLookedUp} returns them if they are confirmed.
     */
    List<GossipAddress> seedsToJoin(long nowNanos) {
        List<GossipAddress> current = new ArrayList<>();
        for (GossipAddress seed : members.trust.seedsWithoutLiveMember()) {
            if (isCurrentSeed(seed, nowNanos)) {
                current.add(seed);
            } else {
                doubt(seed);
            }
        }
        return current;
    }

    private void doubt(GossipAddress address) {
        if (foreign.size() < MAX_CONTACTS) {
            foreign.add(address);
        }
        if (lookedUp.containsKey(address)) {
            awaitingLookup.add(address);
        }
    }

    private Verdict reject(GossipAddress source, long nowNanos) {
        Contact contact = contact(source, nowNanos);
        doubt(source);
        if (isBefore(nowNanos, contact.pausedNanos)) {
            return Verdict.DROP;
        }
        boolean hasLasted = contact.wasPaused;
        contact.wasPaused = true;
        contact.pausedNanos = nowNanos + PAUSE_NANOS;
        return hasLasted ? Verdict.REPORT : Verdict.DROP;
    }

    /** Returns the addresses that may have sent a dropped response since the last call. */
    List<GossipAddress> takeForeign() {
        if (foreign.isEmpty()) {
            return List.of();
        }
        List<GossipAddress> taken = List.copyOf(foreign);
        foreign.clear();
        return taken;
    }

    private boolean isCurrentSeed(GossipAddress address, long nowNanos) {
        Long currentNanos = lookedUp.get(address);
        Contact contact = contacts.get(address);
        return (members.trust.isSeed(address) && (currentNanos == null || isBefore(nowNanos, currentNanos)))
                || (contact != null && isBefore(nowNanos, contact.invitedNanos));
    }

    private boolean isRelated(Digest digest, @Nullable ResolvedCompactDigest resolved, GossipAddress source) {
        if (resolved != null && resolved.heard() > 0) {
            return true;
        }
        NodeIdentity self = members.self.identity();
        for (int i = 0; i < digest.size(); i++) {
            NodeIdentity listed = digest.identity(i);
            if (members.find(listed) != null || isRunOf(self, listed) || members.deadNodes.contains(listed)) {
                return true;
            }
        }
        List<NodeIdentity> atSource = digest.size() == 0 ? List.of() : membersAt(source);
        for (int i = 0; i < digest.size(); i++) {
            NodeIdentity listed = digest.identity(i);
            Contact contact = contacts.get(listed.gossipAddress());
            if ((contact != null && listed.nodeId().equals(contact.rememberedNodeId))
                    || (listed.gossipAddress().equals(source)
                            && atSource.stream().anyMatch(known -> isRunOf(known, listed)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isRunOf(NodeIdentity known, NodeIdentity listed) {
        return known.gossipAddress().equals(listed.gossipAddress())
                && known.nodeId().equals(listed.nodeId());
    }

    private boolean listsPredecessor(Digest unrelated) {
        GossipAddress own = members.self.identity().gossipAddress();
        for (int i = 0; i < unrelated.size(); i++) {
            if (unrelated.identity(i).gossipAddress().equals(own)) {
                return true;
            }
        }
        return false;
    }

    private List<NodeIdentity> membersAt(GossipAddress address) {
        List<NodeIdentity> found = new ArrayList<>();
        for (TrackedMember member : members.index.unordered()) {
            if (members.index.isAt(member.slot(), address)) {
                found.add(member.identity());
            }
        }
        return found;
    }

    private Contact contact(GossipAddress address, long nowNanos) {
        Contact contact = contacts.remove(address); // moves it to the end of the insertion order
        contact = contact == null ? new Contact(nowNanos) : contact;
        contacts.put(address, contact);
        if (contacts.size() > MAX_CONTACTS) {
            contacts.remove(contacts.keySet().iterator().next());
        }
        return contact;
    }

    private long intervalNanos() {
        return members.config().gossipInterval().toNanos();
    }

    private static boolean isBefore(long nowNanos, long deadlineNanos) {
        return nowNanos - deadlineNanos < 0;
    }
}
