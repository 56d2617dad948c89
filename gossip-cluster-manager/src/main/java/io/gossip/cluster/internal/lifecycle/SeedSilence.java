/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.core.identity.GossipAddress;
import java.util.List;

/**
 * The evidence from silent seed nodes about a cluster that this member cannot reach.
 *
 * @param text the evidence, as a clause
 */
record SeedSilence(Cluster cluster, String text) {
    static final SeedSilence NONE = new SeedSilence(Cluster.UNLIKELY, "");

    /** A name that works lists at least this member, so the name server is probably down. */
    static final SeedSilence UNRESOLVED = new SeedSilence(Cluster.LIKELY, "no seed name resolves");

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
        return new SeedSilence(
                shareName ? Cluster.LIKELY : Cluster.POSSIBLE,
                "the seed nodes " + silent.stream().limit(MAX_LISTED).toList()
                        + (silent.size() > MAX_LISTED ? " and others" : "") + " do not respond");
    }
}
