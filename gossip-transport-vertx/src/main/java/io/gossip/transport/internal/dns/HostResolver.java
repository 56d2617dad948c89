/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.dns;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.vertx.NodeContext;
import io.vertx.core.Future;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;

/** Finds the IP addresses of a host. */
@FunctionalInterface
public interface HostResolver {
    /** {@return all addresses, 4 or 16 bytes each, at least one; completes on the context of the node} */
    Future<List<byte[]>> resolve(String host);

    /** {@return the same without addresses that a socket cannot send to; it fails where there are no others} */
    default HostResolver reachableFrom(GossipAddress local) {
        return host -> resolve(host).compose(ips -> {
            List<byte[]> reachable =
                    ips.stream().filter(ip -> isReachable(local, ip)).toList();
            return reachable.isEmpty()
                    ? Future.failedFuture(
                            new UnknownHostException("none of its addresses can be reached from " + local))
                    : Future.succeededFuture(reachable);
        });
    }

    /** {@return the same with the addresses that a socket can send to, and so be reached at, before the others} */
    default HostResolver preferring(GossipAddress local) {
        return host -> resolve(host)
                .map(ips -> ips.stream()
                        .sorted(Comparator.comparing(ip -> !isReachable(local, ip)))
                        .toList());
    }

    // An IPv6 socket that is bound to no address of its own sends to both.
    private static boolean isReachable(GossipAddress local, byte[] ip) {
        return ip.length == local.ip().length || (local.isIpv6() && local.isWildcard());
    }

    /**
     * The resolver of the JDK, which knows {@code /etc/hosts} and the search list. It blocks, so it runs on a worker
     * thread.
     */
    static HostResolver ofTheSystem(NodeContext context) {
        SystemResolver resolver = new SystemResolver(System.getProperty(SystemResolver.HOSTS_FILE));
        return host -> context.callBlocking(() -> resolver.resolve(host, System.nanoTime()));
    }
}
