/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.resolver;

import io.gossip.eventbus.ServiceRegistry;
import io.vertx.core.net.Address;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A service as the server of an HTTP request: whoever offers it at that moment. Give it to
 * {@link io.vertx.core.http.RequestOptions#setServer}, with a client that has a {@link GossipAddressResolver}.
 *
 * @param type the type of service, see {@link ServiceRegistry}
 * @param shard which shard, 0 or above; null for any
 */
public record ServiceAddress(String type, @Nullable Long shard) implements Address {
    /** Checks that a type is named. */
    public ServiceAddress {
        Objects.requireNonNull(type, "type");
    }

    /**
     * All who offer a type of service.
     *
     * @param type the type
     */
    public ServiceAddress(String type) {
        this(type, null);
    }

    /** {@return the type, and the shard if one is meant} */
    @Override
    public String toString() {
        return shard == null ? "service " + type : "service " + type + " shard " + Long.toUnsignedString(shard);
    }
}
