/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.internal.controlkeys.ControlKeyClassifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies deltas to a replica as far as the state limit allows, and tracks the versions that it had to skip.
 *
 * <p>The max version of the replica stays below the first skipped entry, so it still means "everything up to here is
 * stored". A second position, the scanned version, keeps advancing. Between the two, the replica accepts control keys
 * and all entries that do not make it larger.
 *
 * <p>Invariant: the replica holds no value that its owner deleted, or replaced with an expiring one, at or below the
 * scanned version. The last GC version may therefore rise to the scanned version without a reset, which would drop the
 * control keys.
 */
final class CapacityLimitedDeltaApplier {
    private final NodeState node;
    private final EntryTable entries;
    private long scannedVersion;

    /** The highest version seen. It is above the scanned version during a rescan. */
    private long endVersion;

    /**
     * The version of the latest deletion that left no entry here. A sender below it may still offer the deleted key.
     */
    private long skippedDeletionVersion;

    private boolean lacksControlKeys;

    CapacityLimitedDeltaApplier(NodeState node, EntryTable entries) {
        this.node = node;
        this.entries = entries;
    }

    long scannedVersion() {
        return max(scannedVersion, node.maxVersion());
    }

    boolean lacksControlKeys() {
        return lacksControlKeys;
    }

    boolean isEmpty() {
        return !isAbove(endVersion, node.maxVersion());
    }

    void rescan() {
        scannedVersion = 0;
        skippedDeletionVersion = 0;
        lacksControlKeys = false;
    }

    /** Records that a value which was read ahead has expired. Above the scanned version, the rescan will read it again. */
    void expired(long version) {
        if (!isAbove(version, scannedVersion())) {
            skippedDeletionVersion = max(skippedDeletionVersion, version);
        }
    }

    AppliedDelta apply(NodeDelta delta, ReplicaGrowthLimit capacity, long nowNanos) {
        DeltaVerdict verdict = DeltaVerdict.of(delta, node.lastGcVersion(), scannedVersion());
        boolean reset = verdict == DeltaVerdict.APPLY_AFTER_RESET;
        if (reset) {
            reset(delta.lastGcVersion());
        } else if (verdict != DeltaVerdict.APPLY && verdict != DeltaVerdict.REJECT_ALREADY_KNOWN) {
            return AppliedDelta.rejected(verdict);
        }
        boolean avoidsReset = isAbove(delta.lastGcVersion(), max(node.lastGcVersion(), node.maxVersion()));
        if (avoidsReset) {
            node.lastGcVersion(delta.lastGcVersion());
        }
        boolean inOrder = node.judge(delta) == DeltaVerdict.APPLY;
        if (verdict == DeltaVerdict.REJECT_ALREADY_KNOWN && !inOrder && !avoidsReset) {
            return AppliedDelta.rejected(verdict);
        }
        List<KeyChange> changes = store(delta, inOrder, capacity, nowNanos);
        return AppliedDelta.accepted(reset, reset ? entries.asChanges() : changes);
    }

    /**
     * Drops the entries that a collected deletion may have removed. During a rescan, there can be later ones. They stay,
     * because the sender may lag behind them, and would bring back keys that this replica has seen deleted.
     */
    private void reset(long lastGcVersion) {
        entries.removeUpTo(lastGcVersion);
        node.maxVersion(0);
        node.lastGcVersion(lastGcVersion);
        rescan();
        endVersion = entries.size() == 0 ? 0 : endVersion;
    }

    private List<KeyChange> store(NodeDelta delta, boolean inOrder, ReplicaGrowthLimit capacity, long nowNanos) {
        List<KeyChange> changes = new ArrayList<>();
        boolean complete = inOrder;
        long completeVersion = node.maxVersion();
        for (KeyMutation mutation : delta.mutations()) {
            StoredEntry held = entries.find(mutation.key());
            boolean isUnseen = isAbove(mutation.version(), scannedVersion);
            if (node.supersedes(mutation, held) && (complete || isUnseen)) {
                long growth = mutation.footprint() - (held == null ? 0 : held.footprint());
                boolean mayGrow = complete || ControlKeyClassifier.isControlKey(mutation.key());
                boolean fits = growth <= 0 || (mayGrow && capacity.admits(mutation.key(), growth));
                if (fits && (held != null || mayAddKeyOf(delta, capacity))) {
                    changes.add(node.store(held, mutation, nowNanos));
                } else {
                    complete = false;
                    skip(mutation, held, changes);
                }
            }
            if (complete) {
                completeVersion = max(completeVersion, mutation.version());
            }
        }
        if (inOrder) {
            node.maxVersion(complete ? max(completeVersion, delta.maxVersion()) : completeVersion);
        }
        scannedVersion = max(scannedVersion, delta.maxVersion());
        endVersion = max(endVersion, scannedVersion);
        changes.sort((a, b) -> Long.compareUnsigned(a.version(), b.version()));
        return changes;
    }

    /**
     * Returns whether the delta may add a new key. If the delta ends before a skipped deletion, the key may be the
     * deleted one, so a rescan must read that deletion again.
     */
    private boolean mayAddKeyOf(NodeDelta delta, ReplicaGrowthLimit capacity) {
        if (!isAbove(skippedDeletionVersion, delta.maxVersion())) {
            return true;
        }
        boolean rescans = capacity.tryRescan();
        if (rescans) {
            rescan();
        }
        return rescans;
    }

    private void skip(KeyMutation mutation, @Nullable StoredEntry held, List<KeyChange> changes) {
        if (mutation.status() != EntryStatus.TOMBSTONE && ControlKeyClassifier.isControlKey(mutation.key())) {
            lacksControlKeys = true;
        }
        if (mutation.status() != EntryStatus.SET) {
            skippedDeletionVersion = max(skippedDeletionVersion, mutation.version());
            if (held != null) {
                changes.add(node.drop(held)); // the new entry expires, and no tombstone will follow
            }
        }
    }

    private static long max(long left, long right) {
        return isAbove(left, right) ? left : right;
    }

    private static boolean isAbove(long left, long right) {
        return Long.compareUnsigned(left, right) > 0;
    }
}
