/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.keys;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.table.Copy;
import io.gossip.core.internal.table.Member;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Tells a bootstrap or a hold whose keys, which may name a group, it must wait for.
 *
 * <p>One heartbeat makes a member live, but its keys take further round trips, and arrive in parts. A live member whose keys are
 * known to be missing is waited for without a limit, even if its copy seems whole, because a relay that was behind causes that. Only
 * a wait for keys that may not exist has a limit: a Rust member may have none.
 */
public final class PendingKeys {
    /** The wait if nothing shows that the member has further keys, or if it is known only from others. */
    private static final long WAIT_MILLIS = 3_000;

    private PendingKeys() {}

    /** {@return the addresses of those members} Must be called on the context of the node. */
    public static List<GossipAddress> at(GossipNode node, long nowNanos) {
        return NodeInternals.of(node)
                .members()
                .others(true)
                .filter(member -> arePending(member, nowNanos))
                .map(member -> member.identity().gossipAddress())
                .toList();
    }

    static boolean arePending(Member member, long nowNanos) {
        if (!member.isLiveOrJoining()
                || member.isProbablyGone()
                || member.announces(ReservedKeys.GROUP)
                || member.announces(ReservedKeys.GROUP_CLIENT)
                || member.announces(RaftGroupMembershipAnnouncement.LEFT_KEY)) {
            return false;
        }
        // The capabilities of a member show whether it has a group, so its other keys do not matter.
        boolean hasGroup = member.announced(Capabilities.KEY).contains(RaftGroupMembershipAnnouncement.CAPABILITY);
        if (!hasGroup && member.hasCapabilities()) {
            return false;
        }
        // A node announces its port just after its first capabilities. A voter rewrites those, so they arrive later.
        boolean areExpected =
                hasGroup || member.announces(ReservedKeys.LIFE_LINE) || member.announces(ReservedKeys.PEER_PORT);
        Copy copy = member.copy();
        return (member.isLive() && (areExpected || copy.lacksFirstKeys() || copy.isRefilling()))
                || nowNanos - member.changedAtNanos() < TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS);
    }
}
