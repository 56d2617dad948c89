/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.startup;

import io.gossip.core.identity.GossipAddress;
import java.util.List;

/** The addresses on the loopback that local discovery uses. All applications of a machine share them. */
public final class LocalPorts {
    private static final List<GossipAddress> IPV4 = range("127.0.0.1");
    private static final List<GossipAddress> IPV6 = range("[::1]");

    private LocalPorts() {}

    private static List<GossipAddress> range(String host) {
        return SparePorts.from(10_000)
                .mapToObj(port -> GossipAddress.parse(host + ":" + port))
                .toList();
    }

    /** {@return the addresses of one IP version, in order of preference} */
    public static List<GossipAddress> of(boolean isIpv6) {
        return isIpv6 ? IPV6 : IPV4;
    }

    /**
     * {@return whether a node knows an address only from local discovery, so that another cluster may be there}
     *
     * @param range the addresses that the node probes; empty without local discovery
     * @param seeds the node's configured seeds
     */
    public static boolean isNeighbour(GossipAddress other, List<GossipAddress> range, List<String> seeds) {
        return range.contains(other) && seeds.stream().noneMatch(seed -> seed.endsWith(":" + other.port()));
    }
}
