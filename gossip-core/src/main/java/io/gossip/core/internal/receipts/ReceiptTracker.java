/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.receipts;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.Input;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.eagerpush.EagerPush;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.membership.Member;
import io.gossip.core.internal.membership.MemberRegistry;
import io.gossip.core.internal.negotiation.ProtocolNegotiator;
import io.gossip.core.internal.sending.OutgoingMessages;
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
public final class ReceiptTracker {
    /** The time after which a request without a response is considered lost. */
    private static final long PATIENCE_NANOS = 100_000_000;

    /** Another member, and the version of the local state that it has at least. Versions are unsigned. */
    private static final class Reader {
        final Member member;
        long knows;
        /** Whether the member itself has reported {@link #knows}, which may be 0. */
        boolean hasSaid;

        boolean isAsked;
        long askedFrom;
        long askedNanos;

        Reader(Member member) {
            this.member = member;
        }

        boolean lacks(long version) {
            return Long.compareUnsigned(knows, version) < 0;
        }
    }

    private record Wait(long id, long version, long untilNanos, Set<Reader> open) {}

    private final MemberRegistry members;
    private final OutgoingMessages outgoing;
    private final ProtocolNegotiator versions;
    private final EagerPush push;
    private final EffectBuffer effects;

    /**
     * The peers by address, because receipts do not name their sender. An address has several while a predecessor there
     * still counts as live.
     */
    private final Map<GossipAddress, List<Reader>> readers = new HashMap<>();

    private final List<Wait> waits = new ArrayList<>();

    public ReceiptTracker(
            MemberRegistry members,
            OutgoingMessages outgoing,
            ProtocolNegotiator versions,
            EagerPush push,
            EffectBuffer effects) {
        this.members = members;
        this.outgoing = outgoing;
        this.versions = versions;
        this.push = push;
        this.effects = effects;
    }

    public void await(Input.KnowledgeAwaited awaited, long nowNanos) {
        readers.values().forEach(there -> there.removeIf(reader -> !reader.member.isLive()));
        readers.values().removeIf(List::isEmpty);
        Set<Reader> open = new LinkedHashSet<>();
        for (Member member : members.inOrder()) {
            GossipAddress address = member.identity().gossipAddress();
            boolean counts = awaited.members().isEmpty() || awaited.members().contains(member.identity());
            if (counts && member.isLive() && !member.isUnlisted() && members.canBeElsewhere(address)) {
                open.add(reader(member));
            }
        }
        long version = isPossible(awaited.version()) ? awaited.version() : members.self.maxVersion();
        waits.add(new Wait(awaited.id(), version, nowNanos + awaited.timeoutNanos(), open));
    }

    private Reader reader(Member member) {
        List<Reader> there = readers.computeIfAbsent(member.identity().gossipAddress(), none -> new ArrayList<>(1));
        for (Reader reader : there) {
            if (reader.member.equals(member)) {
                return reader;
            }
        }
        Reader reader = new Reader(member);
        there.add(reader);
        return reader;
    }

    /** Records the version of the local state that a member's digest showed. */
    public void heard(GossipAddress source, long version) {
        for (Reader reader : mayKnow(source, version)) {
            if (reader.lacks(version)) {
                reader.knows = version;
                reader.hasSaid = true;
            }
        }
    }

    /** Records the version of the local state that a member's receipt confirmed. */
    public void told(GossipAddress source, long version) {
        for (Reader reader : mayKnow(source, version)) {
            reader.knows = version;
            reader.hasSaid = true;
            // Repeating a request that did not advance the member would not help before the rounds have.
            if (version != reader.askedFrom) {
                reader.isAsked = false;
            }
        }
    }

    private List<Reader> mayKnow(GossipAddress source, long version) {
        return isPossible(version) ? readers.getOrDefault(source, List.of()) : List.of();
    }

    private boolean isPossible(long version) {
        return Long.compareUnsigned(version, members.self.maxVersion()) <= 0;
    }

    /** Sends a member a receipt for its state. */
    public void answer(Member member) {
        GossipAddress target = member.identity().gossipAddress();
        send(outgoing.receipt(versions.towards(target), member, 0, false), target);
    }

    public void stepEnds(long nowNanos) {
        if (waits.isEmpty()) {
            return;
        }
        settle(nowNanos);
        for (Wait wait : waits) {
            for (Reader reader : wait.open) {
                if (!reader.isAsked || nowNanos - reader.askedNanos >= PATIENCE_NANOS) {
                    ask(reader, wait.version, nowNanos);
                }
            }
        }
        for (Wait wait : waits) {
            effects.wakeWithin(Math.min(PATIENCE_NANOS, wait.untilNanos - nowNanos));
        }
    }

    private void settle(long nowNanos) {
        for (Iterator<Wait> all = waits.iterator(); all.hasNext(); ) {
            Wait wait = all.next();
            wait.open.removeIf(reader -> !reader.lacks(wait.version) || !reader.member.isLive());
            if (wait.open.isEmpty() || nowNanos - wait.untilNanos >= 0) {
                all.remove();
                Set<NodeIdentity> missing = wait.open.stream()
                        .map(reader -> reader.member.identity())
                        .collect(Collectors.toUnmodifiableSet());
                effects.add(new Effect.KnowledgeSettled(wait.id, missing));
            }
        }
    }

    private void ask(Reader reader, long version, long nowNanos) {
        if (!reader.member.capabilities().givesReceipts()) {
            return;
        }
        reader.isAsked = true;
        reader.askedNanos = nowNanos;
        // A member that lacks more reports that, and gets it with the next request.
        reader.askedFrom = reader.hasSaid ? reader.knows : push.reachBack(members.self, version - 1);
        GossipAddress target = reader.member.identity().gossipAddress();
        send(outgoing.receipt(versions.towards(target), reader.member, reader.askedFrom, true), target);
    }

    private void send(byte[] datagram, GossipAddress target) {
        effects.send(new Effect.Send(datagram, target, Effect.Purpose.RECEIPT, EngineStats.DatagramType.ACK));
    }
}
