/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.identity.NodeIdentity;

/** A {@linkplain ClusterPicture#isReady ready} member and one service that it offers. */
public record ServiceProvider(NodeIdentity member, ServiceInfo service) {
    /** {@return the address of the service as {@code host:port}} */
    public String host() {
        return service.host();
    }
}
