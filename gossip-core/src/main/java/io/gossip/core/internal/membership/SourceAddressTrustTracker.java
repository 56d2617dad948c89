/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import java.util.HashMap;
import java.util.List;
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
public final class SourceAddressTrustTracker {
    /** The information about other members that is accepted from an address. */
    public enum Level {
        /** Anything, including unknown members. */
        TRUSTED,
        /** Updates of known members. */
        KNOWN,
        /** Nothing. */
        UNVERIFIED
    }

    /** The number of members at an address that are live, and that have ever been live. Both are almost always one. */
    private record Counts(int live, int everLive) {
        private static final Counts NONE = new Counts(0, 0);
        private static final Counts FORMER_MEMBER = new Counts(0, 1);
        private static final Counts MEMBER = new Counts(1, 1);

        Counts plus(int moreLive, int moreEverLive) {
            Counts sum = new Counts(live + moreLive, everLive + moreEverLive);
            if (sum.everLive != 1) {
                return sum;
            }
            return switch (sum.live) {
                case 0 -> FORMER_MEMBER;
                case 1 -> MEMBER;
                default -> sum;
            };
        }
    }

    private final Map<GossipAddress, Counts> members = new HashMap<>();
    private final Supplier<GossipConfig> config;
    private Set<GossipAddress> seedNodes = Set.of();
    private int liveCount;

    SourceAddressTrustTracker(Supplier<GossipConfig> config) {
        this.config = config;
    }

    public Level of(GossipAddress source) {
        if (config.get().authenticated()) {
            return Level.TRUSTED;
        }
        Counts counts = members.get(source);
        if ((counts != null && counts.live > 0) || seedNodes.contains(source)) {
            return Level.TRUSTED;
        }
        return counts != null ? Level.KNOWN : Level.UNVERIFIED;
    }

    public boolean isLiveMember(GossipAddress source) {
        Counts counts = members.get(source);
        return counts != null && counts.live > 0;
    }

    /** Returns the number of other members that are live and verified. */
    public int liveCount() {
        return liveCount;
    }

    /** Returns whether an address belongs to a seed node, or to a member that has been live. */
    public boolean isKnown(GossipAddress address) {
        return members.containsKey(address) || isSeed(address);
    }

    public boolean isSeed(GossipAddress address) {
        return seedNodes.contains(address);
    }

    /** Returns the seed addresses at which no member is live, in their natural order. */
    public List<GossipAddress> seedsWithoutLiveMember() {
        return seedNodes.stream().filter(seed -> !isLiveMember(seed)).sorted().toList();
    }

    public void seedNodes(Set<GossipAddress> addresses) {
        seedNodes = addresses;
    }

    void becameKnown(GossipAddress address) {
        members.put(address, members.getOrDefault(address, Counts.NONE).plus(0, 1));
    }

    void forgotten(GossipAddress address) {
        members.computeIfPresent(address, (a, counts) -> counts.everLive > 1 ? counts.plus(0, -1) : null);
    }

    void becameLive(GossipAddress address) {
        liveCount++;
        members.computeIfPresent(address, (a, counts) -> counts.plus(1, 0));
    }

    void ceasedLive(GossipAddress address) {
        liveCount--;
        members.computeIfPresent(address, (a, counts) -> counts.plus(-1, 0));
    }
}
