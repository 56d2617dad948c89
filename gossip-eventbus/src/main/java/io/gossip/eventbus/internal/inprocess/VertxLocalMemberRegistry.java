/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.inprocess;

import io.gossip.eventbus.GossipService;
import io.gossip.transport.GossipNode;
import io.gossip.transport.StreamTransport;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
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

    /**
     * Reserves a prefix for a member that is about to start. Clients can use the member once it has a
     * {@linkplain LocalMemberRegistryEntry#setService service} and a {@linkplain InProcessSnapshotPublisher#reset snapshot}.
     *
     * @throws IllegalStateException if another member has the prefix
     */
    public static LocalMemberRegistryEntry claim(Vertx vertx, GossipAddresses addresses) {
        return claim(vertx, addresses, 1);
    }

    /** Reserves a prefix for a verticle. The number of instances in its deployment decides the advice after a conflict. */
    public static LocalMemberRegistryEntry claim(Vertx vertx, GossipAddresses addresses, int instances) {
        LocalMemberRegistryEntry member = new LocalMemberRegistryEntry(vertx, addresses);
        if (members(vertx).putIfAbsent(addresses.prefix(), member) != null) {
            String advice = instances > 1
                    ? "deploy one instance instead of " + instances + ", because one serves all event loops"
                    : "deploy it once, from a verticle that has one instance, because it serves all event loops"
                            + " (see docs/guides/verticles.md). If you want a second member in this process, set a different addressPrefix";
            throw new IllegalStateException("address prefix '" + addresses.prefix()
                    + "' is already used by another GossipVerticle in this Vert.x instance: " + advice);
        }
        return member;
    }

    /** Marks a member as leaving and releases its prefix, unless another member has claimed it since. */
    public static void release(Vertx vertx, LocalMemberRegistryEntry member) {
        member.leave();
        members(vertx).removeIfPresent(member.prefix(), member);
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
                .filter(member -> !member.hasLeft())
                .flatMap(member -> member.snapshots().currentUpdate());
    }

    /** Returns the node of the member with a prefix, or empty if there is none. */
    public static Optional<GossipNode> node(Vertx vertx, GossipAddresses addresses) {
        return find(vertx, addresses).map(LocalMemberRegistryEntry::node);
    }

    /** Returns the connection security of the member with a prefix, or none if no local member has the prefix. */
    public static ConnectionSecurity security(Vertx vertx, GossipAddresses addresses) {
        return find(vertx, addresses).map(LocalMemberRegistryEntry::security).orElse(ConnectionSecurity.NONE);
    }

    /** Returns the transport for direct messages of the member with a prefix, or null for TCP. */
    public static @Nullable StreamTransport streams(Vertx vertx, GossipAddresses addresses) {
        return find(vertx, addresses)
                .map(LocalMemberRegistryEntry::streamTransport)
                .orElse(null);
    }

    private static Optional<LocalMemberRegistryEntry> find(Vertx vertx, GossipAddresses addresses) {
        return Optional.ofNullable(members(vertx).get(addresses.prefix()));
    }

    private static LocalMap<String, LocalMemberRegistryEntry> members(Vertx vertx) {
        return vertx.sharedData().getLocalMap(MEMBERS);
    }
}
