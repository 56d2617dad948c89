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

/**
 * Tracks the other members that are live, or are joining and have not been judged by the failure detector yet.
 * Confined to the node's context.
 */
public final class LiveOrJoiningPeerTracker {
    private final NodeIdentity self;

    // Sorted lists take a tenth of the memory of hash sets.
    private final List<NodeIdentity> live = new ArrayList<>();
    private final List<NodeIdentity> running = new ArrayList<>();

    public LiveOrJoiningPeerTracker(NodeIdentity self) {
        this.self = self;
    }

    public void changed(List<ClusterEvent> events) {
        for (ClusterEvent event : events) {
            NodeIdentity member = event.identity();
            if (event instanceof ClusterEvent.KeysChanged || member.equals(self)) {
                continue;
            }
            boolean isLive = event instanceof ClusterEvent.MemberAlive;
            setMembership(live, member, isLive);
            setMembership(running, member, isLive || event instanceof ClusterEvent.MemberJoined);
        }
    }

    private static void setMembership(List<NodeIdentity> sorted, NodeIdentity member, boolean belongs) {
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
