/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.encoding.Compression;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.table.IdentitySuccessionRule;
import io.gossip.core.internal.table.Member;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the compression of the deltas for an address.
 *
 * <p>Both wrong guesses have a price. A member that does not read DEFLATE drops the datagram, and zstd makes the JVMs
 * at both ends print a warning. So each needs evidence, and a delta stays uncompressed in doubt.
 *
 * <p>A message does not name its sender, and after a restart in place, the process at an address may run another
 * release than its predecessor, which is still live. So all members that may be running there must agree: the live
 * ones, and the latest generation while it has not become live. The latter lets a joining member fetch the state
 * compressed.
 */
final class CompressionChoice {
    private CompressionChoice() {}

    /** It visits all members, which costs little beside compressing a block. */
    static Compression towards(GossipAddress target, MemberLifecycleRegistry members) {
        Compression agreed = null;
        TrackedMember latest = null;
        for (TrackedMember member : members.inOrder()) {
            if (members.sender.isAt(member.slot(), target)) {
                agreed = member.isLive() ? agree(agreed, member) : agreed;
                if (latest == null || IdentitySuccessionRule.hasTakenAddress(member.identity(), latest.identity())) {
                    latest = member;
                }
            }
        }
        if (latest != null && !latest.wasEverLive()) {
            agreed = agree(agreed, latest);
        }
        return agreed == null ? Compression.NONE : agreed;
    }

    private static Compression agree(@Nullable Compression others, TrackedMember member) {
        Compression own = readBy(member);
        return others == null || others == own ? own : Compression.NONE;
    }

    private static Compression readBy(TrackedMember member) {
        if (member.node.get(ReservedKeys.CAN) != null) {
            return Capabilities.has(member.node, Member.DEFLATE) ? Compression.DEFLATE : Compression.ZSTD;
        }
        return member.announcesNothing() ? Compression.ZSTD : Compression.NONE;
    }
}
