/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.engine.WriteResult.Outcome;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.dissemination.EagerUpdatePusher;
import io.gossip.core.internal.dissemination.StateSizeLimiter;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.keys.InitialKeys;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.VersionedValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the state of the local node, which no other node may write.
 *
 * <p>A live member may report more of this state than the node has, if the same generation was started twice or its
 * state was lost. The node then moves its versions past everything that peers hold, so that they reset their copies.
 * Adopting their state would bring deleted keys back, and continuing above it without a reset would leave them with old
 * keys forever. The node also moves its heartbeat past a greater one that peers report, which repairs even peers that
 * always accept the greatest.
 */
final class LocalStateWriter {
    /** Claims about this node that exceed its own value by more than this are ignored. */
    private static final long MAX_PLAUSIBLE_GAP = 1L << 32;

    /**
     * The distance between the versions that peers hold and the new ones, so that no delta in transit can bridge it.
     */
    private static final long RENUMBER_STEP = 1L << 20;

    private static final long RENUMBER_PAUSE_NANOS = 60_000_000_000L;

    private final Supplier<GossipConfig> config;
    private final NodeState node;
    private final EffectBuffer effects;
    private final EngineCounters counters;
    private final EagerUpdatePusher push;
    private final StateSizeLimiter limiter;
    private boolean renumbered;
    private long renumberedAtNanos;

    LocalStateWriter(
            Supplier<GossipConfig> config,
            NodeState node,
            EffectBuffer effects,
            EngineCounters counters,
            EagerUpdatePusher push,
            StateSizeLimiter limiter) {
        this.config = config;
        this.node = node;
        this.effects = effects;
        this.counters = counters;
        this.push = push;
        this.limiter = limiter;
    }

    void beat() {
        node.heartbeat(node.heartbeat() + 1);
    }

    WriteResult set(String key, String value, long nowNanos) {
        LocalWriteValidator.checkUserKey(key, config.get());
        return writeWithinLimit(key, value, nowNanos, () -> node.set(key, value, nowNanos));
    }

    WriteResult setWithTtl(String key, String value, long nowNanos) {
        LocalWriteValidator.checkUserKey(key, config.get());
        return writeWithinLimit(key, value, nowNanos, () -> node.setWithTtl(key, value, nowNanos));
    }

    WriteResult setReserved(String key, Optional<String> value, long nowNanos) {
        if (!ReservedKeys.isReserved(key)) {
            throw new IllegalArgumentException("setReserved accepts only keys that start with '" + ReservedKeys.PREFIX
                    + "'; use set or delete for '" + key + "'");
        }
        return value.isPresent()
                ? writeWithinLimit(key, value.get(), nowNanos, () -> node.set(key, value.get(), nowNanos))
                : change(key, node.delete(key, nowNanos));
    }

    /** Sets a key that the node starts with. The state limit does not apply, because the key would be lost. */
    WriteResult restore(String key, String value, boolean withTtl, long nowNanos) {
        LocalWriteValidator.checkUserKey(key, config.get());
        new LocalWriteValidator(config.get()).checkEntry(key, value);
        return write(key, () -> withTtl ? node.setWithTtl(key, value, nowNanos) : node.set(key, value, nowNanos));
    }

    /** Sets one of the engine's few short keys, without checks, because this must never fail. */
    void announce(String key, String value, long nowNanos) {
        node.set(key, value, nowNanos).ifPresent(this::written);
    }

    /** Like {@link #announce}, but moves the first long entry and all later ones behind the key. They keep their order. */
    void announceBeforeLongEntries(String key, String value, long nowNanos) {
        List<String> moved = node.snapshot().entries().stream()
                .sorted(Comparator.comparingLong(KeyMutation::version))
                .dropWhile(entry -> !InitialKeys.isLong(entry.key(), entry.value()))
                .map(KeyMutation::key)
                .toList();
        announce(key, value, nowNanos);
        moved.forEach(later -> node.touch(later, nowNanos));
    }

    WriteResult delete(String key, long nowNanos) {
        LocalWriteValidator.checkUserKey(key, config.get());
        return change(key, node.delete(key, nowNanos));
    }

    WriteResult deleteAfterTtl(String key, long nowNanos) {
        LocalWriteValidator.checkUserKey(key, config.get());
        return change(key, node.deleteAfterTtl(key, nowNanos));
    }

    WriteResult touch(String key, long nowNanos) {
        LocalWriteValidator.checkUserKey(key, config.get());
        return change(key, node.touch(key, nowNanos));
    }

    private interface Write {
        Optional<KeyChange> perform();
    }

    private WriteResult writeWithinLimit(String key, String value, long nowNanos, Write write) {
        new LocalWriteValidator(config.get()).checkEntry(key, value);
        String rejection = limiter.admitWrite(key, value, nowNanos);
        if (rejection != null) {
            throw new RefusedWriteException(
                    RefusedWriteException.Reason.STATE_FULL,
                    "cannot write " + LocalWriteValidator.describe(key) + ": " + rejection);
        }
        return write(key, write);
    }

    private WriteResult write(String key, Write write) {
        boolean visibleBefore = isVisible(node.get(key));
        WriteResult result = change(key, write.perform());
        return result.outcome() == Outcome.UPDATED && !visibleBefore
                ? new WriteResult(Outcome.CREATED, result.version())
                : result;
    }

    private WriteResult change(String key, Optional<KeyChange> change) {
        if (change.isPresent()) {
            written(change.get());
            return new WriteResult(Outcome.UPDATED, change.get().version());
        }
        VersionedValue present = node.get(key);
        return present != null && isVisible(present)
                ? new WriteResult(Outcome.UNCHANGED, present.version())
                : new WriteResult(Outcome.ABSENT, 0);
    }

    void written(KeyChange change) {
        report(false, List.of(change));
        push.grew(node, change.version() - 1, null);
    }

    private static boolean isVisible(@Nullable VersionedValue value) {
        return value != null && !value.isDeleted();
    }

    private void report(boolean reset, List<KeyChange> changes) {
        effects.changed(
                new ClusterEvent.KeysChanged(node.identity(), reset, node.maxVersion(), node.lastGcVersion(), changes));
    }

    /** Compares what a trusted peer's digest shows of this node with the actual state. */
    void reconcileWithPeer(long heartbeat, long lastGcVersion, long maxVersion, long nowNanos) {
        boolean beatsAhead = isAhead(heartbeat, node.heartbeat());
        boolean versionsAhead = isAhead(maxVersion, node.maxVersion());
        if (beatsAhead) {
            node.heartbeat(heartbeat + 1);
        }
        if ((beatsAhead || versionsAhead) && mayRenumber(nowNanos)) {
            long known = versionsAhead ? maxVersion : node.maxVersion();
            // Peers in the middle of a reset hold a last GC version above their max version.
            boolean gcAhead =
                    Long.compareUnsigned(lastGcVersion, known) > 0 && isAhead(lastGcVersion, node.maxVersion());
            renumberAbove(gcAhead ? lastGcVersion : known, nowNanos);
        }
    }

    private boolean isAhead(long claimed, long own) {
        if (Long.compareUnsigned(claimed, own) <= 0) {
            return false;
        }
        if (Long.compareUnsigned(claimed - own, MAX_PLAUSIBLE_GAP) <= 0) {
            return true;
        }
        rejectClaim(claimed, own);
        return false;
    }

    private void rejectClaim(long claimed, long own) {
        if (counters.increment(EngineCounter.IMPLAUSIBLE_CLAIMS) == 1) {
            effects.notice(
                    Effect.Notice.Kind.IMPLAUSIBLE_CLAIM,
                    "ignoring an implausible heartbeat or version of this node: a peer reports "
                            + Long.toUnsignedString(claimed) + ", but the local value is " + Long.toUnsignedString(own)
                            + ". A peer is faulty, or datagrams are forged, which a secret-file on all members"
                            + " prevents. Further such claims are only counted");
        }
    }

    private boolean mayRenumber(long nowNanos) {
        return !renumbered || nowNanos - renumberedAtNanos >= RENUMBER_PAUSE_NANOS;
    }

    private void renumberAbove(long known, long nowNanos) {
        long newGcVersion = known + RENUMBER_STEP;
        if (known < 0 || newGcVersion < 0) {
            rejectClaim(known, node.maxVersion());
            return;
        }
        renumbered = true;
        renumberedAtNanos = nowNanos;
        counters.increment(EngineCounter.RENUMBERINGS);
        report(true, node.renumberAbove(newGcVersion, nowNanos));
        effects.notice(
                Effect.Notice.Kind.OWN_STATE_RENUMBERED,
                "peers hold a newer state of this node than it has, so its versions now start above " + newGcVersion
                        + ". The node recovers by itself. This node id was probably started twice with the same"
                        + " generation: use a greater generation at each restart");
    }
}
