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
 * Limits how long a bootstrap or a hold waits for the keys that would name a member's group, given the state of its {@link Copy}.
 *
 * <p>One heartbeat makes a member live, but its keys take further round trips, and arrive in parts. A Rust member may have no keys,
 * and a member that has left its group has no group key, so each wait has a limit.
 */
public final class PendingKeys {
    /** The wait if nothing shows that the member has further keys. */
    private static final long SHORT_WAIT_MILLIS = 3_000;

    /** The wait for the expected keys of a live member. It only bounds a delay: the caller then goes on without them. */
    private static final long LONG_WAIT_MILLIS = 30_000;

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
                || member.announces(ReservedKeys.GROUP_CLIENT)) {
            return false;
        }
        // The capabilities of a member show whether it has a group, so its other keys do not matter.
        boolean hasGroup = member.announced(Capabilities.KEY).contains(RaftGroupMembershipAnnouncement.CAPABILITY);
        if (!hasGroup && member.hasCapabilities()) {
            return false;
        }
        boolean areExpected = hasGroup || isBehind(member);
        long limitMillis = areExpected && member.isLive() ? LONG_WAIT_MILLIS : SHORT_WAIT_MILLIS;
        return nowNanos - member.changedAtNanos() < TimeUnit.MILLISECONDS.toNanos(limitMillis);
    }

    /**
     * Judges a member without capabilities. A node announces its port once, just after its first capabilities. A voter rewrites
     * those, so they arrive after the port, even if a relay that was behind has made the copy look whole.
     *
     * <p>Otherwise a first transfer counts only until its first key, because a Rust member must not delay a bootstrap for long. A node
     * whose initial and restored keys, which precede its port, are still arriving looks the same. That is a known limit.
     */
    private static boolean isBehind(Member member) {
        Copy copy = member.copy();
        return member.announces(ReservedKeys.LIFE_LINE)
                || member.announces(ReservedKeys.PEER_PORT)
                || copy.isRefilling()
                || copy == Copy.UNANSWERED
                || (copy == Copy.FILLING && !member.hasSentKeys());
    }
}
