/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import io.gossip.core.identity.NodeIdentity;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.RandomAccess;

/**
 * An unmodifiable list of node states of one cluster state that also tells, by position, what is asked of all of them for
 * every message: who it is and how far it has come. That is read from columns, without a look at the node states
 * themselves, which lie scattered in memory.
 *
 * <p>The numbers are those of now, for as long as the node state belongs to its cluster state. Once one of the list was
 * removed, its numbers here mean nothing; its own are still right.
 *
 * <p><b>Threads:</b> confined, like the node states.
 */
public final class NodeStates extends AbstractList<NodeState> implements RandomAccess {
    private final NodeState[] nodes;
    private final NodeIdentity[] identities;
    private final int[] rows;
    private final NodeStateColumns numbers;

    @SuppressWarnings("ReferenceEquality") // one cluster state has one table
    private NodeStates(NodeState[] nodes, NodeStateColumns numbers) {
        this.nodes = nodes;
        this.numbers = numbers;
        this.identities = new NodeIdentity[nodes.length];
        this.rows = new int[nodes.length];
        for (int i = 0; i < nodes.length; i++) {
            if (nodes[i].numbers() != numbers) {
                throw new IllegalArgumentException("node states of one cluster state belong in a list; "
                        + nodes[i].identity() + " is not where " + nodes[0].identity() + " is");
            }
            identities[i] = nodes[i].identity();
            rows[i] = nodes[i].row();
        }
    }

    /**
     * Copies a list.
     *
     * @param nodes node states that belong to one cluster state, in any order
     * @return a list of the same in the same order
     * @throws IllegalArgumentException if they do not all belong to the same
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

    /** {@return whose states these are, in the same order; unmodifiable} */
    public List<NodeIdentity> identities() {
        return Collections.unmodifiableList(Arrays.asList(identities));
    }

    /**
     * Finds the state of a member in a list that is in identity order.
     *
     * @return its position; {@code -(position + 1)} of where it would be if there is none
     */
    public int search(NodeIdentity identity) {
        return Arrays.binarySearch(identities, identity);
    }

    /**
     * Reads one position.
     *
     * @param position from 0
     */
    public NodeIdentity identity(int position) {
        return identities[position];
    }

    /**
     * Reads one position.
     *
     * @param position from 0
     * @return {@link NodeState#heartbeat()} of it
     */
    public long heartbeat(int position) {
        return numbers.heartbeat(rows[position]);
    }

    /**
     * Reads one position.
     *
     * @param position from 0
     * @return {@link NodeState#lastGcVersion()} of it
     */
    public long lastGcVersion(int position) {
        return numbers.lastGcVersion(rows[position]);
    }

    /**
     * Reads one position.
     *
     * @param position from 0
     * @return {@link NodeState#maxVersion()} of it
     */
    public long maxVersion(int position) {
        return numbers.maxVersion(rows[position]);
    }
}
