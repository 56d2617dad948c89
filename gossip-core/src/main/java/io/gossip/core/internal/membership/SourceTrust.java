/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Determines from the source address of a datagram which members it may update.
 *
 * <p>The protocol has no authentication, so the address is the only evidence. The principle is that <em>an unverified
 * sender speaks only for itself</em>. A live member or a seed node may introduce unknown members. An address at which a
 * member has ever been live may update known members. Any other address may update only the identity that advertises
 * it.
 *
 * <p>This does not stop an attacker who joins as a member or forges the address of a live one. Only authentication
 * does. If the transport provides it, every source is trusted, and no member is ever unverified.
 */
public final class SourceTrust {
    /** The information about other members that is accepted from an address. */
    public enum Level {
        /** Anything, including unknown members. */
        VOUCHES,
        /** Updates of known members. */
        ACQUAINTED,
        /** Nothing. */
        STRANGER
    }

    /** The number of members at an address that are live, and that have ever been live. Both are almost always one. */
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
