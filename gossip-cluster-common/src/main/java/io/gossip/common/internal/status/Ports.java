/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.node.NodeLocal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The one place where the cluster manager and the Raft group of a node find each other, and where monitoring finds both.
 *
 * <p>Either can run without the other, and its jar may be absent. So each offers one interface of this module, which appears at once with
 * all its methods, and stays after the node has closed. To share something new, add a method to that interface.
 *
 * <p><b>Threads:</b> thread-safe. A lookup does not involve the node's event loop, because health checks must work without it.
 */
public final class Ports {
    private static final NodeLocal<Ports> OF_NODE = new NodeLocal<>(Ports::new);

    private volatile @Nullable ManagerPort manager;
    private volatile @Nullable GroupPort group;

    private Ports() {}

    /** {@return the port of the node's cluster manager; empty if it has none} */
    public static Optional<ManagerPort> manager(GossipNode node) {
        return Optional.ofNullable(of(node).manager);
    }

    /** {@return the port of the Raft group; empty until the node has joined it} */
    public static Optional<GroupPort> group(GossipNode node) {
        return Optional.ofNullable(of(node).group);
    }

    public static void setManager(GossipNode node, ManagerPort port) {
        of(node).manager = port;
    }

    public static void setGroup(GossipNode node, GroupPort port) {
        of(node).group = port;
    }

    private static Ports of(GossipNode node) {
        return NodeInternals.of(node).local(OF_NODE);
    }
}
