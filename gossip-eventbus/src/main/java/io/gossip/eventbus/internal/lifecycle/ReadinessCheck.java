/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.common.internal.status.ClusterManagerStatus;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.Readiness;
import io.gossip.transport.GossipNode;
import io.gossip.transport.HostPort;
import io.gossip.transport.TransportHealth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Judges the readiness of one node.
 *
 * <p>A seed node that is this node's own address is no other one. A name that resolves to this node alone is: who
 * configures a name expects more behind it, and after a restart of everything at once the name service may know only
 * this node for a while.
 */
public final class ReadinessCheck {
    private final List<String> otherSeedNodes;
    private final long timeoutMillis;
    private final long startNanos;

    /**
     * A rule for a node that has just started.
     *
     * @param otherSeedNodes where a peer is expected to answer; if empty, none is
     * @param timeoutMillis how long to wait for a peer at most; 0 for ever
     * @param startNanos when the waiting began
     */
    public ReadinessCheck(List<String> otherSeedNodes, long timeoutMillis, long startNanos) {
        this.otherSeedNodes = List.copyOf(otherSeedNodes);
        this.timeoutMillis = timeoutMillis;
        this.startNanos = startNanos;
    }

    public static ReadinessCheck of(GossipNode node, long timeoutMillis, long startNanos) {
        Set<GossipAddress> own = new HashSet<>(List.of(node.self().gossipAddress(), node.listenAddress()));
        List<String> others = node.options().getSeedNodes().stream()
                .filter(seed -> HostPort.parse("seedNodes", seed)
                        .literal()
                        .filter(own::contains)
                        .isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
        if (node.options().getSeedSource() != null) {
            others.add("those of the seed source");
        }
        return new ReadinessCheck(others, timeoutMillis, startNanos);
    }

    public Readiness judge(EngineStats stats, TransportHealth transport, long nowNanos) {
        if (stats.superseded()) {
            return no("a live member has the node id of this one with a greater generation: stop one of the two");
        }
        if (transport.state() != TransportHealth.State.OPEN) {
            return no("the gossip socket is broken and being re-opened: "
                    + transport.lastError().orElse("no reason known"));
        }
        if (stats.answered()) {
            return yes("a peer has answered");
        }
        if (otherSeedNodes.isEmpty()) {
            return yes("no seed node but this one is configured");
        }
        if (timeoutMillis > 0 && nowNanos - startNanos >= TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
            return yes("no peer has answered within " + timeoutMillis + " ms, which is as long as is to be waited");
        }
        return no("no peer has answered yet, seed nodes: " + String.join(", ", otherSeedNodes));
    }

    /** Adds the cluster manager's problems to the reason. The member is ready only if the cluster manager is up, too. */
    static Readiness combine(Readiness ofNode, ClusterManagerStatus manager) {
        StringJoiner reason = new StringJoiner("; ").add(ofNode.reason());
        for (ClusterManagerStatus.Problem problem : manager.problems()) {
            reason.add("cluster manager %s (%s): %s"
                    .formatted(
                            problem.kind().isDown() ? "down" : "degraded",
                            problem.kind().label(),
                            problem.message()));
        }
        return new Readiness(ofNode.ready() && manager.isUp(), reason.toString());
    }

    private static Readiness yes(String reason) {
        return new Readiness(true, reason);
    }

    private static Readiness no(String reason) {
        return new Readiness(false, reason);
    }
}
