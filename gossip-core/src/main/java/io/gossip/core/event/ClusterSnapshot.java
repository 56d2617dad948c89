/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.event;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.util.List;

/**
 * An immutable snapshot of the cluster as one node sees it.
 *
 * @param clusterId the id of the cluster
 * @param self the node that took the snapshot
 * @param members all members in its member list, including itself, in identity order
 * @param seedAddresses the addresses of the seed nodes, in address order
 */
public record ClusterSnapshot(
        String clusterId, NodeIdentity self, List<MemberSnapshot> members, List<GossipAddress> seedAddresses) {
    public ClusterSnapshot {
        members = List.copyOf(members);
        seedAddresses = List.copyOf(seedAddresses);
    }
}
