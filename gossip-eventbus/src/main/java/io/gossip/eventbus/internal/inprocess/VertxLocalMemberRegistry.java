/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.eventbus.GossipService;
import io.gossip.transport.GossipNode;
import io.gossip.transport.StreamTransport;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Registers and finds the members that run in a Vert.x instance, by address prefix.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class VertxLocalMemberRegistry {
    private static final String MEMBERS = "io.gossip.eventbus.members";

    private VertxLocalMemberRegistry() {}

    /** The reservation of an address prefix, which a member holds from before its node starts until after it has stopped. */
    public static final class Claim implements Shareable {
        private final Vertx vertx;
        private final GossipAddresses addresses;
        private volatile @Nullable LocalMemberRegistryEntry member;

        private Claim(Vertx vertx, GossipAddresses addresses) {
            this.vertx = vertx;
            this.addresses = addresses;
        }

        public GossipAddresses addresses() {
            return addresses;
        }

        /** Lets clients find the member. They can use it once it has a {@linkplain InProcessSnapshotPublisher#reset snapshot}. */
        public void register(LocalMemberRegistryEntry entry) {
            member = entry;
        }

        /** Releases the prefix, unless another member has claimed it since. */
        public void release() {
            members(vertx).removeIfPresent(addresses.prefix(), this);
        }
    }

    /**
     * Reserves a prefix for a member that is about to start.
     *
     * @param instances the number of instances in the verticle's deployment, which decides the advice after a conflict
     * @throws IllegalStateException if another member has the prefix
     */
    public static Claim claim(Vertx vertx, GossipAddresses addresses, int instances) {
        Claim claim = new Claim(vertx, addresses);
        if (members(vertx).putIfAbsent(addresses.prefix(), claim) != null) {
            String advice = instances > 1
                    ? "deploy one instance instead of " + instances + ", because one serves all event loops"
                    : "deploy it once, from a verticle that has one instance, because it serves all event loops"
                            + " (see docs/guides/verticles.md). If you want a second member in this process, set a different addressPrefix";
            throw new IllegalStateException("address prefix '" + addresses.prefix()
                    + "' is already used by another GossipVerticle in this Vert.x instance: " + advice);
        }
        return claim;
    }

    /** Returns the service of the member with a prefix, even if it has left, or empty if there is none. */
    public static Optional<GossipService> service(Vertx vertx, GossipAddresses addresses) {
        return find(vertx, addresses).map(LocalMemberRegistryEntry::service);
    }

    /**
     * Returns the latest snapshot of the member with a prefix, or empty if there is none, it is starting or it has
     * left.
     */
    public static Optional<SnapshotUpdate> latest(Vertx vertx, GossipAddresses addresses) {
        return find(vertx, addresses)
                .map(LocalMemberRegistryEntry::snapshots)
                .filter(snapshots -> !snapshots.hasLeft())
                .flatMap(InProcessSnapshotPublisher::currentUpdate);
    }

    /** Returns the node of the member with a prefix, or empty if there is none. */
    public static Optional<GossipNode> node(Vertx vertx, GossipAddresses addresses) {
        return find(vertx, addresses).map(LocalMemberRegistryEntry::node);
    }

    /** Returns the connection security of the member with a prefix, or none if no local member has the prefix. */
    public static ConnectionSecurity security(Vertx vertx, GossipAddresses addresses) {
        return node(vertx, addresses)
                .map(node -> NodeInternals.of(node).connectionSecurity())
                .orElse(ConnectionSecurity.NONE);
    }

    /** Returns the transport for direct messages of the member with a prefix, or null for TCP. */
    public static @Nullable StreamTransport streams(Vertx vertx, GossipAddresses addresses) {
        return find(vertx, addresses).map(LocalMemberRegistryEntry::streams).orElse(null);
    }

    private static Optional<LocalMemberRegistryEntry> find(Vertx vertx, GossipAddresses addresses) {
        return Optional.ofNullable(members(vertx).get(addresses.prefix())).map(claim -> claim.member);
    }

    private static LocalMap<String, Claim> members(Vertx vertx) {
        return vertx.sharedData().getLocalMap(MEMBERS);
    }
}
