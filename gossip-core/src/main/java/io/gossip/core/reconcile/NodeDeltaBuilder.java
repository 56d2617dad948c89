/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.EntryVisitor;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds one node delta within the budget. Entries are added in version order, so a truncated node delta is still
 * correct: it covers everything up to its last version.
 */
final class NodeDeltaBuilder implements EntryVisitor {
    private final NodeState node;
    private final NodeHead head;
    private final ByteBudget budget;
    private final DeltaPolicy policy;
    private final List<KeyMutation> mutations = new ArrayList<>();

    /** The receiver would discard the tombstones up to this unsigned version, and see no progress in a datagram of them. */
    private final long collectedVersion;

    private boolean endsWithheld;
    private boolean isBudgetExhausted;
    private boolean isTruncated;
    private long maxVersion;
    private @Nullable OverBudgetDeltaEntry overBudget;

    NodeDeltaBuilder(NodeState node, long lastGcVersion, long fromVersion, ByteBudget budget, DeltaPolicy policy) {
        this.node = node;
        boolean collectsAhead = policy.collectsAhead(node);
        long resetVersion = collectsAhead && fromVersion == 0 ? policy.resetVersion(node) : 0;
        long stated = Long.compareUnsigned(resetVersion, lastGcVersion) > 0 ? resetVersion : lastGcVersion;
        this.head = new NodeHead(node.identity(), stated, fromVersion);
        this.collectedVersion = collectsAhead ? stated : 0;
        this.budget = budget;
        this.policy = policy;
    }

    /** {@return the node delta, or {@code null} if nothing fits} */
    @Nullable
    NodeDelta build() {
        if (node.visitNewerThan(head.fromVersionExcluded(), this) && (mutations.isEmpty() || endsWithheld)) {
            addMaxVersion();
        }
        return maxVersion == 0
                ? null
                : new NodeDelta(
                        head.identity(), head.lastGcVersion(), head.fromVersionExcluded(), mutations, maxVersion);
    }

    /** {@return whether the delta is full, because an operation was rejected that would fit into an empty one} */
    boolean isBudgetExhausted() {
        return isBudgetExhausted;
    }

    /** {@return whether any operation was rejected, including one that can never fit} */
    boolean isTruncated() {
        return isTruncated;
    }

    /** {@return the first entry, if it is too large for the whole budget} */
    @Nullable
    OverBudgetDeltaEntry overBudget() {
        return overBudget;
    }

    @Override
    public boolean visit(KeyMutation mutation, int keyBytes, int valueBytes) {
        if (Long.compareUnsigned(mutation.version(), node.maxVersion()) > 0) {
            // The entry was read ahead. Relaying it would imply the versions before it, which are not stored here.
            endsWithheld = maxVersion != node.maxVersion();
            return true;
        }
        endsWithheld = isCollected(mutation) || policy.withholds(mutation.key());
        // Receivers reject the whole message if its versions do not increase.
        if (endsWithheld || Long.compareUnsigned(mutation.version(), maxVersion) <= 0) {
            return true;
        }
        if (!add(mutation, keyBytes, valueBytes)) {
            isTruncated = true;
            // An entry that can never fit must not block other members, and its owner's later keys must not overtake
            // it.
            isBudgetExhausted = budget.fitsAlone(head.identity(), keyBytes, valueBytes);
            if (!isBudgetExhausted && mutations.isEmpty()) {
                overBudget = new OverBudgetDeltaEntry(
                        node, head.lastGcVersion(), head.fromVersionExcluded(), mutation, keyBytes + valueBytes);
            }
            return false;
        }
        mutations.add(mutation);
        maxVersion = mutation.version();
        return true;
    }

    private boolean isCollected(KeyMutation mutation) {
        return mutation.status() == EntryStatus.TOMBSTONE
                && Long.compareUnsigned(mutation.version(), collectedVersion) <= 0;
    }

    private boolean add(KeyMutation mutation, int keyBytes, int valueBytes) {
        return mutations.isEmpty()
                ? budget.addNodeWithKeyValue(head, mutation, keyBytes, valueBytes)
                : budget.addKeyValue(mutation, keyBytes, valueBytes);
    }

    private void addMaxVersion() {
        boolean added = mutations.isEmpty()
                ? budget.addNodeWithMaxVersion(head, node.maxVersion())
                : budget.addMaxVersion(node.maxVersion());
        if (added) {
            maxVersion = node.maxVersion();
        } else {
            isTruncated = true;
            isBudgetExhausted = true;
        }
    }
}
