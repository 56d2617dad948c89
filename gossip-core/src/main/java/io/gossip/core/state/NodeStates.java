/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.identity.NodeIdentity;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.RandomAccess;

/**
 * An unmodifiable list of node states of one cluster state, with fast access to their identities, heartbeats and
 * versions. Every message needs these values for all members, so they are read from arrays, without loading the node
 * states, which are scattered across the heap.
 *
 * <p>The numbers are live views for as long as a node state belongs to its cluster state. After it has been removed,
 * its numbers in this list are undefined, and only the node state itself reports them correctly.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class NodeStates extends AbstractList<NodeState> implements RandomAccess {
    private final NodeState[] nodes;
    private final NodeIdentity[] identities;
    private final int[] rows;
    private final NodeStateColumns numbers;

    @SuppressWarnings("ReferenceEquality") // each cluster state has exactly one table
    private NodeStates(NodeState[] nodes, NodeStateColumns numbers) {
        this.nodes = nodes;
        this.numbers = numbers;
        this.identities = new NodeIdentity[nodes.length];
        this.rows = new int[nodes.length];
        for (int i = 0; i < nodes.length; i++) {
            if (nodes[i].numbers() != numbers) {
                throw new IllegalArgumentException("all node states in a list must belong to one cluster state, but "
                        + nodes[i].identity() + " and " + nodes[0].identity() + " do not");
            }
            identities[i] = nodes[i].identity();
            rows[i] = nodes[i].row();
        }
    }

    /**
     * Copies a list of node states, keeping its order.
     *
     * @param nodes node states of one cluster state, in any order
     * @throws IllegalArgumentException if they do not all belong to the same cluster state
     */
    public static NodeStates copyOf(List<NodeState> nodes) {
        NodeStateColumns numbers =
                nodes.isEmpty() ? new NodeStateColumns() : nodes.get(0).numbers();
        return new NodeStates(nodes.toArray(new NodeState[0]), numbers);
    }

    @Override
    public NodeState get(int position) {
        return nodes[position];
    }

    @Override
    public int size() {
        return nodes.length;
    }

    /** {@return an unmodifiable list of the identities, in the order of this list} */
    public List<NodeIdentity> identities() {
        return Collections.unmodifiableList(Arrays.asList(identities));
    }

    /**
     * Finds a member by binary search. The list must be in identity order.
     *
     * @return its position, or {@code -(insertion point + 1)} if it is not in the list
     */
    public int search(NodeIdentity identity) {
        return Arrays.binarySearch(identities, identity);
    }

    /** {@return the identity at a zero-based position} */
    public NodeIdentity identity(int position) {
        return identities[position];
    }

    /** {@return the {@linkplain NodeState#heartbeat() heartbeat} at a zero-based position} */
    public long heartbeat(int position) {
        return numbers.heartbeat(rows[position]);
    }

    /** {@return the {@linkplain NodeState#lastGcVersion() last GC version} at a zero-based position} */
    public long lastGcVersion(int position) {
        return numbers.lastGcVersion(rows[position]);
    }

    /** {@return the {@linkplain NodeState#maxVersion() max version} at a zero-based position} */
    public long maxVersion(int position) {
        return numbers.maxVersion(rows[position]);
    }
}
