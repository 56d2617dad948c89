/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.discovery;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.vertx.core.Future;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;

/** Resolves a host name to its IP addresses. */
@FunctionalInterface
public interface HostResolver {
    /** {@return at least one address, of 4 or 16 bytes each} The future completes on the node's context. */
    Future<List<byte[]>> resolve(String host);

    /** {@return a resolver that omits the addresses that the local socket cannot send to, and fails if none remains} */
    default HostResolver reachableFrom(GossipAddress local) {
        return host -> resolve(host).compose(ips -> {
            List<byte[]> reachable =
                    ips.stream().filter(ip -> isReachable(local, ip)).toList();
            return reachable.isEmpty()
                    ? Future.failedFuture(new UnknownHostException(host + " has only "
                            + (local.isIpv6() ? "IPv4" : "IPv6") + " addresses, which cannot be reached from " + local
                            + "; use a host name with an " + (local.isIpv6() ? "IPv6" : "IPv4")
                            + " address, or set listenAddress (GOSSIP_GOSSIP_ADDR) to [::]:" + local.port()))
                    : Future.succeededFuture(reachable);
        });
    }

    /** {@return a resolver that omits the addresses that the local socket cannot send to, unless there are no others} */
    default HostResolver preferablyReachableFrom(GossipAddress local) {
        return host -> resolve(host).map(ips -> {
            List<byte[]> reachable =
                    ips.stream().filter(ip -> isReachable(local, ip)).toList();
            return reachable.isEmpty() ? ips : reachable;
        });
    }

    /** {@return a resolver that lists first the addresses of the IP version that the local socket can use} */
    default HostResolver preferring(GossipAddress local) {
        return host -> resolve(host)
                .map(ips -> ips.stream()
                        .sorted(Comparator.comparing(ip -> !isReachable(local, ip)))
                        .toList());
    }

    // An IPv6 socket on the wildcard address can send to both IP versions.
    private static boolean isReachable(GossipAddress local, byte[] ip) {
        return ip.length == local.ip().length || (local.isIpv6() && local.isWildcard());
    }

    /** {@return the resolver of the node's environment} */
    static HostResolver of(NodeEventLoopContext context) {
        Environment environment = Environment.of(context.vertx());
        return host -> environment.resolve(context.vertxContext(), host);
    }
}
