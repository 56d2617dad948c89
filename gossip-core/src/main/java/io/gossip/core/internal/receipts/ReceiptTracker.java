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
 * Finds out who knows our state up to a version, for those who wait for it.
 *
 * <p>Digests tell it as well, but a member hears only a few others per round. So each member that is waited for is sent what
 * is new together with a question, and answers in a few bytes. Who does not give receipts is confirmed by its digests.
 *
 * <p>At most one question to a member is open; what is written meanwhile goes with the next one.
 */
public final class ReceiptTracker {
    /** An answer that has not come by then is taken for lost. */
    private static final long PATIENCE_NANOS = 100_000_000;

    /** Another member, and how far it knows us at least; versions are unsigned. */
    private static final class Reader {
        final Member member;
        long knows;
        /** Whether {@link #knows} is what it has said, which may be 0. */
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

    /** Several at an address while one whose address another has taken still counts as live: answers do not name who gives them. */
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

    /** A digest showed how far a member knows us. */
    public void heard(GossipAddress source, long version) {
        for (Reader reader : mayKnow(source, version)) {
            if (reader.lacks(version)) {
                reader.knows = version;
                reader.hasSaid = true;
            }
        }
    }

    /** A member says how far it knows us. */
    public void told(GossipAddress source, long version) {
        for (Reader reader : mayKnow(source, version)) {
            reader.knows = version;
            reader.hasSaid = true;
            // A question that brought it no further would not help a second time: the rounds have to, first.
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

    /** Tells a member how far we know it. */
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
        // Whoever lacks more says so, and gets it with the next question.
        reader.askedFrom = reader.hasSaid ? reader.knows : push.reachBack(members.self, version - 1);
        GossipAddress target = reader.member.identity().gossipAddress();
        send(outgoing.receipt(versions.towards(target), reader.member, reader.askedFrom, true), target);
    }

    private void send(byte[] datagram, GossipAddress target) {
        effects.send(new Effect.Send(datagram, target, Effect.Purpose.RECEIPT, EngineStats.DatagramType.ACK));
    }
}
