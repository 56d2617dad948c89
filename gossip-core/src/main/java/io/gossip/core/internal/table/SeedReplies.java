/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * When each seed address last sent a SYN-ACK that the engine accepted, and which have rejected the cluster id instead. Nothing else
 * shows that a load balancer or a NAT address leads to the cluster, because no member advertises it.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
public final class SeedReplies {
    /** A member that waits for a seed node contacts it every second, so this covers a lost datagram. */
    private static final long KEPT_NANOS = 3_000_000_000L;

    /** As long as a mismatch of secrets is remembered. */
    private static final long OTHER_CLUSTER_NANOS = 60_000_000_000L;

    /** The engine's {@link ClusterAccess} implements this, which keeps the replies out of the public API. */
    public interface Source {
        SeedReplies seedReplies();
    }

    /** Bounded by the seed addresses. */
    private final Map<GossipAddress, Long> replyNanos = new HashMap<>();

    /** Bounded in the same way. A rejection does not expire, because time repairs no wrong cluster id. */
    private final Set<GossipAddress> rejecting = new HashSet<>();

    private @Nullable GossipAddress otherCluster;
    private long otherClusterNanos;

    /** {@return the replies of an engine} Unlike the access, they stay valid after the call. */
    public static SeedReplies of(ClusterAccess access) {
        return ((Source) access).seedReplies();
    }

    public void replied(GossipAddress seed, long nowNanos) {
        replyNanos.put(seed, nowNanos);
        rejecting.remove(seed);
    }

    /** Notes that an address leads to another cluster id. */
    public void rejected(GossipAddress source, Predicate<GossipAddress> isSeed) {
        replyNanos.remove(source);
        if (isSeed.test(source) && rejecting.add(source)) {
            rejecting.removeIf(isSeed.negate());
        }
    }

    /** {@return whether the last response from a seed address rejected the cluster id} */
    public boolean isRejecting(GossipAddress seed) {
        return rejecting.contains(seed);
    }

    /** Notes a SYN with another cluster id, whose sender may have this node as a seed. */
    public void contactedByOtherCluster(GossipAddress source, long nowNanos) {
        otherCluster = source;
        otherClusterNanos = nowNanos;
    }

    /** {@return the last sender of such a SYN, if that came within a minute} */
    public Optional<GossipAddress> otherCluster() {
        return Optional.ofNullable(otherCluster);
    }

    public void roundBegins(long nowNanos) {
        if (nowNanos - otherClusterNanos > OTHER_CLUSTER_NANOS) {
            otherCluster = null;
        }
        if (!replyNanos.isEmpty()) {
            replyNanos.values().removeIf(nanos -> nowNanos - nanos > KEPT_NANOS);
        }
    }

    /** {@return the time of the last reply from an address, if that is recent} */
    public OptionalLong lastNanos(GossipAddress seed) {
        Long nanos = replyNanos.get(seed);
        return nanos == null ? OptionalLong.empty() : OptionalLong.of(nanos);
    }
}
