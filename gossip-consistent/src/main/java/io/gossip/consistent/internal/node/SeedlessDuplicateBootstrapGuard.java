/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.common.internal.seeds.Presence;
import io.gossip.common.internal.seeds.SeedProbe;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.startup.NodeStartupInfo;
import java.util.List;

/**
 * Prevents the seedless member of a cluster with {@code expectedMembers=1} from bootstrapping a second group when it is
 * restarted.
 *
 * <p>That member has no seed nodes to ask, and gossip rounds reach it only by chance. The voters therefore keep
 * contacting their seed nodes, and the member waits for such a contact before it bootstraps.
 *
 * <p>Confined to the node's context.
 */
final class SeedlessDuplicateBootstrapGuard {
    /** The interval between calls of {@link #step}. */
    static final long STEP_MILLIS = 200;

    private static final long DISCOVERY_MILLIS = 1_000;

    /** The wait if gossip mentions members of an existing group, so that they can be seen to be live. */
    private static final long EXTENDED_DISCOVERY_MILLIS = 4_000;

    private final GossipNode node;
    private final List<GossipAddress> lowerPorts;
    private final GossipRaftMemberTracker membership;
    private final Presence presence;
    private final SeedProbe probe;
    private final boolean hasLifeLine;
    private final LocalBootstrapTurnTimer turn = new LocalBootstrapTurnTimer();
    private final long skippedMillis;
    private long runningMillis;
    private boolean isContacting;

    SeedlessDuplicateBootstrapGuard(GossipNode node, GossipRaftMemberTracker membership) {
        this.node = node;
        this.membership = membership;
        this.presence = Presence.of(node);
        this.probe = new SeedProbe(node);
        this.lowerPorts = NodeInternals.of(node).extension(NodeStartupInfo.class).orElseThrow().localRange().stream()
                .filter(address -> address.port() < node.listenAddress().port())
                .toList();
        this.hasLifeLine = node.options().isLifeLine();
        boolean hasEphemeralPort = node.options().getListenAddress().endsWith(":0");
        this.skippedMillis = hasEphemeralPort ? DISCOVERY_MILLIS : 0;
    }

    /** {@return whether it is too early to bootstrap a group} */
    boolean mustWait() {
        return turn.mustWait(liveLowerPorts())
                || skippedMillis + runningMillis
                        < (membership.knowsOfGroup() ? EXTENDED_DISCOVERY_MILLIS : DISCOVERY_MILLIS);
    }

    private int liveLowerPorts() {
        return (int) lowerPorts.stream().filter(presence::isLiveAt).count();
    }

    void step(boolean isVoter, long nowMillis) {
        turn.step(liveLowerPorts(), nowMillis - runningMillis);
        runningMillis = nowMillis;
        if (isVoter) {
            // Without the liveness connection, a seed node may restart before its failure is detected.
            node.withState(ClusterAccess::seedAddresses).onSuccess(seedNodes -> {
                List<GossipAddress> due = hasLifeLine ? presence.silent(seedNodes) : seedNodes;
                isContacting = !due.isEmpty();
                due.forEach(probe::contact);
            });
        }
    }

    /** {@return whether the last step of a voter contacted a seed node} */
    boolean isContacting() {
        return isContacting;
    }
}
