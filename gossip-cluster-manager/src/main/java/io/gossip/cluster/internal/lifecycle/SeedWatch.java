/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.common.internal.keys.PendingKeys;
import io.gossip.common.internal.seeds.Presence;
import io.gossip.common.internal.seeds.SeedProbe;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.node.NodeInternals;
import java.util.List;
import java.util.stream.Stream;

/** Collects the evidence for {@link SeedSilence} while a member is not ready. Confined to the context of the node. */
final class SeedWatch {
    private static final int POLLS_BETWEEN_PROBES = 5;
    private static final int POLLS_BETWEEN_LOOKUPS = 20;

    private final GossipNode node;
    private final Environment environment;
    private final Presence presence;
    private final SeedProbe probe;
    private final boolean isStrict;

    private long polls;

    /** With {@code isStrict}, every address without a member counts, because a firewall can refuse too. */
    SeedWatch(GossipNode node, Environment environment, boolean isStrict) {
        this.node = node;
        this.environment = environment;
        this.isStrict = isStrict;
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
            if (!isStrict) {
                probe.testPorts(environment, probe.mayBeCutOff(access));
            }
        }
    }

    /**
     * {@return the current evidence} Ends the port tests of the last poll. Once silent seed nodes hold the member, a seed node stays
     * silent until its keys can show whether it serves.
     */
    SeedSilence silence(ClusterAccess access, boolean isHeldForSeeds) {
        List<GossipAddress> pending = isHeldForSeeds
                ? PendingKeys.at(node, environment.nanoTime()).stream()
                        .filter(access.seedAddresses()::contains)
                        .filter(presence::isLiveAt)
                        .toList()
                : List.of();
        List<GossipAddress> silent = Stream.concat(probe.mayBeCutOff(access).stream(), pending.stream())
                .toList();
        List<List<GossipAddress>> answers = NodeInternals.of(node).seedAnswers();
        boolean isUnresolved = access.seedAddresses().isEmpty()
                && !answers.isEmpty()
                && answers.stream().allMatch(List::isEmpty);
        return isUnresolved && presence.isAlone()
                ? SeedSilence.UNRESOLVED
                : SeedSilence.of(silent, answers, isStrict || presence.isAlone() || !pending.isEmpty())
                        .withOtherSecretAt(
                                presence.silent(NodeInternals.of(node).seedsWithOtherSecret()));
    }
}
