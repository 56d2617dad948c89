/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.controlkeys.ControlKeyClassifier;
import io.gossip.core.internal.table.Copies;
import io.gossip.core.internal.table.Copy;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.state.AppliedDelta;
import io.gossip.core.state.DeltaVerdict;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Passes the engine's observations to the unfinished {@linkplain KeyTransfer transfers}, and keeps the event bus consumers that a
 * reset has dropped until its refill ends. The event bus cannot keep them itself: it has no index of a dead member, and after a
 * partition, the reset often comes before the member is live. They are neither relayed nor shown to applications.
 */
public final class KeyTransfers implements Copies {
    /** The former consumers of all members may take this fraction of the state limit, in addition to it. */
    private static final int FORMER_SHARE_DIVISOR = 4;

    private final MemberLifecycleRegistry members;

    /** Bounded by the member list, and empty in an idle cluster. */
    private final Map<NodeIdentity, KeyTransfer> transfers = new LinkedHashMap<>();

    /** Has an entry for each refill, until the round after its end. */
    private final Map<NodeIdentity, Map<String, KeyMutation>> former = new LinkedHashMap<>();

    private long formerBytes;

    KeyTransfers(MemberLifecycleRegistry members) {
        this.members = members;
    }

    @Override
    public Copy copy(NodeIdentity identity) {
        TrackedMember member = members.find(identity);
        if (member == null) {
            return Copy.WHOLE;
        } else if (member.isEvicted()) {
            return Copy.EVICTED;
        }
        KeyTransfer transfer = transfers.get(identity);
        return transfer == null ? KeyTransfer.settled(member.node) : transfer.copy();
    }

    @Override
    public List<KeyMutation> formerConsumers(NodeIdentity member) {
        Map<String, KeyMutation> kept = former.get(member);
        return kept != null && isRefilling(member) ? List.copyOf(kept.values()) : List.of();
    }

    @Override
    public OptionalLong deadSinceNanos(NodeIdentity identity) {
        TrackedMember member = members.find(identity);
        return member == null || member.isLive() ? OptionalLong.empty() : OptionalLong.of(member.graceSinceNanos());
    }

    @Override
    public boolean fellSilentBefore(NodeIdentity member, NodeIdentity other) {
        TrackedMember first = members.find(member);
        TrackedMember second = members.find(other);
        return first != null && second != null && members.detector.fellSilentBefore(first.slot(), second.slot());
    }

    public Optional<KeyTransfer> find(NodeIdentity member) {
        return Optional.ofNullable(transfers.get(member));
    }

    public boolean hasRefills() {
        return !former.isEmpty();
    }

    public boolean isRefilling(NodeIdentity member) {
        return find(member).filter(KeyTransfer::isRefilling).isPresent();
    }

    public void admitted(TrackedMember member, long version) {
        begin(member).admitted(version);
    }

    private KeyTransfer begin(TrackedMember member) {
        return transfers.computeIfAbsent(member.identity(), absent -> new KeyTransfer(member.node));
    }

    public void read(Digest digest, GossipAddress source, SourceAddressTrustTracker.Level level) {
        for (int i = 0; !transfers.isEmpty() && i < digest.size(); i++) {
            shown(digest.identity(i), digest.maxVersion(i), source, level);
        }
    }

    /** A member that returns from a partition is not trusted yet, but may speak for itself. */
    public void shown(NodeIdentity member, long version, GossipAddress source, SourceAddressTrustTracker.Level level) {
        KeyTransfer transfer = transfers.get(member);
        if (transfer != null && level != SourceAddressTrustTracker.Level.UNVERIFIED) {
            boolean isOwner = member.gossipAddress().equals(source);
            if (isOwner || level == SourceAddressTrustTracker.Level.TRUSTED) {
                transfer.shown(version, isOwner);
            }
        }
    }

    /** {@return the consumers that a delta would drop} Readers of signed keys see no partial copy, and need none kept. */
    public List<KeyMutation> consumersAtRisk(TrackedMember member, NodeDelta delta) {
        return member.node.judge(delta) == DeltaVerdict.APPLY_AFTER_RESET
                        && !member.requiresSignature()
                        && !member.isUnverified()
                ? member.node.visible(ControlKeyClassifier.BUS_ADDRESS_PREFIX)
                : List.of();
    }

    /** Records an applied delta, with the result of {@link #consumersAtRisk} from before it. */
    public void applied(TrackedMember member, AppliedDelta applied, List<KeyMutation> atRisk) {
        if (applied.reset()) {
            emptied(member, 0);
        }
        Map<String, KeyMutation> kept = former.isEmpty() ? null : former.get(member.identity());
        if (kept == null) {
            return;
        }
        if (applied.reset()) {
            atRisk.forEach(entry -> keep(kept, entry));
        }
        applied.changes().forEach(change -> drop(kept, change.key()));
    }

    private void keep(Map<String, KeyMutation> kept, KeyMutation entry) {
        drop(kept, entry.key());
        if (formerBytes + entry.footprint() <= members.config().maxStateBytes() / FORMER_SHARE_DIVISOR) {
            kept.put(entry.key(), entry);
            formerBytes += entry.footprint();
        }
    }

    private void drop(Map<String, KeyMutation> kept, String key) {
        KeyMutation entry = kept.remove(key);
        formerBytes -= entry == null ? 0 : entry.footprint();
    }

    private void dropFormer(NodeIdentity member) {
        Map<String, KeyMutation> kept = former.remove(member);
        if (kept != null) {
            formerBytes -=
                    kept.values().stream().mapToLong(KeyMutation::footprint).sum();
        }
    }

    void emptied(TrackedMember member, long knownVersion) {
        begin(member).emptied(knownVersion);
        former.putIfAbsent(member.identity(), new LinkedHashMap<>());
    }

    void evicted(NodeIdentity member) {
        find(member).ifPresent(KeyTransfer::evicted);
        dropFormer(member);
    }

    void forget(NodeIdentity member) {
        transfers.remove(member);
        dropFormer(member);
    }

    /** Counts the SYNs among the effects of a step. */
    public void sent(List<Effect> effects) {
        for (int i = 0; i < effects.size() && !transfers.isEmpty(); i++) {
            if (effects.get(i) instanceof Effect.Send send && send.type() == EngineStats.DatagramType.SYN) {
                forEachAt(send.target(), KeyTransfer::asked);
            }
        }
    }

    public void responded(GossipAddress source) {
        if (!transfers.isEmpty()) {
            forEachAt(source, KeyTransfer::responded);
        }
    }

    private void forEachAt(GossipAddress address, Consumer<KeyTransfer> action) {
        transfers.forEach((member, transfer) -> {
            if (member.gossipAddress().equals(address)) {
                action.accept(transfer);
            }
        });
    }

    public void roundBegins() {
        if (!transfers.isEmpty()) {
            transfers.forEach((member, transfer) -> {
                transfer.roundBegins();
                if (!transfer.isRefilling()) {
                    dropFormer(member);
                }
            });
            transfers.values().removeIf(transfer -> transfer.copy().isSettled());
        }
    }
}
