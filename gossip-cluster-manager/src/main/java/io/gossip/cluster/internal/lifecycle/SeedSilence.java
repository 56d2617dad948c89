/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.core.identity.GossipAddress;
import java.util.List;

/**
 * The evidence from silent seed nodes about a cluster that this member cannot reach.
 *
 * @param text the evidence, as a clause
 * @param hasOtherSecret whether one of them sends datagrams under another secret
 */
record SeedSilence(Cluster cluster, String text, boolean hasOtherSecret) {
    static final SeedSilence NONE = new SeedSilence(Cluster.UNLIKELY, "", false);

    /** A name that works lists at least this member, so the name server is probably down. */
    static final SeedSilence UNRESOLVED = new SeedSilence(Cluster.LIKELY, "no seed name resolves", false);

    private static final int MAX_LISTED = 5;

    enum Cluster {
        UNLIKELY,
        /** A first start often looks the same. */
        POSSIBLE,
        /** A name, unlike a static list, usually follows the processes that are running. */
        LIKELY
    }

    /**
     * Weighs silent addresses.
     *
     * @param answers the addresses of each seed name, and of the seed source
     * @param countsOne whether a single address counts, which is otherwise taken for a lost host or a load balancer
     */
    static SeedSilence of(List<GossipAddress> silent, List<List<GossipAddress>> answers, boolean countsOne) {
        if (silent.size() < (countsOne ? 1 : 2)) {
            return NONE;
        }
        boolean shareName = answers.stream()
                .anyMatch(answer ->
                        answer.stream().filter(silent::contains).limit(2).count() == 2);
        return new SeedSilence(shareName ? Cluster.LIKELY : Cluster.POSSIBLE, name(silent) + " do not respond", false);
    }

    /** {@return this evidence with its cause, if there are silent seed nodes that send under another secret} */
    SeedSilence withOtherSecretAt(List<GossipAddress> seeds) {
        return seeds.isEmpty()
                ? this
                : new SeedSilence(cluster, name(seeds) + " use another secret, or only one side encrypts", true);
    }

    private static String name(List<GossipAddress> seeds) {
        return "the seed nodes " + seeds.stream().limit(MAX_LISTED).toList()
                + (seeds.size() > MAX_LISTED ? " and others" : "");
    }
}
