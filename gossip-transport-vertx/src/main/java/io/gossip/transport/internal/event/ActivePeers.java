/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.event;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Which other members may be running: those that are live, and new ones that are not yet judged. Confined. */
public final class ActivePeers {
    private final NodeIdentity self;

    // Sorted, which takes a tenth of the memory of a hash set.
    private final List<NodeIdentity> live = new ArrayList<>();
    private final List<NodeIdentity> running = new ArrayList<>();

    public ActivePeers(NodeIdentity self) {
        this.self = self;
    }

    public void changed(List<ClusterEvent> events) {
        for (ClusterEvent event : events) {
            NodeIdentity member = event.identity();
            if (event instanceof ClusterEvent.KeysChanged || member.equals(self)) {
                continue;
            }
            boolean isLive = event instanceof ClusterEvent.MemberAlive;
            note(live, member, isLive);
            note(running, member, isLive || event instanceof ClusterEvent.MemberJoined);
        }
    }

    private static void note(List<NodeIdentity> sorted, NodeIdentity member, boolean belongs) {
        int at = Collections.binarySearch(sorted, member);
        if (belongs && at < 0) {
            sorted.add(-at - 1, member);
        } else if (!belongs && at >= 0) {
            sorted.remove(at);
        }
    }

    public boolean noneIsLive() {
        return live.isEmpty();
    }

    public Set<GossipAddress> addresses() {
        return running.stream().map(NodeIdentity::gossipAddress).collect(Collectors.toSet());
    }
}
