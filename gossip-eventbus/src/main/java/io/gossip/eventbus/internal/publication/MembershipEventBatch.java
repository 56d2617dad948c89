/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.MembersPublication;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The membership events that form one publication. Subscribers apply its lists in a fixed order (joined, alive, dead,
 * left, removed), so the batch accepts several events of one member only if they happened in that order.
 */
public final class MembershipEventBatch {
    private enum Change {
        JOINED,
        ALIVE,
        DEAD,
        LEFT,
        REMOVED
    }

    private final Map<NodeIdentity, Change> latest = new HashMap<>();
    private final Map<Change, List<NodeIdentity>> lists = new EnumMap<>(Change.class);

    public boolean accepts(ClusterEvent event) {
        Change before = latest.get(event.identity());
        return before == null || before.compareTo(changeOf(event)) < 0;
    }

    public void add(ClusterEvent event) {
        Change change = changeOf(event);
        latest.put(event.identity(), change);
        lists.computeIfAbsent(change, none -> new ArrayList<>()).add(event.identity());
    }

    public boolean isEmpty() {
        return latest.isEmpty();
    }

    public MembersPublication publication(long sequence, String clusterId, List<NodeIdentity> liveNodes) {
        return new MembersPublication(
                sequence,
                clusterId,
                list(Change.JOINED),
                list(Change.ALIVE),
                list(Change.DEAD),
                list(Change.LEFT),
                list(Change.REMOVED),
                liveNodes);
    }

    private List<NodeIdentity> list(Change change) {
        return lists.getOrDefault(change, List.of());
    }

    private static Change changeOf(ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.MemberJoined _ -> Change.JOINED;
            case ClusterEvent.MemberAlive _ -> Change.ALIVE;
            case ClusterEvent.MemberDead _ -> Change.DEAD;
            case ClusterEvent.MemberLeft _ -> Change.LEFT;
            case ClusterEvent.MemberRemoved _ -> Change.REMOVED;
            case ClusterEvent.KeysChanged _ ->
                throw new AssertionError(
                        "a membership publication cannot contain " + event + "; please report this bug");
        };
    }
}
