/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Whose word counts about whom, judged by the address a datagram came from.
 *
 * <p>The protocol has no authentication, so the address is all there is. The rule is: <em>strangers speak only for
 * themselves</em>. A live member or a seed node may name members we do not know; an address at which a member has ever
 * been live may tell of members we know; anyone else is heard only about the identity that advertises the very address
 * the datagram came from. It does not stop those who join as a member and lie from then on, or who forge the address of
 * a live one: only authentication will. Where the transport has that, every source vouches: so no member is ever a stranger, and
 * the rules for those have nothing to do.
 */
public final class SourceTrust {
    /** What an address may tell us about other members. */
    public enum Level {
        /** Anything, unknown members included. */
        VOUCHES,
        /** News of members that we know. */
        ACQUAINTED,
        /** Nothing. */
        STRANGER
    }

    /** How many members of an address are live, and have ever been: one each, almost always. */
    private record Standing(int live, int everLive) {
        private static final Standing NONE = new Standing(0, 0);
        private static final Standing ACQUAINTANCE = new Standing(0, 1);
        private static final Standing MEMBER = new Standing(1, 1);

        Standing plus(int moreLive, int moreEverLive) {
            Standing sum = new Standing(live + moreLive, everLive + moreEverLive);
            if (sum.everLive != 1) {
                return sum;
            }
            return switch (sum.live) {
                case 0 -> ACQUAINTANCE;
                case 1 -> MEMBER;
                default -> sum;
            };
        }
    }

    private final Map<GossipAddress, Standing> members = new HashMap<>();
    private final Supplier<GossipConfig> config;
    private Set<GossipAddress> seedNodes = Set.of();

    public SourceTrust(Supplier<GossipConfig> config) {
        this.config = config;
    }

    public Level of(GossipAddress source) {
        if (config.get().authenticated()) {
            return Level.VOUCHES;
        }
        Standing standing = members.get(source);
        if ((standing != null && standing.live > 0) || seedNodes.contains(source)) {
            return Level.VOUCHES;
        }
        return standing != null ? Level.ACQUAINTED : Level.STRANGER;
    }

    public boolean isLiveMember(GossipAddress source) {
        Standing standing = members.get(source);
        return standing != null && standing.live > 0;
    }

    public void seedNodes(Set<GossipAddress> addresses) {
        seedNodes = addresses;
    }

    public void becameAcquainted(GossipAddress address) {
        members.put(address, members.getOrDefault(address, Standing.NONE).plus(0, 1));
    }

    public void forgotten(GossipAddress address) {
        members.computeIfPresent(address, (a, standing) -> standing.everLive > 1 ? standing.plus(0, -1) : null);
    }

    public void becameLive(GossipAddress address) {
        members.computeIfPresent(address, (a, standing) -> standing.plus(1, 0));
    }

    public void ceasedLive(GossipAddress address) {
        members.computeIfPresent(address, (a, standing) -> standing.plus(-1, 0));
    }
}
