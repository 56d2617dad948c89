/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.seeds;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Gossips with the seed nodes at which no live member is known, while a member joins or leaves. A gossip round contacts
 * only one seed node, so without these probes, four members that start together could finish as two pairs.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
public final class SeedProbe {
    private static final int POLLS_BETWEEN_PROBES = 10;
    private static final int MAX_PROBED_SEEDS = 8;

    private final GossipNode node;
    private final Set<GossipAddress> probed = new HashSet<>();
    private int polls;

    public SeedProbe(GossipNode node) {
        this.node = node;
    }

    /** Probes new addresses at once, and all at every tenth call; {@return whether a seed node is silent, or the keys of a live member have not arrived} */
    public boolean poll(ClusterAccess access) {
        Set<GossipAddress> silent = new LinkedHashSet<>(access.seedAddresses());
        access.liveNodes().forEach(member -> silent.remove(member.gossipAddress()));
        // Its heartbeat may have been relayed before its keys. A Rust member has none, and costs the wait.
        NodeInternals.of(node)
                .members()
                .others(true)
                .filter(member -> member.isLive() && !member.announces(ReservedKeys.CAN))
                .forEach(member -> silent.add(member.identity().gossipAddress()));
        if (polls++ % POLLS_BETWEEN_PROBES == 0) {
            probed.clear();
        }
        for (GossipAddress address : silent) {
            if (probed.size() < MAX_PROBED_SEEDS && probed.add(address)) {
                NodeInternals.of(node).contactSeed(address);
            }
        }
        return !silent.isEmpty();
    }
}
