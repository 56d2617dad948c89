/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.resolver;

import io.gossip.eventbus.ServiceRegistry;
import io.vertx.core.net.Address;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The address of a service, which resolves to one of its current providers. Pass it to
 * {@link io.vertx.core.http.RequestOptions#setServer} of a client that has a {@link GossipAddressResolver}.
 *
 * @param type the service type; see {@link ServiceRegistry}
 * @param shard the shard, 0 or greater, or null for any shard
 */
public record ServiceAddress(String type, @Nullable Long shard) implements Address {
    /** Checks that the type is not null. */
    public ServiceAddress {
        Objects.requireNonNull(type, "type");
    }

    /** Creates the address of any shard of a service type. */
    public ServiceAddress(String type) {
        this(type, null);
    }

    /** {@return the type, and the shard if there is one} */
    @Override
    public String toString() {
        return shard == null ? "service " + type : "service " + type + " shard " + Long.toUnsignedString(shard);
    }
}
