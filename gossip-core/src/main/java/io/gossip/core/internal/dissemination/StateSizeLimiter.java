/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineCounter;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.controlkeys.ControlKeyClassifier;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.memory.EntryFootprint;
import io.gossip.core.internal.signedstate.SignatureVerificationScheduler;
import io.gossip.core.state.AppliedDelta;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.ReplicaGrowthLimit;
import io.gossip.core.state.VersionedValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Enforces {@link GossipConfig#maxStateBytes()} for local writes and received deltas.
 *
 * <p>Only net growth counts, so a change that shrinks the state is always accepted. When growth does not fit:
 *
 * <ol>
 * <li>The copies of members that are not live are evicted whole: unverified ones first, then the longest dead.
 * <li>Control keys may use a reserve beyond the limit, which is bounded per member and in total.
 * <li>A local write is rejected. A delta of a live member is stored as far as it fits, and {@link ControlKeyReadAheadRequester}
 * fetches the control keys and deletions that are queued behind the rest.
 * </ol>
 *
 * <p>Rejecting at the writer is not enough, because members have different limits, write concurrently, or run a version
 * that never rejects. A larger allowance at receivers would only move the point at which the ordered stream blocks.
 * Reading ahead costs a transfer of the skipped data, but needs no memory for it and no cooperation from the writer.
 *
 * <p>Small entries take more heap than they count. That must not reject live data, but the keys of dead members pile up without
 * anybody's intent. Each round therefore also evicts them while the estimated heap of the state exceeds the limit.
 *
 * <p>Unverified members cause no eviction and get no reserve, since anyone can invent them. The footprint that senders
 * can cause is at most the limit plus the total reserve.
 */
public final class StateSizeLimiter {
    /** The reserve of one member: about 5,000 event bus addresses of 60 characters. */
    public static final long CONTROL_BYTES_PER_MEMBER = 1 << 20;

    /** The part of a reserve for control keys other than bus addresses, so that addresses never block a leave or a welcome. */
    private static final long FIXED_CONTROL_BYTES = 64 << 10;

    /** The reserves of all members together are a quarter of the limit, but at least this. */
    private static final long MIN_TOTAL_RESERVE_BYTES = 8 << 20;

    /** The capacity of an unverified member that was never live: enough for its keys to arrive before its third heartbeat. */
    private static final int UNVERIFIED_BYTES = 256 * 1024;

    /** A rescan delays new control keys until it has caught up, so it must have time to finish. */
    private static final int RESCAN_PAUSE_ROUNDS = 30;

    /** The heap of an entry beside its text: 104 bytes in the table, and two strings with their arrays and padding. */
    private static final int ENTRY_HEAP_BYTES = 200;

    /** A cluster manager's indexes of a live member's bus address take about this multiple of its footprint. */
    private static final int BUS_INDEX_FACTOR = 2;

    /** No entry takes more heap than this multiple of its footprint. */
    private static final int MAX_HEAP_FACTOR = 2 + BUS_INDEX_FACTOR;

    /** Dead members may take this fraction of the limit in heap, however much the live ones take. */
    private static final int DEAD_SHARE_DIVISOR = 8;

    /** The time in which a joining member becomes live, and the last keys of a leaving one reach all others. */
    private static final int SPREADING_ROUNDS = 10;

    private final MemberLifecycleRegistry members;
    private final SignatureVerificationScheduler verification;
    private final EffectBuffer effects;
    private final EngineCounters counters;
    private boolean capped;
    private boolean reportedCap;

    public StateSizeLimiter(
            MemberLifecycleRegistry members,
            SignatureVerificationScheduler verification,
            EffectBuffer effects,
            EngineCounters counters) {
        this.members = members;
        this.verification = verification;
        this.effects = effects;
        this.counters = counters;
    }

    /** Makes capacity for a local write. Returns null on success, and otherwise why the write must be rejected. */
    public @Nullable String admitWrite(String key, String value, long nowNanos) {
        VersionedValue held = members.self.get(key);
        long growth = EntryFootprint.of(key, value) - (held == null ? 0 : EntryFootprint.of(key, held.value()));
        if (makeCapacity(growth, null, nowNanos)) {
            return null;
        }
        boolean isControl = ControlKeyClassifier.isControlKey(key);
        if (isControl && fitsReserve(members.self, key, growth)) {
            return null;
        }
        return "it needs " + growth + " more bytes, but " + usage()
                + (isControl ? ", and the reserve for control keys is used up" : "")
                + "; delete keys, or raise max-state-bytes on all members";
    }

    /** Applies as much of a delta as the limit allows; returns null if it was dropped, which is counted here. */
    public @Nullable AppliedDelta apply(TrackedMember member, NodeDelta delta, long nowNanos) {
        if (member.isEvicted()) {
            skip(member, delta, nowNanos);
            return null;
        }
        NodeState node = member.node;
        if (!member.isUnverified() && node.isComplete() && fits(maxGrowthOf(delta))) {
            return node.apply(delta, nowNanos);
        }
        long growth = node.growthOf(delta);
        if (member.isUnverified()) {
            return admitsUnverified(member, growth) ? node.apply(delta, nowNanos) : null;
        }
        boolean fits = makeCapacity(growth, member, nowNanos);
        if (fits && node.isComplete()) {
            return node.apply(delta, nowNanos);
        }
        if (!fits && !member.isLive()) {
            evict(member, nowNanos);
            skip(member, delta, nowNanos);
            return null;
        }
        AppliedDelta applied = node.applyWithin(delta, capacityOf(member, nowNanos), nowNanos);
        if (!node.isComplete() && Long.compareUnsigned(delta.maxVersion(), node.maxVersion()) > 0) {
            countCapped(member);
        }
        return applied;
    }

    /** Far from the limit, this bound spares a second lookup of every key. */
    private static long maxGrowthOf(NodeDelta delta) {
        long bytes = 0;
        for (KeyMutation mutation : delta.mutations()) {
            bytes += mutation.footprint();
        }
        return bytes;
    }

    private boolean admitsUnverified(TrackedMember member, long growth) {
        if (growth > 0
                && !member.wasEverLive()
                && (member.node.footprint() + growth > UNVERIFIED_BYTES || !fits(growth))) {
            counters.increment(EngineCounter.NODE_DELTAS_IGNORED);
            return false;
        }
        if (!fits(growth)) {
            countCapped(member);
            return false;
        }
        return true;
    }

    private ReplicaGrowthLimit capacityOf(TrackedMember member, long nowNanos) {
        return new ReplicaGrowthLimit() {
            @Override
            public boolean admits(String key, long growthBytes) {
                return ControlKeyClassifier.isControlKey(key)
                        ? fitsReserve(member.node, key, growthBytes) || makeCapacity(growthBytes, member, nowNanos)
                        : fits(growthBytes);
            }

            @Override
            public boolean tryRescan() {
                return StateSizeLimiter.this.tryRescan(member);
            }
        };
    }

    /** Returns whether a copy may be read ahead from the start again, and if so delays the next rescan. */
    boolean tryRescan(TrackedMember member) {
        return member.tryRescan(counters.rounds, RESCAN_PAUSE_ROUNDS);
    }

    private boolean fits(long growth) {
        return growth <= 0 || members.cluster.footprint() + growth <= limit();
    }

    private boolean fitsReserve(NodeState node, String key, long growth) {
        // Data may be above a limit that was lowered, and that must not use up the reserve.
        long used = Math.min(members.cluster.controlFootprint(), members.cluster.footprint() - limit());
        long total = Math.max(MIN_TOTAL_RESERVE_BYTES, limit() / 4);
        long addresses = node.busAddressFootprint();
        return ControlKeyClassifier.isBusAddress(key)
                ? addresses + growth <= CONTROL_BYTES_PER_MEMBER - FIXED_CONTROL_BYTES
                        && used + growth <= total - total / 8
                : node.controlFootprint() - addresses + growth <= FIXED_CONTROL_BYTES && used + growth <= total;
    }

    /** Evicts until the growth of a member (null for this node) fits, and returns whether it does. */
    private boolean makeCapacity(long growth, @Nullable TrackedMember growing, long nowNanos) {
        while (!fits(growth)) {
            TrackedMember victim = nextToEvict();
            boolean yields =
                    victim != null && (growing == null || growing.isLive() || isEvictedBefore(victim, growing));
            if (victim == null || !yields) {
                return false;
            }
            evict(victim, nowNanos);
        }
        return true;
    }

    private @Nullable TrackedMember nextToEvict() {
        TrackedMember next = null;
        for (TrackedMember member : members.inOrder()) {
            if (!member.isLive() && member.node.entryCount() > 0 && (next == null || isEvictedBefore(member, next))) {
                next = member;
            }
        }
        return next;
    }

    private static boolean isEvictedBefore(TrackedMember one, TrackedMember other) {
        return one.isUnverified() != other.isUnverified()
                ? one.isUnverified()
                : one.graceSinceNanos() - other.graceSinceNanos() < 0;
    }

    private void evict(TrackedMember member, long nowNanos) {
        NodeState node = member.node;
        boolean wasBlank = node.entryCount() == 0 && node.maxVersion() == 0 && node.lastGcVersion() == 0;
        members.evicted.evict(member);
        counters.increment(EngineCounter.EVICTIONS);
        if (member.requiresSignature()) {
            verification.evicted(member, nowNanos);
        } else if (!wasBlank && !member.isUnlisted()) {
            effects.changed(new ClusterEvent.KeysChanged(member.identity(), true, 0, 0, List.of()));
        }
    }

    private void skip(TrackedMember member, NodeDelta delta, long nowNanos) {
        for (KeyMutation mutation : delta.mutations()) {
            boolean leaves = mutation.key().equals(ReservedKeys.STATE)
                    && mutation.status() != EntryStatus.TOMBSTONE
                    && mutation.value().equals(ReservedKeys.LEAVING);
            if (leaves && !member.requiresSignature()) { // a signature cannot be verified without the keys
                members.applyLeave(member, mutation.version(), nowNanos);
            }
        }
        members.evicted.skip(member, delta);
        counters.increment(EngineCounter.NODE_DELTAS_IGNORED);
    }

    private void countCapped(TrackedMember member) {
        counters.increment(EngineCounter.STATE_CAPPED);
        capped = true;
        if (!reportedCap) {
            reportedCap = true;
            effects.notice(
                    Effect.Notice.Kind.STATE_CAPPED,
                    "the state limit is reached: " + usage() + ", so keys of " + member.identity()
                            + " are not stored, nor any other data that does not fit; delete keys, or raise"
                            + " max-state-bytes");
        }
    }

    /**
     * Re-arms the notice after a round without rejected data, if there is capacity. Rejected data is offered again in
     * each round.
     */
    public void roundEnds(long nowNanos) {
        if (members.cluster.footprint() > limit() / MAX_HEAP_FACTOR) {
            evictForHeap(nowNanos);
        }
        reportedCap &= capped || members.cluster.footprint() > limit() / 10 * 9;
        capped = false;
    }

    private void evictForHeap(long nowNanos) {
        boolean hasBus = members.self.get(ReservedKeys.BUS) != null || members.self.get(ReservedKeys.BUS_LITE) != null;
        long liveBytes = heapBytes(members.self, hasBus);
        long deadBytes = 0;
        List<TrackedMember> dead = new ArrayList<>();
        for (TrackedMember member : members.inOrder()) {
            if (member.isUnverified() || member.node.entryCount() == 0) {
                continue;
            }
            if (member.isLive()) {
                liveBytes += heapBytes(member.node, hasBus);
            } else {
                deadBytes += heapBytes(member.node, false);
                dead.add(member);
            }
        }
        long roomBytes = Math.max(limit() - liveBytes, limit() / DEAD_SHARE_DIVISOR);
        long spreadingNanos =
                SPREADING_ROUNDS * members.config().gossipInterval().toNanos();
        dead.sort(Comparator.comparingLong(member -> member.graceSinceNanos() - nowNanos));
        for (TrackedMember member : dead) {
            if (deadBytes <= roomBytes || nowNanos - member.graceSinceNanos() < spreadingNanos) {
                return;
            }
            deadBytes -= heapBytes(member.node, false);
            evict(member, nowNanos);
        }
    }

    private static long heapBytes(NodeState node, boolean isIndexed) {
        return node.stateBytes()
                + (long) ENTRY_HEAP_BYTES * node.entryCount()
                + (isIndexed ? BUS_INDEX_FACTOR * node.busAddressFootprint() : 0);
    }

    private String usage() {
        return members.cluster.footprint() + " of " + limit() + " bytes of cluster state are in use";
    }

    private long limit() {
        return members.config().maxStateBytes();
    }
}
