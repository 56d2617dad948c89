/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.discovery;

import io.gossip.core.identity.GossipAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The outcome of the latest lookups of the seed names and the seed source. "No such name" is an answer, whereas an outage of DNS says
 * nothing about the members that the name lists.
 *
 * @param failed the lookups that have got no answer
 * @param empty the lookups whose answer had no address
 * @param areAllEmpty whether there are lookups, and all are in {@code empty}
 * @param withdrawn the addresses that the node still contacts, although they came only from names that are now in {@code empty}
 */
public record SeedLookups(List<String> failed, List<String> empty, boolean areAllEmpty, Set<GossipAddress> withdrawn) {
    /** The name of the seed source in these lists. */
    static final String SOURCE = "the seed source";

    /** {@return the lookups for which a member that started now would wait} A seed source may be empty, but a name may not. */
    public List<String> unresolved() {
        return Stream.concat(failed.stream(), empty.stream().filter(name -> !name.equals(SOURCE)))
                .toList();
    }
}
