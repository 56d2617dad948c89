/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.dissemination.ControlKeyReadAheadRequester;
import io.gossip.core.internal.dissemination.EagerUpdatePusher;
import io.gossip.core.internal.dissemination.Leave;
import io.gossip.core.internal.dissemination.StateSizeLimiter;
import io.gossip.core.internal.dissemination.WriteReceiptTracker;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.SourceAddressTrustTracker;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.state.AppliedDelta;
import io.gossip.core.state.DeltaVerdict;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import java.util.List;

/** Applies received deltas, one node delta at a time, if the source is allowed to update that member. */
final class ReceivedDeltaApplier {

    private static final int MAX_BYTES_PER_CHAR = 3;
    private final MemberLifecycleRegistry members;
    private final EffectBuffer effects;
    private final EngineCounters counters;
    private final StateSizeLimiter bounds;
    private final ControlKeyReadAheadRequester readAhead;
    private final EagerUpdatePusher push;
    private final WriteReceiptTracker receipts;
    private final Leave leave;

    ReceivedDeltaApplier(
            MemberLifecycleRegistry members,
            EffectBuffer effects,
            EngineCounters counters,
            StateSizeLimiter bounds,
            ControlKeyReadAheadRequester readAhead,
            EagerUpdatePusher push,
            WriteReceiptTracker receipts,
            Leave leave) {
        this.members = members;
        this.effects = effects;
        this.counters = counters;
        this.bounds = bounds;
        this.readAhead = readAhead;
        this.push = push;
        this.receipts = receipts;
        this.leave = leave;
    }

    void process(Delta delta, GossipAddress source, long nowNanos) {
        SourceAddressTrustTracker.Level level = members.trust.of(source);
        boolean anyReset = false;
        boolean isReceipt = false;
        boolean hasReadAhead = false;
        TrackedMember sender = null;
        for (NodeDelta nodeDelta : delta.nodeDeltas()) {
            TrackedMember member = members.find(nodeDelta.identity());
            if (isReceipt(nodeDelta)) {
                leave.shown(source, nodeDelta.maxVersion(), true);
            }
            // A receipt counts wherever a digest does, because it corrects the digest of a read-ahead request.
            if (isReceipt(nodeDelta) && level == SourceAddressTrustTracker.Level.TRUSTED) {
                isReceipt = push.isOn() && members.trust.isLiveMember(source);
                receipts.receiptShows(source, nodeDelta.maxVersion());
            } else if (member == null || !mayUpdate(member, source, level)) {
                counters.increment(EngineCounter.NODE_DELTAS_IGNORED);
            } else {
                long scanned = member.node.scannedVersion();
                anyReset |= apply(member, nodeDelta, source, nowNanos);
                if (!member.node.isComplete() && member.node.scannedVersion() != scanned) {
                    readAhead.advanced(member);
                    hasReadAhead = true;
                }
                if (member.identity().gossipAddress().equals(source)) {
                    sender = member;
                    if (Long.compareUnsigned(member.node.maxVersion(), nodeDelta.maxVersion()) < 0) {
                        leave.skipped(member, nodeDelta, nowNanos);
                    }
                }
            }
        }
        if (isReceipt && sender != null) {
            receipts.answer(sender);
        }
        if (hasReadAhead) {
            readAhead.followUp(source, nowNanos);
        }
        if (anyReset) {
            effects.add(new Effect.CatchUpSuggested());
        }
    }

    private boolean isReceipt(NodeDelta nodeDelta) {
        return nodeDelta.mutations().isEmpty() && nodeDelta.identity().equals(members.self.identity());
    }

    // The local identity has no TrackedMember, so deltas about this node never get here.
    private boolean mayUpdate(TrackedMember member, GossipAddress source, SourceAddressTrustTracker.Level level) {
        GossipAddress advertised = member.identity().gossipAddress();
        // A member behind NAT sends from an address that it does not advertise. A predecessor at this node's own
        // address cannot be the sender.
        return level != SourceAddressTrustTracker.Level.UNVERIFIED
                || (member.origin() == TrackedMember.Origin.RELAYED
                        && !advertised.equals(members.self.identity().gossipAddress()))
                || advertised.equals(source);
    }

    private boolean apply(TrackedMember member, NodeDelta nodeDelta, GossipAddress source, long nowNanos) {
        long before = member.node.maxVersion();
        long gcBefore = member.node.lastGcVersion();
        List<KeyMutation> atRisk = members.transfers.consumersAtRisk(member, nodeDelta);
        AppliedDelta applied = bounds.apply(member, nodeDelta, nowNanos);
        if (applied == null) {
            return false;
        }
        boolean grew = member.node.maxVersion() != before;
        switch (applied.verdict()) {
            case APPLY, APPLY_AFTER_RESET -> {
                // At the state limit, possibly nothing was stored.
                if (grew
                        || member.node.lastGcVersion() != gcBefore
                        || !applied.changes().isEmpty()) {
                    members.transfers.applied(member, applied, atRisk);
                    applied(member, applied, nowNanos);
                }
            }
            case REJECT_FROM_FUTURE, REJECT_MISSED_DELETIONS, REJECT_ALREADY_KNOWN, REJECT_BARE -> {
                counters.increment(EngineCounter.NODE_DELTAS_REJECTED);
                counters.add(
                        EngineCounter.DELTA_ENTRIES_REJECTED,
                        nodeDelta.mutations().size());
            }
        }
        if (applied.verdict() == DeltaVerdict.APPLY && before != 0 && grew) {
            push.grew(member.node, before, source);
        }
        return applied.reset();
    }

    private void applied(TrackedMember member, AppliedDelta applied, long nowNanos) {
        counters.add(EngineCounter.DELTA_ENTRIES_APPLIED, applied.stored());
        if (applied.reset()) {
            counters.increment(EngineCounter.RESETS);
        }
        if (!member.isUnlisted()) {
            effects.changed(new ClusterEvent.KeysChanged(
                    member.identity(),
                    applied.reset(),
                    member.node.maxVersion(),
                    member.node.lastGcVersion(),
                    applied.changes()));
        }
        if (applied.reset() || ReservedKeys.anyIn(applied.changes())) {
            members.keysChanged(member, nowNanos);
        }
        boolean hasEnded = member.isUnlisted() || (member.wasEverLive() && !member.isLive());
        if (!hasEnded && !member.wasWarnedOfLongEntry()) {
            warnOfLongEntry(member, applied.changes());
        }
    }

    private void warnOfLongEntry(TrackedMember owner, List<KeyChange> changes) {
        int maxBytes = LocalWriteValidator.maxBytes(members.config(), owner.identity());
        for (KeyChange change : changes) {
            if (isLonger(change, maxBytes)) {
                owner.markWarnedOfLongEntry();
                effects.notice(
                        Effect.Notice.Kind.ENTRY_TOO_LONG,
                        LocalWriteValidator.describe(change.key()) + " of " + owner.identity() + " exceeds the "
                                + maxBytes
                                + " bytes that always fit into this node's datagrams. This node may fail to relay it"
                                + " and all later keys of that member. Shorten it, and use the same max-datagram on all members");
                return;
            }
        }
    }

    // Most entries are so short that their bytes need not be counted.
    private static boolean isLonger(KeyChange change, int bytes) {
        long chars = (long) change.key().length() + change.value().length();
        return MAX_BYTES_PER_CHAR * chars > bytes && Utf8.length(change.key()) + Utf8.length(change.value()) > bytes;
    }
}
