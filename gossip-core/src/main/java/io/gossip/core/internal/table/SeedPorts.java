/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.keys.ReservedKeys;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The key {@link ReservedKeys#SEED_PORTS}, by which a member stands in for the seed addresses whose ports it has taken over. */
public final class SeedPorts {
    private SeedPorts() {}

    /** {@return the value of the key for seed addresses on the member's own host} */
    public static String format(Collection<GossipAddress> seeds) {
        return seeds.stream().map(seed -> Integer.toString(seed.port())).collect(Collectors.joining(" "));
    }

    /** {@return the live members with a gossip address, or else those that have taken over its port} */
    public static Stream<Member> liveAt(MemberTable members, GossipAddress address) {
        List<Member> own = members.liveAt(address).toList();
        return own.isEmpty()
                ? members.members().stream().filter(member -> member.isLive() && hasTakenOver(member, address))
                : own.stream();
    }

    private static boolean hasTakenOver(Member member, GossipAddress seed) {
        String ports = member.announced(ReservedKeys.SEED_PORTS);
        return ports != null
                && Arrays.equals(member.identity().gossipAddress().ip(), seed.ip())
                && List.of(ports.split(" ", -1)).contains(Integer.toString(seed.port()));
    }
}
