/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.SocketAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/**
 * Makes listen addresses that Vert.x does not share with the application's servers.
 *
 * <p>Servers of one Vert.x instance with the same port and host name share one socket, and take its connections in turn.
 * An address from this class has the requested IP address, but a host name that no application uses. Each side then
 * binds its own socket, and the operating system rejects whichever comes second. Several instances of one of the
 * library's verticles get equal names, so they still share their port.
 */
public final class UnsharedAddress {
    private UnsharedAddress() {}

    /** Returns the address to listen at. A host name is resolved as Vert.x resolves it for a server. */
    public static Future<SocketAddress> of(Vertx vertx, String host, int port) {
        return resolve(vertx, host)
                .map(ip -> SocketAddress.inetSocketAddress(new InetSocketAddress(named(host, ip), port)));
    }

    /** Returns the IP address at which a server of Vert.x with this host listens. */
    public static Future<InetAddress> resolve(Vertx vertx, String host) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        return literal != null
                ? Future.succeededFuture(literal)
                : ((VertxInternal) vertx).nameResolver().resolve(host);
    }

    private static InetAddress named(String host, InetAddress ip) {
        String name = "gossip-" + host;
        try {
            return ip instanceof Inet6Address scoped && scoped.getScopeId() != 0
                    ? Inet6Address.getByAddress(name, ip.getAddress(), scoped.getScopeId())
                    : InetAddress.getByAddress(name, ip.getAddress());
        } catch (UnknownHostException onlyForAnInvalidLength) {
            throw new AssertionError(onlyForAnInvalidLength);
        }
    }
}
