/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member for which the peer is behind. The natural order is the order in the delta. */
final class StaleNodeCandidate implements Comparable<StaleNodeCandidate> {
    private final NodeState node;
    private final long lastGcVersion;
    private final long fromVersion;
    private final boolean isLast;
    private final long tieBreaker;
    private @Nullable StalenessPriority staleness;

    /**
     * Creates a candidate for a delta.
     *
     * @param node the local state of the member
     * @param lastGcVersion the last GC version that the node delta states, unsigned
     * @param fromVersion the version up to which the peer has everything, unsigned
     * @param isLast whether the member is sent after all others
     * @param tieBreaker a random number that orders members of equal priority
     */
    StaleNodeCandidate(NodeState node, long lastGcVersion, long fromVersion, boolean isLast, long tieBreaker) {
        this.node = node;
        this.lastGcVersion = lastGcVersion;
        this.fromVersion = fromVersion;
        this.isLast = isLast;
        this.tieBreaker = tieBreaker;
    }

    NodeState node() {
        return node;
    }

    long lastGcVersion() {
        return lastGcVersion;
    }

    long fromVersion() {
        return fromVersion;
    }

    /**
     * Returns the priority. It is computed lazily, because that walks over all missing entries, and the only candidate
     * of a long transfer needs no rank.
     */
    StalenessPriority staleness() {
        if (staleness == null) {
            staleness = StalenessPriority.of(node, fromVersion);
        }
        return staleness;
    }

    List<KeyMutation> staleKeyValues() {
        List<KeyMutation> stale = new ArrayList<>();
        node.visitNewerThan(fromVersion, (mutation, keyBytes, valueBytes) -> stale.add(mutation));
        return stale;
    }

    @Override
    public int compareTo(StaleNodeCandidate other) {
        if (isLast != other.isLast) {
            return isLast ? 1 : -1;
        }
        int byStaleness = staleness().compareTo(other.staleness());
        return byStaleness != 0 ? byStaleness : Long.compare(tieBreaker, other.tieBreaker);
    }
}
