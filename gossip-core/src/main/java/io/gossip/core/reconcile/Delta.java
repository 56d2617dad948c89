/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.state.NodeDelta;
import java.util.List;

/**
 * The updates that a peer lacks: one node delta per member, in the sender's order of priority.
 *
 * @param nodeDeltas the node deltas, in which no identity occurs twice
 */
public record Delta(List<NodeDelta> nodeDeltas) {
    /** The delta without updates. */
    public static final Delta EMPTY = new Delta(List.of());

    public Delta {
        nodeDeltas = List.copyOf(nodeDeltas);
    }

    /** {@return whether this delta has no node deltas} */
    public boolean isEmpty() {
        return nodeDeltas.isEmpty();
    }
}
