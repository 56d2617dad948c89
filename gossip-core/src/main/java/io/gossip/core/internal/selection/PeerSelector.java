/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.selection;

import io.gossip.core.identity.GossipAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Selects the gossip targets of a round. It picks some live members, sometimes a dead member in case it has recovered,
 * and sometimes a seed node so that the cluster merges again after a network partition.
 *
 * <p>The rule is chitchat's, and the probabilities are Cassandra's. The cost depends on the fanout, not on the number
 * of members.
 *
 * <p><b>Threads:</b> stateless.
 */
public final class PeerSelector {
    /** Creates a selector. */
    public PeerSelector() {}

    /**
     * Selects the targets of one round.
     *
     * @param peers the candidates
     * @param fanout the maximum number of live members, at least 0
     * @param random the source of randomness
     */
    public PeerSelection select(Peers peers, int fanout, RandomGenerator random) {
        List<GossipAddress> candidates = peers.live().isEmpty() ? peers.known() : peers.live();
        List<GossipAddress> chosen = sample(candidates, fanout, random);
        return new PeerSelection(chosen, dead(peers, random), seed(peers, chosen, random));
    }

    private static @Nullable GossipAddress dead(Peers peers, RandomGenerator random) {
        double probability = deadProbability(peers.live().size(), peers.dead().size());
        return random.nextDouble() < probability ? pickOne(peers.dead(), random) : null;
    }

    private static @Nullable GossipAddress seed(Peers peers, List<GossipAddress> chosen, RandomGenerator random) {
        int live = peers.live().size();
        int seeds = peers.seeds().size();
        if (live >= seeds && !Collections.disjoint(chosen, peers.seeds())) {
            return null;
        }
        double probability = seedProbability(live, peers.dead().size(), seeds);
        return random.nextDouble() < probability ? pickOne(peers.seeds(), random) : null;
    }

    /** Returns the probability of probing a dead member. It grows with the ratio of dead to live members. */
    static double deadProbability(int live, int dead) {
        return Math.min(1.0, dead / (live + 1.0));
    }

    /** Returns the probability of contacting a seed node in a round that allows one. It is 1 if no member is live. */
    static double seedProbability(int live, int dead, int seeds) {
        if (seeds == 0) {
            return 0;
        }
        return live == 0 ? 1 : Math.min(1.0, (double) seeds / (live + dead));
    }

    private static GossipAddress pickOne(List<GossipAddress> addresses, RandomGenerator random) {
        return addresses.get(random.nextInt(addresses.size()));
    }

    // Floyd's sampling without replacement (Bentley, Floyd: "A sample of brilliance", CACM 30(9), 1987). All subsets
    // are equally likely, and each pick costs one random number. The fanout is small, so a linear scan finds repeats
    // fastest.
    private static List<GossipAddress> sample(List<GossipAddress> from, int maxSize, RandomGenerator random) {
        int size = from.size();
        if (size <= maxSize) {
            return from;
        }
        int[] picked = new int[maxSize];
        List<GossipAddress> sample = new ArrayList<>(maxSize);
        for (int i = 0; i < maxSize; i++) {
            int last = size - maxSize + i;
            int index = random.nextInt(last + 1);
            picked[i] = contains(picked, i, index) ? last : index;
            sample.add(from.get(picked[i]));
        }
        return sample;
    }

    private static boolean contains(int[] numbers, int length, int number) {
        for (int i = 0; i < length; i++) {
            if (numbers[i] == number) {
                return true;
            }
        }
        return false;
    }
}
