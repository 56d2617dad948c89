/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.state.NodeState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The candidates of one delta, in order of priority. Members that are up to date are not added, so they cost nothing to
 * sort.
 */
final class StaleNodeQueue {
    private final List<StaleNodeCandidate> candidates = new ArrayList<>();

    /**
     * Adds a member if its state is newer than {@code fromVersion}.
     *
     * @param lastGcVersion the last GC version that the node delta states, unsigned
     * @param fromVersion the version up to which the peer has everything, unsigned; 0 if it needs the whole state
     * @return whether the member was added
     */
    boolean offer(NodeState node, long lastGcVersion, long fromVersion, boolean isLast, RandomGenerator random) {
        if (Long.compareUnsigned(node.maxVersion(), fromVersion) <= 0) {
            return false;
        }
        candidates.add(new StaleNodeCandidate(node, lastGcVersion, fromVersion, isLast, random.nextLong()));
        return true;
    }

    /** Sorts and returns the candidates. The list is valid until {@link #clear()}. */
    List<StaleNodeCandidate> inOrder() {
        Collections.sort(candidates);
        return candidates;
    }

    void clear() {
        candidates.clear();
    }
}
