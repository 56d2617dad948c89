/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import io.gossip.consistent.internal.group.ObservedRaftMemberAttributes;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rates sets of voters by how well they are spread: first over zones, then over hosts. Members without a zone share one. */
public final class VoterSpreadScorer {
    /** More than the number of pairs in any set of voters, so that zones always outweigh hosts. */
    private static final int ZONE_WEIGHT = 1_000;

    private final Function<String, ObservedRaftMemberAttributes> members;

    public VoterSpreadScorer(Function<String, ObservedRaftMemberAttributes> members) {
        this.members = members;
    }

    /** {@return a cost that grows with the pairs of voters that can fail together} */
    int cost(List<String> voters) {
        List<ObservedRaftMemberAttributes> attributes =
                voters.stream().map(members).toList();
        int cost = 0;
        for (int i = 0; i < attributes.size(); i++) {
            for (int j = 0; j < i; j++) {
                cost += attributes.get(i).zone().equals(attributes.get(j).zone()) ? ZONE_WEIGHT : 0;
                cost += attributes.get(i).host().equals(attributes.get(j).host()) ? 1 : 0;
            }
        }
        return cost;
    }

    int costWith(List<String> voters, String added) {
        return cost(Stream.concat(voters.stream(), Stream.of(added)).toList());
    }

    int costWithout(List<String> voters, String removed) {
        return cost(voters.stream().filter(voter -> !voter.equals(removed)).toList());
    }

    /** {@return the candidates that would spread the voters best, in their given order} */
    public List<String> best(List<String> voters, Collection<String> candidates) {
        List<String> others =
                candidates.stream().filter(member -> !voters.contains(member)).toList();
        int lowest = others.stream()
                .mapToInt(member -> costWith(voters, member))
                .min()
                .orElse(0);
        return others.stream()
                .filter(member -> costWith(voters, member) == lowest)
                .toList();
    }

    /** {@return whether the voters would be spread better with a candidate in place of one of them} */
    boolean improves(List<String> voters, String candidate) {
        int cost = cost(voters);
        List<String> all = Stream.concat(voters.stream(), Stream.of(candidate)).toList();
        return cost > 0 && voters.stream().anyMatch(voter -> costWithout(all, voter) < cost);
    }

    /** {@return the zone that holds a quorum of the voters, or null if no zone does} */
    public @Nullable String zoneWithQuorum(List<String> voters) {
        List<String> zones = voters.stream()
                .map(members)
                .map(ObservedRaftMemberAttributes::zone)
                .toList();
        return zones.stream()
                .filter(zone -> !zone.isEmpty() && 2 * Collections.frequency(zones, zone) > zones.size())
                .findFirst()
                .orElse(null);
    }
}
