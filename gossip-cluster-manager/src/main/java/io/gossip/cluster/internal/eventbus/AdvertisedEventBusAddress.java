/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import io.gossip.transport.GossipNode;
import io.gossip.transport.HostPort;
import io.netty.util.NetUtil;
import io.vertx.core.spi.cluster.NodeInfo;
import java.net.InetAddress;

/** Determines the address at which the other members reach this member's event bus. */
public final class AdvertisedEventBusAddress {
    private AdvertisedEventBusAddress() {}

    /**
     * {@return the address to announce} Vert.x reports a wildcard cluster host unchanged, and no member could connect
     * to that, so the advertised host of the node replaces it.
     */
    public static NodeInfo resolve(NodeInfo own, GossipNode node) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(own.host());
        return literal != null && literal.isAnyLocalAddress()
                ? new NodeInfo(node.self().gossipAddress().host(), own.port(), own.metadata())
                : own;
    }

    /** {@return the address as {@code host:port}} */
    public static String format(NodeInfo own) {
        return new HostPort(own.host(), own.port()).toString();
    }
}
