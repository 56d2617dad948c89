/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.engine.Input;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.SolicitedResponseFilter;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks which members have received the local state up to a version, for callers that wait for that.
 *
 * <p>Digests show this too, but a node receives only a few per round. Each awaited member is therefore sent the new
 * versions together with a receipt request, and responds in a few bytes. Members that do not support receipts confirm
 * through their digests.
 *
 * <p>At most one request per member is in flight. Writes that are made meanwhile go with the next one.
 *
 * <p>Datagrams do not name their sender, and those of a predecessor at the same address can arrive arbitrarily late. A
 * version therefore counts for a member only if a predecessor cannot have reported it: either it was written after this node
 * learned of the member, or it comes in a digest that lists the member. If a receipt is not enough for that, a SYN fetches a
 * digest.
 */
public final class WriteReceiptTracker {
    /** The time after which a request without a response is considered lost. */
    private static final long RETRY_NANOS = 100_000_000;

    /** Another member, and how far it has received the local state. Versions are unsigned. */
    private static final class Peer {
        final TrackedMember member;
        /** The version that the member has at least. */
        long confirmed;
        /**
         * The version at which the next request starts. It exceeds {@link #confirmed} after a receipt that a predecessor may
         * have sent.
         */
        long reported;
        /** Whether {@link #reported}, which may be 0, has come from the member's address. */
        boolean hasReported;

        boolean isAsked;
        long askedFrom;
        long askedNanos;
        /** Whether the request is the first to follow a datagram with its entry, which it can overtake. */
        boolean mayHaveOvertaken;

        Peer(TrackedMember member) {
            this.member = member;
        }

        boolean lacks(long version) {
            return Long.compareUnsigned(confirmed, version) < 0;
        }

        boolean predecessorMayHave(long version) {
            return Long.compareUnsigned(version, member.localVersionAtAdmission()) <= 0;
        }

        boolean hasDoubtfulReceipt() {
            return lacks(reported);
        }

        void confirmByDigest(long version) {
            if (lacks(version)) {
                isAsked &= !hasDoubtfulReceipt(); // the SYN has its response, so the next request need not wait
                confirmed = version;
            }
            report(confirmed);
        }

        void report(long version) {
            reported = version;
            hasReported = true;
        }
    }

    private record Wait(long id, long version, long untilNanos, Set<Peer> open) {}

    private final MemberLifecycleRegistry members;
    private final OutgoingMessageEncoder outgoing;
    private final ProtocolVersionNegotiator versions;
    private final EagerUpdatePusher push;
    private final SolicitedResponseFilter solicited;
    private final EffectBuffer effects;

    /**
     * The peers by address, because receipts do not name their sender. An address has several while a predecessor there
     * still counts as live.
     */
    private final Map<GossipAddress, List<Peer>> peers = new HashMap<>();

    private final List<Wait> waits = new ArrayList<>();

    public WriteReceiptTracker(
            MemberLifecycleRegistry members,
            OutgoingMessageEncoder outgoing,
            ProtocolVersionNegotiator versions,
            EagerUpdatePusher push,
            SolicitedResponseFilter solicited,
            EffectBuffer effects) {
        this.members = members;
        this.outgoing = outgoing;
        this.versions = versions;
        this.push = push;
        this.solicited = solicited;
        this.effects = effects;
    }

    public void await(Input.KnowledgeAwaited awaited, long nowNanos) {
        peers.values().forEach(atAddress -> atAddress.removeIf(peer -> !peer.member.isLive()));
        peers.values().removeIf(List::isEmpty);
        Set<Peer> open = new LinkedHashSet<>();
        for (TrackedMember member : members.inOrder()) {
            GossipAddress address = member.identity().gossipAddress();
            boolean counts = awaited.members().isEmpty() || awaited.members().contains(member.identity());
            if (counts && member.isLive() && !member.isUnlisted() && members.isPeerAddress(address)) {
                open.add(peer(member));
            }
        }
        long version = isPossible(awaited.version()) ? awaited.version() : members.self.maxVersion();
        waits.add(new Wait(awaited.id(), version, nowNanos + awaited.timeoutNanos(), open));
    }

    private Peer peer(TrackedMember member) {
        List<Peer> atAddress = peers.computeIfAbsent(member.identity().gossipAddress(), none -> new ArrayList<>(1));
        for (Peer peer : atAddress) {
            if (peer.member.equals(member)) {
                return peer;
            }
        }
        Peer peer = new Peer(member);
        atAddress.add(peer);
        return peer;
    }

    /**
     * Records the version of the local state that a digest shows.
     *
     * @param isListed tests whether the digest lists an identity
     */
    public void digestShows(GossipAddress source, long version, Predicate<NodeIdentity> isListed) {
        for (Peer peer : mayKnow(source, version)) {
            boolean isUseful = peer.lacks(version) || peer.hasDoubtfulReceipt();
            if (isUseful && (!peer.predecessorMayHave(version) || isListed.test(peer.member.identity()))) {
                peer.confirmByDigest(version);
            }
        }
    }

    /** Records the version of the local state that a receipt shows, which may be lower than an earlier one. */
    public void receiptShows(GossipAddress source, long version) {
        for (Peer peer : mayKnow(source, version)) {
            if (!peer.lacks(version) || !peer.predecessorMayHave(version)) {
                peer.confirmed = version;
            }
            peer.report(version);
            // Repeating a request that did not advance the member would not help before the rounds have.
            if (version != peer.askedFrom || peer.mayHaveOvertaken) {
                peer.isAsked = false;
            }
        }
    }

    private List<Peer> mayKnow(GossipAddress source, long version) {
        return isPossible(version) ? peers.getOrDefault(source, List.of()) : List.of();
    }

    private boolean isPossible(long version) {
        return Long.compareUnsigned(version, members.self.maxVersion()) <= 0;
    }

    /** Sends a member a receipt for its state. */
    public void answer(TrackedMember member) {
        GossipAddress target = member.identity().gossipAddress();
        send(outgoing.receipt(versions.towards(target), member, 0, false), DatagramType.ACK, target);
    }

    public void stepEnds(long nowNanos) {
        if (waits.isEmpty()) {
            return;
        }
        settle(nowNanos);
        for (Wait wait : waits) {
            for (Peer peer : wait.open) {
                if (!peer.isAsked || nowNanos - peer.askedNanos >= RETRY_NANOS) {
                    ask(peer, wait.version, nowNanos);
                }
            }
        }
        for (Wait wait : waits) {
            effects.wakeWithin(Math.min(RETRY_NANOS, wait.untilNanos - nowNanos));
        }
    }

    private void settle(long nowNanos) {
        for (Iterator<Wait> all = waits.iterator(); all.hasNext(); ) {
            Wait wait = all.next();
            wait.open.removeIf(peer -> !peer.lacks(wait.version) || !peer.member.isLive());
            if (wait.open.isEmpty() || nowNanos - wait.untilNanos >= 0) {
                all.remove();
                Set<NodeIdentity> missing =
                        wait.open.stream().map(peer -> peer.member.identity()).collect(Collectors.toUnmodifiableSet());
                effects.add(new Effect.KnowledgeSettled(wait.id, missing));
            }
        }
    }

    private void ask(Peer peer, long version, long nowNanos) {
        if (!peer.member.capabilities().supportsReceipts()) {
            return;
        }
        peer.isAsked = true;
        peer.askedNanos = nowNanos;
        peer.mayHaveOvertaken = false;
        long formerFrom = peer.askedFrom;
        // A member that lacks more reports that, and gets it with the next request.
        peer.askedFrom = peer.hasReported ? peer.reported : push.reachBack(members.self, version - 1);
        GossipAddress target = peer.member.identity().gossipAddress();
        solicited.asked(target, nowNanos);
        ProtocolVersion protocol = versions.towards(target);
        if (Long.compareUnsigned(peer.reported, version) < 0) {
            byte[] request = outgoing.receipt(protocol, peer.member, peer.askedFrom, true);
            if (outgoing.wasRequestBlocked()) { // the rounds would carry about one such entry a second
                peer.mayHaveOvertaken = peer.askedFrom != formerFrom;
                int maxBytes = members.config().maxDatagramBytes();
                send(
                        outgoing.push(protocol, Map.of(members.self, peer.askedFrom), target, maxBytes)
                                .datagram(),
                        DatagramType.ACK,
                        target);
            }
            send(request, DatagramType.ACK, target);
        } else { // a receipt has shown the version, and only its sender is in doubt
            byte[] syn = protocol == ProtocolVersion.V2 ? outgoing.synAboutSelf() : outgoing.syn(protocol, target);
            send(syn, DatagramType.SYN, target);
        }
    }

    private void send(byte[] datagram, DatagramType type, GossipAddress target) {
        effects.send(new Effect.Send(datagram, target, Effect.Purpose.RECEIPT, type));
    }
}
