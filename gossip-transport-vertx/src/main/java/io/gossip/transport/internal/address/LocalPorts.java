/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.address;

import io.gossip.core.identity.GossipAddress;
import java.util.List;
import java.util.stream.IntStream;

/** The addresses on the loopback that local discovery uses. All applications of a machine share them. */
public final class LocalPorts {
    private static final List<GossipAddress> IPV4 = range("127.0.0.1");
    private static final List<GossipAddress> IPV6 = range("[::1]");

    private LocalPorts() {}

    private static List<GossipAddress> range(String host) {
        return IntStream.range(10_000, 10_010)
                .mapToObj(port -> GossipAddress.parse(host + ":" + port))
                .toList();
    }

    /** {@return the addresses of one IP version, in order of preference} */
    public static List<GossipAddress> of(boolean isIpv6) {
        return isIpv6 ? IPV6 : IPV4;
    }

    /** {@return whether local discovery brings the two addresses into contact, whatever their clusters} */
    public static boolean areNeighbours(GossipAddress one, GossipAddress other) {
        List<GossipAddress> range = of(one.isIpv6());
        return range.contains(one) && range.contains(other);
    }
}
