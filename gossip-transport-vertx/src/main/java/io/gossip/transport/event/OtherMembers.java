/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.event;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Which other members may be running: those that are live, and new ones that are not yet judged. Confined. */
public final class OtherMembers {
    private final NodeIdentity self;

    /** Whether each is live. */
    private final Map<NodeIdentity, Boolean> running = new HashMap<>();

    public OtherMembers(NodeIdentity self) {
        this.self = self;
    }

    public void changed(List<ClusterEvent> events) {
        for (ClusterEvent event : events) {
            NodeIdentity member = event.identity();
            if (event instanceof ClusterEvent.KeysChanged || member.equals(self)) {
                continue;
            }
            if (event instanceof ClusterEvent.MemberJoined) {
                running.putIfAbsent(member, false);
            } else if (event instanceof ClusterEvent.MemberAlive) {
                running.put(member, true);
            } else {
                running.remove(member);
            }
        }
    }

    public boolean noneIsLive() {
        return !running.containsValue(true);
    }

    public Set<GossipAddress> addresses() {
        return running.keySet().stream().map(NodeIdentity::gossipAddress).collect(Collectors.toSet());
    }
}
