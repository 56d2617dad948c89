/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeState;

/**
 * An entry that a peer needs next, but that exceeds the budget even in a delta of its own.
 *
 * @param node the state of the entry's owner
 * @param lastGcVersion the last GC version that the node delta would state, unsigned
 * @param fromVersion the version after which the node delta would begin, unsigned
 * @param mutation the entry
 * @param bytes the UTF-8 length of its key and value
 */
public record OverBudgetDeltaEntry(
        NodeState node, long lastGcVersion, long fromVersion, KeyMutation mutation, int bytes) {}
