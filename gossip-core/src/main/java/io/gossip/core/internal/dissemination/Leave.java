/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.state.NodeDelta;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * Delivers the state of a closing node to a few <i>witnesses</i>, until they have confirmed the version of its leave, and so all
 * earlier writes. They relay it to the rest. Waiting for all would let any silent member delay every stop.
 *
 * <p>The last versions travel ahead of the first SYN, so an ordinary leave takes one round trip. A backlog follows in receipt
 * requests while those make progress. Otherwise it follows in handshakes, which every implementation answers, also for a member
 * that has left, and which adapt to a lossy path.
 *
 * <p>When members stop together, none may wait for one that has gone. So the last versions go to all live members, and those
 * that have just left get a receipt. A witness may also be leaving behind a backlog of its own, and then relays nothing. Its last
 * versions show that, although they cannot be applied yet, and it no longer counts. A witness may still leave just after it has confirmed.
 * So the oldest members, which a scale-down usually keeps, are asked too, but are awaited only once they have responded.
 */
public final class Leave {
    /** A delta is rejected unless it begins at or below the receiver's version, which is not known. */
    private static final int LAST_VERSIONS = 16;

    /** The time in which a new member may still become live, and one that has left may still be waiting. */
    private static final long RECENT_NANOS = 10_000_000_000L;

    /** Each gets its own copy of a backlog. */
    private static final int OLDEST_WITNESSES = 24;

    private static final long MIN_RETRY_NANOS = 20_000_000;
    private static final long MAX_RETRY_NANOS = 200_000_000;

    /** A SYN can overtake the delta before it. More responses without progress mean that the witness cannot take the delta. */
    private static final int MAX_STALLS = 2;

    /** Versions are unsigned. */
    private final class Witness {
        final TrackedMember member;
        boolean isRequired;
        boolean usesReceipts;
        boolean hasResponded;
        boolean hasConfirmed;
        long shown;
        long askedFrom;
        long askedNanos;
        long retryNanos = MAX_RETRY_NANOS / 2;
        int stalls;

        Witness(TrackedMember member, long askedFrom, long nowNanos) {
            this.member = member;
            this.usesReceipts = member.isLive() && member.capabilities().supportsReceipts();
            this.askedFrom = askedFrom;
            this.askedNanos = nowNanos;
        }

        boolean isAwaited() {
            return isRequired && !hasConfirmed && !hasEnded(member) && (member.isLive() || !member.wasEverLive());
        }
    }

    private final MemberLifecycleRegistry members;
    private final OutgoingMessageEncoder outgoing;
    private final ProtocolVersionNegotiator versions;
    private final EffectBuffer effects;
    private final Supplier<List<GossipAddress>> selectTargets;
    private final ObjLongConsumer<GossipAddress> sendSyn;

    private final List<Witness> witnesses = new ArrayList<>();
    private final Set<TrackedMember> notified = new HashSet<>();
    private final Set<TrackedMember> released = new HashSet<>();

    /** The members whose leave has recently arrived ahead of their backlog. */
    private final Map<TrackedMember, Long> closingSinceNanos = new HashMap<>();

    private long reviewedPeersVersion = -1;

    /** The version to confirm, or 0 before the leave. */
    private long version;

    public Leave(
            MemberLifecycleRegistry members,
            OutgoingMessageEncoder outgoing,
            ProtocolVersionNegotiator versions,
            EffectBuffer effects,
            Supplier<List<GossipAddress>> selectTargets,
            ObjLongConsumer<GossipAddress> sendSyn) {
        this.members = members;
        this.outgoing = outgoing;
        this.versions = versions;
        this.effects = effects;
        this.selectTargets = selectTargets;
        this.sendSyn = sendSyn;
    }

    /** Begins to deliver the local state, which must hold the leave and be signed. */
    public void begin(long nowNanos) {
        version = members.self.maxVersion();
        witnesses.clear();
        addWitnesses(nowNanos);
    }

    /** Reads a delta that a member has sent about itself, and that could not be applied. */
    public void skipped(TrackedMember member, NodeDelta delta, long nowNanos) {
        boolean leaves = delta.mutations().stream()
                .anyMatch(entry ->
                        entry.key().equals(ReservedKeys.STATE) && entry.value().equals(ReservedKeys.LEAVING));
        if (leaves && member.isLive() && closingSinceNanos.put(member, nowNanos) == null) {
            reviewedPeersVersion = -1;
        }
    }

    private void addWitnesses(long nowNanos) {
        long from = lastVersionsFrom();
        byte[] lastVersions = push(from).datagram();
        witnesses.removeIf(witness -> !witness.isRequired);
        List<TrackedMember> oldestFirst = members.inOrder().stream()
                .filter(member -> mayBeRunning(member, nowNanos))
                .sorted(Comparator.comparing(member -> member.identity().generation(), Long::compareUnsigned))
                .toList();
        List<GossipAddress> targets = targetsAmong(oldestFirst);
        for (int i = 0; i < oldestFirst.size(); i++) {
            TrackedMember member = oldestFirst.get(i);
            Witness witness = new Witness(member, from, nowNanos);
            witness.isRequired = targets.contains(addressOf(member));
            if (witness.isRequired || (witness.usesReceipts && i < OLDEST_WITNESSES)) {
                witnesses.add(witness);
                if (witness.usesReceipts) {
                    send(receiptRequest(witness), member);
                    if (outgoing.wasRequestWhole(member, from)) {
                        notified.add(member);
                    }
                }
            }
        }
        // A receipt request has less room than a push, and may have ended before the leave.
        for (TrackedMember member : members.inOrder()) {
            if ((mayBeRunning(member, nowNanos) || closingSinceNanos.containsKey(member)) && notified.add(member)) {
                send(lastVersions, member);
            }
        }
        targets.forEach(target -> sendSyn.accept(target, nowNanos));
    }

    /** {@return random members, or the oldest candidates if all of those are closing} */
    private List<GossipAddress> targetsAmong(List<TrackedMember> candidates) {
        List<GossipAddress> random = selectTargets.get();
        List<GossipAddress> staying = candidates.stream()
                .filter(TrackedMember::isLive)
                .map(Leave::addressOf)
                .toList();
        return staying.isEmpty() || staying.stream().anyMatch(random::contains)
                ? random
                : staying.stream().limit(random.size()).toList();
    }

    private boolean stays(TrackedMember member) {
        return member.isLive() && !hasEnded(member);
    }

    /** {@return the version after which the rest fits into one packet} */
    private long lastVersionsFrom() {
        long count = Math.min(version, LAST_VERSIONS);
        while (count > 1 && push(version - count).isTruncated()) {
            count--;
        }
        return version - count;
    }

    private OutgoingMessageEncoder.Push push(long from) {
        GossipAddress anybody = members.self.identity().gossipAddress(); // the local state is the same for all
        return outgoing.push(versions.version(), Map.of(members.self, from), anybody, EagerUpdatePusher.MAX_BYTES);
    }

    /** Records the version of the local state that a digest or a receipt shows. */
    public void shown(GossipAddress source, long shown, boolean isReceipt) {
        for (int i = 0; i < witnesses.size(); i++) {
            Witness witness = witnesses.get(i);
            if (addressOf(witness.member).equals(source)
                    && Long.compareUnsigned(shown, members.self.maxVersion()) <= 0) {
                witness.shown = shown;
                witness.isRequired = true;
                witness.hasResponded |= isReceipt == witness.usesReceipts;
            }
        }
    }

    /** Versions count only here, because a receipt corrects the digest of a read-ahead request in the same datagram. */
    public void stepEnds(long nowNanos) {
        if (version == 0) {
            if (!closingSinceNanos.isEmpty()) {
                closingSinceNanos.values().removeIf(since -> nowNanos - since >= RECENT_NANOS);
            }
            return;
        }
        witnesses.forEach(witness -> witness.hasConfirmed |= Long.compareUnsigned(witness.shown, version) >= 0);
        if (reviewedPeersVersion != members.peersVersion()) {
            reviewedPeersVersion = members.peersVersion();
            membersChanged(nowNanos);
        }
        for (Witness witness : witnesses) {
            if (witness.isAwaited()) {
                proceed(witness, nowNanos);
                effects.wakeWithin(witness.askedNanos + witness.retryNanos - nowNanos);
            }
        }
    }

    private void membersChanged(long nowNanos) {
        for (TrackedMember member : members.inOrder()) {
            boolean mayBeWaiting = member.isLeaving() && nowNanos - member.leavingSinceNanos() < RECENT_NANOS;
            if (mayBeWaiting && members.isPeerAddress(addressOf(member)) && released.add(member)) {
                send(outgoing.receipt(versions.towards(addressOf(member)), member, 0, false), member);
            }
        }
        // In a scale-down, all witnesses may leave too, and then tell nobody.
        if (witnesses.stream().noneMatch(witness -> witness.isRequired && stays(witness.member))
                && members.inOrder().stream().anyMatch(this::stays)) {
            addWitnesses(nowNanos);
        }
    }

    private void proceed(Witness witness, long nowNanos) {
        long waitedNanos = nowNanos - witness.askedNanos;
        boolean hasResponded = witness.hasResponded;
        witness.hasResponded = false;
        if (hasResponded && witness.shown != witness.askedFrom) {
            witness.stalls = 0;
            witness.retryNanos = Math.min(MAX_RETRY_NANOS, MIN_RETRY_NANOS + 2 * waitedNanos);
        } else if (hasResponded && witness.stalls < MAX_STALLS) {
            witness.stalls++;
            witness.usesReceipts = false;
        } else if (waitedNanos >= witness.retryNanos) {
            witness.retryNanos = Math.min(MAX_RETRY_NANOS, 2 * witness.retryNanos);
            witness.usesReceipts = false;
        } else {
            return;
        }
        witness.askedFrom = witness.shown;
        witness.askedNanos = nowNanos;
        if (witness.usesReceipts) {
            send(receiptRequest(witness), witness.member);
        } else {
            sendSyn.accept(addressOf(witness.member), nowNanos);
        }
    }

    /** {@return whether the leave has begun, and no witness is left to wait for} */
    public boolean isOver() {
        return version != 0 && witnesses.stream().noneMatch(Witness::isAwaited);
    }

    /** {@return the witnesses that were running and have not confirmed, with the version that each has shown, or 0} */
    public Map<NodeIdentity, Long> unconfirmed() {
        Map<NodeIdentity, Long> shown = new LinkedHashMap<>();
        for (Witness witness : witnesses) {
            boolean wasRunning = witness.member.wasEverLive() || witness.shown != 0;
            if (witness.isRequired && !witness.hasConfirmed && wasRunning && !hasEnded(witness.member)) {
                shown.put(witness.member.identity(), witness.shown);
            }
        }
        return shown;
    }

    private boolean mayBeRunning(TrackedMember member, long nowNanos) {
        boolean isJoining = !member.wasEverLive() && nowNanos - member.graceSinceNanos() < RECENT_NANOS;
        return (member.isLive() || isJoining) && !hasEnded(member) && members.isPeerAddress(addressOf(member));
    }

    private boolean hasEnded(TrackedMember member) {
        return member.isLeaving()
                || member.isGone()
                || member.isRetired()
                || member.isUnlisted()
                || closingSinceNanos.containsKey(member);
    }

    private byte[] receiptRequest(Witness witness) {
        return outgoing.receipt(versions.towards(addressOf(witness.member)), witness.member, witness.askedFrom, true);
    }

    private void send(byte[] ack, TrackedMember target) {
        effects.send(new Effect.Send(ack, addressOf(target), Effect.Purpose.RECEIPT, DatagramType.ACK));
    }

    private static GossipAddress addressOf(TrackedMember member) {
        return member.identity().gossipAddress();
    }
}
