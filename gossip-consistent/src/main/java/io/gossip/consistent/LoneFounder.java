/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.address.StartupAddresses;
import io.gossip.transport.internal.node.NodeInternals;
import java.util.List;

/**
 * Keeps the member that may found a group alone from founding a second one when it is restarted. It has no seed nodes to ask, and
 * rounds reach it only by chance. So the voters knock at their seed nodes, and it listens before it founds.
 *
 * <p>Confined to the context of the node.
 */
final class LoneFounder {
    /** Between two calls of {@link #step}. Steps are counted, not time: a process that stands still hears nothing. */
    static final long STEP_MILLIS = 200;

    private static final int LISTENING_STEPS = 5;

    /** Members of a group that were heard of get so long to show that they live. */
    private static final int RUMOUR_STEPS = 20;

    private final GossipNode node;
    private final List<GossipAddress> lowerPorts;
    private final Neighbours neighbours;
    private final boolean hasLifeLine;
    private final BootstrapTurn turn = new BootstrapTurn();
    private int steps;

    LoneFounder(GossipNode node, Neighbours neighbours) {
        this.node = node;
        this.neighbours = neighbours;
        this.lowerPorts = NodeInternals.of(node).extension(StartupAddresses.class).orElseThrow().localRange().stream()
                .filter(address -> address.port() < node.listenAddress().port())
                .toList();
        this.hasLifeLine = node.options().isLifeLine();
        boolean isNobodysSeedNode = node.options().getListenAddress().endsWith(":0");
        this.steps = isNobodysSeedNode ? LISTENING_STEPS : 0;
    }

    /** {@return whether it is too early to found a group} */
    boolean listens() {
        return turn.mustWait(liveLowerPorts()) || steps < (neighbours.tellOfGroup() ? RUMOUR_STEPS : LISTENING_STEPS);
    }

    private int liveLowerPorts() {
        return (int) lowerPorts.stream().filter(neighbours::livesAt).count();
    }

    void step(boolean votes) {
        steps = Math.min(steps + 1, RUMOUR_STEPS);
        turn.step(liveLowerPorts());
        if (votes) {
            // Without a life line, a seed node may be back before it is missed.
            node.withState(ClusterAccess::seedAddresses)
                    .onSuccess(seedNodes -> seedNodes.stream()
                            .filter(seedNode -> !hasLifeLine || !neighbours.livesAt(seedNode))
                            .forEach(node::gossip));
        }
    }
}
