/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.common.internal.keys.PendingKeys;
import io.gossip.common.internal.seeds.Presence;
import io.gossip.common.internal.seeds.SeedProbe;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.gossip.transport.StartHold;
import io.gossip.transport.internal.discovery.SeedLookups;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.node.NodeInternals;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the evidence for {@link SeedSilence} while a member is not ready. Confined to the context of the node. */
final class SeedWatch {
    private static final int POLLS_BETWEEN_PROBES = 5;
    private static final int POLLS_BETWEEN_LOOKUPS = 20;

    private final GossipNode node;
    private final Environment environment;
    private final Presence presence;
    private final SeedProbe probe;
    private final StartHold level;

    private long polls;

    SeedWatch(GossipNode node, Environment environment, StartHold level) {
        this.node = node;
        this.environment = environment;
        this.level = level;
        presence = Presence.of(node);
        probe = new SeedProbe(node);
        node.termination().onComplete(ended -> probe.finishPortTests());
    }

    /** Probes the silent seed nodes when that is due. Once the member {@code isHeld}, it takes the search over from the join. */
    void poll(ClusterAccess access, boolean isHeld) {
        if (++polls % POLLS_BETWEEN_LOOKUPS == 0 && isHeld) {
            NodeInternals.of(node).refreshSeeds();
        }
        if (polls % POLLS_BETWEEN_PROBES == 0) {
            if (isHeld) {
                probe.contactSilent(access.seedAddresses());
            }
            if (level != StartHold.STRICT) { // it trusts no closed port, because a firewall can refuse too
                probe.testPorts(environment, probe.mayBeCutOff(access));
            }
        }
    }

    /** {@return whether one of these members has a seed address, or has taken over its port} */
    boolean isAnySeed(ClusterAccess access, Stream<NodeIdentity> members) {
        List<GossipAddress> seeds = access.seedAddresses();
        List<NodeIdentity> live = seeds.stream().flatMap(presence::liveAt).toList();
        return members.anyMatch(member -> seeds.contains(member.gossipAddress()) || live.contains(member));
    }

    /**
     * {@return the current evidence} Ends the port tests of the last poll. Once silent seed nodes hold the member, a seed node stays
     * silent until its keys can show whether it serves.
     *
     * @param dataPeers the number of other data members that are present. Plain seed nodes alone make no majority
     */
    SeedSilence silence(ClusterAccess access, boolean isHeldForSeeds, long dataPeers) {
        SeedLookups lookups = NodeInternals.of(node).seedLookups();
        // After a restart of all members, a name that lists only ready ones would otherwise hold them for ever.
        Set<GossipAddress> withdrawn = level == StartHold.MEMBERS ? lookups.withdrawn() : Set.of();
        List<GossipAddress> seeds = access.seedAddresses().stream()
                .filter(seed -> !withdrawn.contains(seed) || presence.isLiveAt(seed))
                .toList();
        List<GossipAddress> unanswered =
                level == StartHold.STRICT ? probe.mayBeCutOff(access, false) : probe.mayBeCutOff(access);
        List<GossipAddress> silent = unanswered.stream().filter(seeds::contains).toList();
        List<GossipAddress> pending = isHeldForSeeds
                ? PendingKeys.at(node, environment.nanoTime()).stream()
                        .filter(seeds::contains)
                        .filter(presence::isLiveAt)
                        .toList()
                : List.of();
        long reached = seeds.stream()
                .filter(seed -> presence.isLiveAt(seed) && !presence.isLiteAt(seed))
                .count();
        return new SeedSilence(
                level,
                silent,
                pending,
                1 + (int) Math.min(reached, dataPeers),
                presence.isAlone(),
                lookups.failed(),
                lookups.areAllEmpty() && seeds.isEmpty() && presence.isAlone() ? lookups.empty() : List.of(),
                presence.silent(NodeInternals.of(node).seedsWithOtherSecret()),
                silent.stream().anyMatch(NodeInternals.of(node).seedReplies()::isRejecting));
    }
}
