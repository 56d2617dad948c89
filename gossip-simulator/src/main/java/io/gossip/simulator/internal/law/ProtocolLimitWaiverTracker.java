/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.NodeSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Opens a scoped waiver when a known limit of the protocol affects a member's state, and closes it when the effect has ended.
 *
 * <p>The scopes follow what happens in the run, not the times in the scenario. They are therefore as narrow as the fault, and
 * they stay correct when the shrinker moves or removes actions. There are three causes:
 *
 * <ul>
 *   <li><b>A forged datagram changes a copy.</b> Gossip is not authenticated, so the copy may now be wrong, and other members
 *       replicate it. The invariants about keys are waived for the owner of that copy. An attacker that uses its own
 *       address can change only the copy of an unverified member, because that member may be behind NAT.
 *   <li><b>A generation is reused.</b> Copies of the earlier run cannot be distinguished from copies of the new one, so
 *       {@code agreement-on-keys} is waived for that identity.
 *   <li><b>A datagram arrives after its receiver has removed the sender.</b> It cannot be distinguished from that of a running
 *       member. The receiver can take its old heartbeat as proof that the newer one was forged. It then lists the sender again
 *       when a peer relays a higher value, which can be much later. {@code no-resurrection-of-members} is therefore waived for
 *       this pair until the receiver lists the sender again or stops.
 * </ul>
 *
 * <p>The first two waivers end when all copies are intact and every datagram that could carry a wrong copy has been processed.
 * That can be never: an owner repairs only copies that are ahead of its own version, and a stopped owner repairs nothing.
 * {@link WriteReceiptChecker} tracks forged receipts itself.
 *
 * <p>An engine can keep the copy of a member that it has removed. It updates that copy without events and does not relay it, so
 * the copy holds no waiver open. If it may have become wrong, the waivers open again when the engine lists the member with it.
 */
final class ProtocolLimitWaiverTracker {
    private record LateDatagram(NodeIdentity receiver, NodeIdentity sender) {}

    private record Copy(NodeIdentity holder, NodeIdentity owner) {}

    private static final long NEVER = Long.MAX_VALUE;
    private static final List<String> KEY_INVARIANTS = List.of(
            LawBook.OWN_STATE, LawBook.NOTHING_OVERLOOKED, LawBook.NO_RESURRECTION_OF_KEYS, LawBook.AGREEMENT_ON_KEYS);

    private final ActiveInvariantWaivers waivers;
    private final WriteHistoryTable histories;
    private final ReplicaContentChecker replicaChecker;
    /** The identities whose copies may be wrong, each with the time at which its waivers end if the copies stay intact. */
    private final Map<NodeIdentity, Long> closeAtNanos = new HashMap<>();

    private final Set<LateDatagram> lateDatagrams = new HashSet<>();
    /** The copies of removed members, each with the invariants that a known limit may have made it violate. */
    private final Map<Copy, Set<String>> unlisted = new HashMap<>();
    /** The entries that have left {@link #unlisted} in this step. A copy that was kept is reported in the same step. */
    private final Map<Copy, Set<String>> returning = new HashMap<>();
    /** The copies whose holder has had no heartbeat from the owner's address or a seed node, each with its latest heartbeat. */
    private final Map<Copy, Long> unverified = new HashMap<>();

    private long nowNanos;
    private boolean hasSeenForgery;
    /** The source address of the datagram that is being processed, if an attacker sent it. */
    private @Nullable GossipAddress forgedSource;

    ProtocolLimitWaiverTracker(
            ActiveInvariantWaivers waivers, WriteHistoryTable histories, ReplicaContentChecker replicaChecker) {
        this.waivers = waivers;
        this.histories = histories;
        this.replicaChecker = replicaChecker;
    }

    void now(long nanos) {
        nowNanos = nanos;
    }

    void started(NodeIdentity member) {
        waivers.started(member);
        WriteHistoryTable.History history = histories.of(member);
        if (history != null && history.runs > 1) {
            openUntilIntact(LawBook.AGREEMENT_ON_KEYS, member);
        }
    }

    void receiving(NodeIdentity receiver, GossipAddress source, @Nullable NodeIdentity sender) {
        if (sender == null) {
            forgedSource = source;
            hasSeenForgery = true;
        }
        if (forgedSource != null) {
            unlisted.forEach((copy, invariants) -> {
                if (copy.holder().equals(receiver) && mayForge(copy)) {
                    invariants.addAll(KEY_INVARIANTS);
                }
            });
        }
    }

    /** Returns whether an attacker sent the current datagram, and the trust rules let it change the copy of a real member. */
    private boolean mayForge(Copy copy) {
        return forgedSource != null && (waivers.isMemberAddress(forgedSource) || unverified.containsKey(copy));
    }

    void received(
            NodeIdentity receiver, GossipAddress source, boolean isSeed, ToLongFunction<NodeIdentity> heartbeats) {
        for (Copy copy : List.copyOf(unverified.keySet())) {
            if (copy.holder().equals(receiver)) {
                Long heartbeat = heartbeats.applyAsLong(copy.owner());
                boolean isNew = !heartbeat.equals(unverified.put(copy, heartbeat));
                if (isNew && (isSeed || source.equals(copy.owner().gossipAddress()))) {
                    unverified.remove(copy);
                }
            }
        }
    }

    private boolean mayBeWaived(NodeIdentity owner) {
        return histories.of(owner) != null && KEY_INVARIANTS.stream().anyMatch(waivers::permits);
    }

    void removed(NodeIdentity holder, NodeIdentity owner) {
        if (mayBeWaived(owner)) {
            Set<String> invariants = new HashSet<>(KEY_INVARIANTS);
            invariants.removeIf(invariant -> !waivers.covers(invariant, owner));
            unlisted.put(new Copy(holder, owner), invariants);
        }
    }

    void joined(NodeIdentity holder, NodeIdentity owner) {
        Copy copy = new Copy(holder, owner);
        Set<String> invariants = unlisted.remove(copy);
        if (invariants != null) {
            returning.put(copy, invariants);
        }
        // A predecessor at the holder's own address cannot be behind NAT.
        if (mayBeWaived(owner) && !owner.gossipAddress().equals(holder.gossipAddress())) {
            unverified.put(copy, 0L);
        }
    }

    void receivingFromRemoved(NodeIdentity receiver, NodeIdentity sender) {
        if (waivers.permits(LawBook.NO_RESURRECTION_OF_MEMBERS)) {
            lateDatagrams.add(new LateDatagram(receiver, sender));
            waivers.open(LawBook.NO_RESURRECTION_OF_MEMBERS, sender);
        }
    }

    /** Ends the waiver of a member that an observer lists again, and returns whether this listing is waived. */
    boolean relisted(NodeIdentity observer, NodeIdentity member) {
        boolean hadLateDatagram = lateDatagrams.remove(new LateDatagram(observer, member));
        if (lateDatagrams.stream().noneMatch(late -> late.sender().equals(member))) {
            waivers.close(LawBook.NO_RESURRECTION_OF_MEMBERS, member);
        }
        return hadLateDatagram || waivers.covers(LawBook.NO_RESURRECTION_OF_MEMBERS, null);
    }

    void stopped(NodeIdentity member) {
        stepEnded(); // an engine that throws stops in the middle of a step
        unlisted.keySet().removeIf(copy -> copy.holder().equals(member));
        unverified.keySet().removeIf(copy -> copy.holder().equals(member));
        for (LateDatagram late : List.copyOf(lateDatagrams)) {
            if (late.receiver().equals(member)) {
                relisted(member, late.sender());
            }
        }
    }

    void stepEnded() {
        forgedSource = null;
        returning.clear();
    }

    void copyChanged(NodeIdentity holder, ClusterEvent.KeysChanged keys) {
        NodeIdentity owner = keys.identity();
        if (keys.reset()) {
            returning
                    .getOrDefault(new Copy(holder, owner), Set.of())
                    .forEach(invariant -> openUntilIntact(invariant, owner));
        }
        // A member keeps an invented identity unlisted at first, and may report its forged state in any later step.
        boolean isInvented = hasSeenForgery && histories.of(owner) == null;
        if (isInvented || mayForge(new Copy(holder, owner))) {
            KEY_INVARIANTS.forEach(invariant -> openUntilIntact(invariant, owner));
        } else if (closeAtNanos.containsKey(owner) && !replicaChecker.isIntact(keys)) {
            closeAtNanos.put(owner, NEVER);
        }
    }

    private void openUntilIntact(String invariant, NodeIdentity owner) {
        if (waivers.permits(invariant)) {
            waivers.open(invariant, owner);
            closeAtNanos.put(owner, NEVER);
            unlisted.forEach((copy, invariants) -> {
                if (copy.owner().equals(owner)) {
                    invariants.add(invariant);
                }
            });
        }
    }

    /** Closes the waivers whose cause has ended; see {@link LawBook#reviewWaivers}. */
    void review(Function<NodeIdentity, List<NodeSnapshot>> copiesOf, long drainedAtNanos) {
        for (NodeIdentity owner : List.copyOf(closeAtNanos.keySet())) {
            long closeAt = NEVER;
            if (drainedAtNanos != NEVER && copiesOf.apply(owner).stream().allMatch(replicaChecker::isIntact)) {
                closeAt = Math.min(drainedAtNanos, closeAtNanos.getOrDefault(owner, NEVER));
            }
            if (closeAt < nowNanos) {
                closeAtNanos.remove(owner);
                KEY_INVARIANTS.forEach(invariant -> waivers.close(invariant, owner));
            } else {
                closeAtNanos.put(owner, closeAt);
            }
        }
    }
}
