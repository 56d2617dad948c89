/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.identity.NodeIdentity;
import io.vertx.core.net.Address;

/**
 * A {@linkplain ClusterPicture#isReady ready} member and one service that it offers. To call this provider with the
 * {@linkplain ServiceRegistry#balancedClient(String) client of its service}, pass it to
 * {@link io.vertx.core.http.RequestOptions#setServer}.
 */
public record ServiceProvider(NodeIdentity member, ServiceInfo service) implements Address {
    /** {@return the address of the service as {@code host:port}} */
    public String host() {
        return service.host();
    }
}
