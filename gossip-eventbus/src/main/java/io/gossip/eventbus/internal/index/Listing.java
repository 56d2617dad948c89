/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ServiceInfo;
import io.gossip.eventbus.ServiceProvider;
import io.gossip.transport.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One offer as recorded in a member's keys, regardless of that member's state.
 *
 * @param address the address to connect to; null for an event bus service, and if the key {@code service} holds none
 * @param shards empty if the service is not sharded. The provider has only the first
 * @param registered whether it comes from the key {@code service}
 * @param busy whether its server is too busy for its check or its consumer is stalled, which makes it a last resort like the
 *     offer of a paused member
 */
public record Listing(
        ServiceProvider provider,
        @Nullable HostPort address,
        List<Long> shards,
        boolean tls,
        Map<String, String> metadata,
        boolean registered,
        boolean busy) {
    public static Listing ofServiceKey(NodeIdentity member, ServiceInfo service) {
        return new Listing(
                new ServiceProvider(member, service),
                usable(member, service.host()),
                service.sharded() ? List.of(service.shard()) : List.of(),
                false,
                Map.of(),
                true,
                false);
    }

    private static @Nullable HostPort usable(NodeIdentity member, String text) {
        try {
            HostPort address = HostPort.parse("host", text);
            if (address.port() == 0) {
                return null;
            }
            return OfferKey.isWildcard(address)
                    ? new HostPort(member.gossipAddress().host(), address.port())
                    : address;
        } catch (IllegalArgumentException noAddress) {
            return null;
        }
    }

    public Listing withBusy(boolean isBusy) {
        return isBusy == busy ? this : new Listing(provider, address, shards, tls, metadata, registered, isBusy);
    }

    /** {@return an equal listing that shares the metadata of another if it can} Most offers of a member have the same. */
    Listing sharingMetadata(@Nullable Listing other) {
        return other != null && other.metadata.equals(metadata)
                ? new Listing(provider, address, shards, tls, other.metadata, registered, busy)
                : this;
    }

    /** {@return whether it is an event bus service, which no list of servers may contain} */
    public boolean isBus() {
        return address == null && !registered;
    }

    boolean serves(long shard) {
        return shard == provider.service().shard() || shards.contains(shard);
    }

    String name() {
        return provider.service().type();
    }

    public boolean duplicates(Listing other) {
        return name().equals(other.name()) && isBus() == other.isBus() && Objects.equals(address, other.address);
    }

    Stream<Provider> callable(boolean paused, boolean near) {
        return address == null
                ? Stream.empty()
                : Stream.of(new Provider(provider, address, shards, tls, metadata, paused, near));
    }
}
