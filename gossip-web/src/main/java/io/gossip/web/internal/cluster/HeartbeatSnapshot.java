/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.MemberPicture;
import java.util.HashMap;
import java.util.Map;

/**
 * The heartbeats of all members at one moment. Heartbeats change without a publication, so they are queried separately.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class HeartbeatSnapshot {
    private final Map<NodeIdentity, Long> byMember = new HashMap<>();

    public HeartbeatSnapshot(ClusterPicture snapshot) {
        snapshot.members().forEach(member -> byMember.put(member.identity(), member.heartbeat()));
    }

    /**
     * Returns the unsigned heartbeat of a member, or the value in {@code member} if it was not listed at that moment.
     */
    public long of(MemberPicture member) {
        return byMember.getOrDefault(member.identity(), member.heartbeat());
    }
}
