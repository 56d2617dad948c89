/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.receipts;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.Input;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.eagerpush.EagerUpdatePusher;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.negotiation.ProtocolVersionNegotiator;
import io.gossip.core.internal.sending.OutgoingMessageEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks which members have received the local state up to a version, for callers that wait for that.
 *
 * <p>Digests show this too, but a node receives only a few per round. Each awaited member is therefore sent the new
 * versions together with a receipt request, and responds in a few bytes. Members that do not support receipts confirm
 * through their digests.
 *
 * <p>At most one request per member is in flight. Writes that are made meanwhile go with the next one.
 */
public final class WriteReceiptTracker {
    /** The time after which a request without a response is considered lost. */
    private static final long RETRY_NANOS = 100_000_000;

    /** Another member, and the version of the local state that it has at least. Versions are unsigned. */
    private static final class Peer {
        final TrackedMember member;
        long knows;
        /** Whether the member itself has reported {@link #knows}, which may be 0. */
        boolean hasReported;

        boolean isAsked;
        long askedFrom;
        long askedNanos;

        Peer(TrackedMember member) {
            this.member = member;
        }

        boolean lacks(long version) {
            return Long.compareUnsigned(knows, version) < 0;
        }
    }

    private record Wait(long id, long version, long untilNanos, Set<Peer> open) {}

    private final MemberLifecycleRegistry members;
    private final OutgoingMessageEncoder outgoing;
    private final ProtocolVersionNegotiator versions;
    private final EagerUpdatePusher push;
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
            EffectBuffer effects) {
        this.members = members;
        this.outgoing = outgoing;
        this.versions = versions;
        this.push = push;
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

    /** Records the version of the local state that a member's digest showed. */
    public void heard(GossipAddress source, long version) {
        for (Peer peer : mayKnow(source, version)) {
            if (peer.lacks(version)) {
                peer.knows = version;
                peer.hasReported = true;
            }
        }
    }

    /** Records the version of the local state that a member's receipt confirmed. */
    public void confirmed(GossipAddress source, long version) {
        for (Peer peer : mayKnow(source, version)) {
            peer.knows = version;
            peer.hasReported = true;
            // Repeating a request that did not advance the member would not help before the rounds have.
            if (version != peer.askedFrom) {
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
        send(outgoing.receipt(versions.towards(target), member, 0, false), target);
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
        // A member that lacks more reports that, and gets it with the next request.
        peer.askedFrom = peer.hasReported ? peer.knows : push.reachBack(members.self, version - 1);
        GossipAddress target = peer.member.identity().gossipAddress();
        send(outgoing.receipt(versions.towards(target), peer.member, peer.askedFrom, true), target);
    }

    private void send(byte[] datagram, GossipAddress target) {
        effects.send(new Effect.Send(datagram, target, Effect.Purpose.RECEIPT, EngineStats.DatagramType.ACK));
    }
}
