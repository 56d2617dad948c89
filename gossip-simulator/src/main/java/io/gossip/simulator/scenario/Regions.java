/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The statement {@code regions} of a scenario, which places groups of members at a distance from each other.
 *
 * @param groups the members of each region; those that no group contains form one more
 * @param latency the one-way delay between two regions, in addition to the latency of the network
 */
public record Regions(List<MemberSet> groups, Duration latency) {
    /** Copies the list. */
    public Regions {
        groups = List.copyOf(groups);
    }

    static Regions parse(LineTokenizer words) {
        List<MemberSet> groups = new ArrayList<>(List.of(words.members()));
        while (words.isNext("|")) {
            words.word("|");
            groups.add(words.members());
        }
        words.word("latency");
        return new Regions(groups, words.nonNegativeDuration());
    }
}
